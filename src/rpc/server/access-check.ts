/**
 * Checks that the caller of a gRPC method has the right that the method needs.
 *
 * Only the messages of a call say which logs it uses. So the handlers must check whether the caller
 * may use these logs (service/handlers.ts, service/log-sources.ts).
 *
 * Invariant: if a method isn't an operation and isn't listed here, only nodes may call it.
 */
import { ResponderBuilder, ServerInterceptingCall, ServerListenerBuilder } from "@grpc/grpc-js";
import type { Metadata, ServerInterceptor } from "@grpc/grpc-js";

import { operationNames, operations } from "../../common/api/operations.js";
import { ProglogError } from "../../common/errors.js";
import type { Access, Right } from "../../security/access.js";
import { everyLog, LogScope } from "../../security/log-scope.js";
import { bindings } from "../../wire/bindings.js";
import type { TlsListener } from "../../wire/tls/tls-listener.js";
import { statusFrom } from "./grpc-errors.js";
import { boundMessages } from "./grpc-internals.js";

const methodRights: Readonly<Record<string, Right>> = {
  "/log.v1.Log/Consume": "read",
  "/log.v1.Log/ConsumeStream": "read",
  "/log.v1.Log/ConsumeBatches": "read",
  "/log.v1.Log/GetServers": "read",
  "/log.v1.Log/Produce": "write",
  "/log.v1.Log/ProduceStream": "write",
  "/log.v1.Log/ProduceBatch": "write",
  "/cluster.v1.ClusterService/Identify": "read",
  "/cluster.v1.ClusterService/Backup": "admin",
  ...Object.fromEntries(
    operationNames.map((name) => [bindings[name].path, operations[name].right]),
  ),
};

/** Health checks and reflection are open to everybody. */
const openServices = ["/grpc.health.v1.", "/grpc.reflection."];
/** Maximum size of a request of an open method. */
const openRequestBytesMax = 4096;
/**
 * Maximum size of a request that needs only the right `read`. It contains a name, an offset or a
 * key of up to 64 KiB. Under the limit for appends, such callers could use up the memory for
 * unfinished messages, which all calls share (partial-messages.ts).
 */
const readRequestBytesMax = 68 * 1024;

/** The right that a method needs, or undefined if it needs none. */
export function rightOf(path: string): Right | undefined {
  if (openServices.some((prefix) => path.startsWith(prefix))) return undefined;
  return methodRights[path] ?? "node";
}

/** The logs that each caller may use, keyed by the metadata of its call. */
export class CallScopes {
  readonly #scopes = new WeakMap<Metadata, LogScope>();
  readonly #unchecked: LogScope;

  /** @param access Without it, anyone may do anything. */
  constructor(access: Access | undefined) {
    this.#unchecked = access === undefined ? everyLog : new LogScope([]);
  }

  set(metadata: Metadata, scope: LogScope): void {
    this.#scopes.set(metadata, scope);
  }

  of(metadata: Metadata): LogScope {
    return this.#scopes.get(metadata) ?? this.#unchecked;
  }
}

/** Ends a call with `UNAUTHENTICATED` or `PERMISSION_DENIED` if it lacks the necessary right. */
export function accessInterceptor(
  access: Access,
  port: Pick<TlsListener, "callerOf">,
  scopes: CallScopes,
): ServerInterceptor {
  return (method, call) => {
    const right = rightOf(method.path);
    if (right === undefined) {
      boundMessages(call, openRequestBytesMax);
      return new ServerInterceptingCall(call);
    }
    if (right === "read") boundMessages(call, readRequestBytesMax);
    const listener = new ServerListenerBuilder()
      .withOnReceiveMetadata((metadata, next) => {
        try {
          const [authorization] = metadata.get("authorization");
          const caller = port.callerOf(call.getConnectionInfo());
          const scope = access.check(authorization?.toString(), right, caller);
          const isAboutLogs = method.path.startsWith("/log.v1.Log/");
          if (!isAboutLogs && right !== "read") scope.checkWhole();
          scopes.set(metadata, scope);
        } catch (error) {
          call.sendStatus(statusFrom(ProglogError.from(error)));
          return;
        }
        next(metadata);
      })
      .build();
    const responder = new ResponderBuilder().withStart((next) => next(listener)).build();
    return new ServerInterceptingCall(call, responder);
  };
}
