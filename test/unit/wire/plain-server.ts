/** A gRPC server that isn't a node, for tests of callers. */
import { Server, ServerCredentials } from "@grpc/grpc-js";
import type { sendUnaryData, ServerUnaryCall } from "@grpc/grpc-js";
import { onTestFinished } from "vitest";

import { LogService } from "../../../src/gen/log/v1/log.ts";
import type { ConsumeRequest, ConsumeResponse } from "../../../src/gen/log/v1/log.ts";

type Consume = ServerUnaryCall<ConsumeRequest, ConsumeResponse>;

/**
 * Starts a server that handles the method Consume.
 *
 * @returns The port. The server stops with the test.
 */
export async function startServer(
  handle: (answer: sendUnaryData<ConsumeResponse>, call: Consume) => void,
): Promise<number> {
  const server = new Server();
  server.addService(LogService, {
    consume: (call: Consume, answer: sendUnaryData<ConsumeResponse>) => handle(answer, call),
  });
  onTestFinished(() => server.forceShutdown());
  return new Promise((resolve, reject) => {
    server.bindAsync("127.0.0.1:0", ServerCredentials.createInsecure(), (error, port) => {
      if (error === null) resolve(port);
      else reject(error);
    });
  });
}
