/**
 * Checks that the caller of a gRPC method has the permission that the method needs.
 *
 * Only the messages of a call say which logs it uses. So the handlers must check whether the caller
 * may use these logs (service/handlers.ts, service/log-sources.ts).
 *
 * Invariant: if a method isn't an operation and isn't listed here, only nodes may call it.
 */
import { ResponderBuilder, ServerInterceptingCall, ServerListenerBuilder } from "@grpc/grpc-js";
import type { Metadata, ServerInterceptor } from "@grpc/grpc-js";

import { operationNames, operations } from "../../common/api/operations.ts";
import { ProglogError } from "../../common/errors.ts";
import { bearerOf } from "../../security/access.ts";
import type { Right } from "../../security/access.ts";
import { AuthContext } from "../../security/auth-context.ts";
import type { AuthServices } from "../../security/auth-context.ts";
import { everyLog, LogScope } from "../../security/log-scope.ts";
import type { Permissions } from "../../security/permissions.ts";
import { bindings, methodOf } from "../../wire/bindings.ts";
import type { TlsListener } from "../../wire/tls/tls-listener.ts";
import { statusFrom } from "./grpc-errors.ts";
import { boundMessages } from "./grpc-internals.ts";

const methodRights: Readonly<Record<string, Right>> = {
  "/log.v1.Log/Consume": "read",
  "/log.v1.Log/ConsumeStream": "read",
  "/log.v1.Log/ConsumeBatches": "read",
  // Each of its calls is checked too.
  "/log.v1.Log/Calls": "read",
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
 * Maximum size of a request that needs only the `read` permission. It contains a name, an offset or
 * a key of up to 64 KiB. Under the limit for appends, such callers could use up the memory for
 * unfinished messages, which all calls share (partial-messages.ts).
 */
const readRequestBytesMax = 68 * 1024;

/** The permission that a method needs, or undefined if it needs none. */
export function rightOf(path: string): Right | undefined {
  if (openServices.some((prefix) => path.startsWith(prefix))) return undefined;
  return methodRights[path] ?? "node";
}

/** A call's auth context, and the logs that its caller may use. */
export interface Admission {
  readonly auth: AuthContext;
  readonly scope: LogScope;
}

interface Call {
  getPeer(): string;
}

/** Hands what the interceptor has found on to the gate, by the metadata of each call. */
export class Admissions {
  readonly #checked = new WeakMap<Metadata, Admission>();
  readonly #services: AuthServices;
  readonly #unchecked: LogScope;

  constructor(services: AuthServices) {
    this.#services = services;
    this.#unchecked = services.access === undefined ? everyLog : new LogScope([]);
  }

  newContext(call: Call): AuthContext {
    return new AuthContext(this.#services, "grpc", () => call.getPeer().replace(/:\d+$/, ""));
  }

  set(metadata: Metadata, admission: Admission): void {
    this.#checked.set(metadata, admission);
  }

  of(call: Call & { readonly metadata: Metadata }): Admission {
    return (
      this.#checked.get(call.metadata) ?? { auth: this.newContext(call), scope: this.#unchecked }
    );
  }
}

/** @throws ProglogError `unauthenticated`, `permission-denied`. */
function checkMethod(permissions: Permissions, path: string, right: Right): void {
  const scope = permissions.scopeOf(right);
  if (path === bindings.explain.path) permissions.refuseNarrowed();
  if (right !== "read" && !path.startsWith("/log.v1.Log/")) scope.checkWhole();
}

/**
 * Checks the permission of a known caller, and watches it until the auth context ends.
 *
 * @returns The logs that the caller may use, or the refusal, which is then in the audit trail.
 */
export function admit(
  auth: AuthContext,
  { path, requestStream }: { readonly path: string; readonly requestStream: boolean },
): LogScope | ProglogError {
  const right = methodRights[path] ?? "node";
  auth.auditEvent = () => ({ operation: methodOf(path).replace(/./, (one) => one.toLowerCase()) });
  try {
    auth.check((permissions) => checkMethod(permissions, path, right));
    auth.watch({ rights: [right], takesRequests: requestStream });
    return auth.scopeOf(right);
  } catch (error) {
    auth.noteFailure(error);
    return ProglogError.from(error);
  }
}

/**
 * Ends a call with `UNAUTHENTICATED` or `PERMISSION_DENIED` if it lacks the necessary permission.
 */
export function accessInterceptor(
  port: Pick<TlsListener, "callerOf">,
  admissions: Admissions,
): ServerInterceptor {
  return ({ path, requestStream }, call) => {
    const right = rightOf(path);
    if (right === undefined) {
      boundMessages(call, openRequestBytesMax);
      return new ServerInterceptingCall(call);
    }
    if (right === "read") boundMessages(call, readRequestBytesMax);
    const auth = admissions.newContext(call);
    let isRefused = false;
    const refuse = (error: ProglogError): void => {
      isRefused = true;
      call.sendStatus(statusFrom(error));
    };
    // The gate replaces this, to answer the appends in flight first. Raft's calls have no gate.
    auth.onRevoked = (reason) => {
      auth.noteFailure(reason);
      refuse(reason);
    };
    const listener = new ServerListenerBuilder()
      .withOnReceiveMetadata((metadata, next) => {
        const check = (): void => {
          const scope = admit(auth, { path, requestStream });
          if (scope instanceof ProglogError) {
            refuse(scope);
            return;
          }
          admissions.set(metadata, { auth, scope });
          next(metadata);
        };
        const token = bearerOf(metadata.get("authorization")[0]?.toString());
        const identifying = auth.identify({
          token,
          caller: port.callerOf(call.getConnectionInfo()),
        });
        if (identifying === undefined) check();
        else void identifying.then(check);
      })
      .withOnReceiveMessage((message, next) => {
        if (!isRefused) next(message);
      })
      .withOnReceiveHalfClose((next) => {
        if (!isRefused) next();
      })
      .withOnCancel(() => auth.end())
      .build();
    const responder = new ResponderBuilder().withStart((next) => next(listener)).build();
    return new ServerInterceptingCall(call, responder);
  };
}
