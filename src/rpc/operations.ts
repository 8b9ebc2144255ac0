/**
 * Serves the operations (common/api/operations.ts) over gRPC, each at the path of its binding. The
 * caller's right is checked before (server/access-check.ts).
 */
import type { Server, ServiceDefinition, UntypedServiceImplementation } from "@grpc/grpc-js";

import { operationNames, operations, waitMsOf } from "../common/api/operations.js";
import type { Call, In, Name, Out } from "../common/api/operations.js";
import type { Context } from "../service/handlers.js";
import { bindings } from "../wire/bindings.js";
import { tolerant } from "./server/call-gate.js";
import type { CallContext, CallGate } from "./server/call-gate.js";

const operationPaths = new Set(operationNames.map((name) => bindings[name].path));
const same = (wire: Buffer): Buffer => wire;

/** Adds all operations to a server. */
export function addOperations(server: Server, gate: CallGate, call: Call<Context>): void {
  // eslint-disable-next-line @typescript-eslint/no-unnecessary-type-parameters -- one row's types
  const add = <N extends Name>(name: N): void => {
    const { path, decodeRequest, encodeAnswer } = bindings[name];
    const handle = async (
      read: (isLocal: boolean) => In<N>,
      context: CallContext,
    ): Promise<Buffer> => {
      const request = read(context.isLocal);
      const { visit, isForwarded } = context;
      // The first server has the call in its audit trail. Anybody can set the header alone.
      const isRelayed = isForwarded && visit.pass.find("node") !== undefined;
      const run = async (signal: AbortSignal): Promise<Buffer> => {
        const work = async (): Promise<Out<N>> => call(name, request, { ...context, signal });
        return encodeAnswer(await (isRelayed ? work() : visit.run(name, request, work)));
      };
      const appendBytes = operations[name].appendBytes?.(request);
      if (appendBytes !== undefined) {
        gate.enter(appendBytes, false);
        return run(context.signal).finally(() => gate.leave(appendBytes, false));
      }
      return waitMsOf(name, request) > 0 ? gate.patiently(context, run) : run(context.signal);
    };
    const unary = { path, requestStream: false, responseStream: false };
    const bytes = { requestSerialize: same, responseSerialize: same, responseDeserialize: same };
    server.addService(
      tolerant({ [name]: { ...unary, ...bytes, requestDeserialize: decodeRequest } }),
      {
        [name]: gate.unary(path.slice(path.lastIndexOf("/") + 1), handle),
      },
    );
  };
  for (const name of operationNames) add(name);
}

/** Adds those methods of a service that aren't operations. */
export function addMethods(
  server: Server,
  definition: ServiceDefinition,
  handlers: UntypedServiceImplementation,
): void {
  const methods = Object.entries(definition).filter(([, { path }]) => !operationPaths.has(path));
  server.addService(Object.fromEntries(methods), handlers);
}
