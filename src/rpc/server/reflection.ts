/**
 * Serves server reflection, v1 and v1alpha, for tools such as grpcurl.
 *
 * The descriptors, and the code that reads them, are loaded when the first caller connects. Most
 * nodes never have such a caller.
 *
 * The npm packages for reflection and health read .proto files at every start. That is slow, and a
 * program that is bundled into one file doesn't have these files. So proglog has its own code for
 * both services.
 */
import { status } from "@grpc/grpc-js";
import type { Server, ServerDuplexStream } from "@grpc/grpc-js";

import { ServerReflectionService } from "../../gen/grpc/reflection/v1/reflection.ts";
import type {
  ServerReflectionRequest,
  ServerReflectionResponse,
} from "../../gen/grpc/reflection/v1/reflection.ts";
import type { CallGate } from "./call-gate.ts";

type ReflectionCall = ServerDuplexStream<ServerReflectionRequest, ServerReflectionResponse>;

/** Both versions have the same messages. */
const { serverReflectionInfo } = ServerReflectionService;
const services = ["v1", "v1alpha"].map((version) => ({
  serverReflectionInfo: {
    ...serverReflectionInfo,
    path: `/grpc.reflection.${version}.ServerReflection/ServerReflectionInfo`,
  },
}));

/** Adds server reflection in both versions. */
export function addReflection(server: Server, gate: CallGate): void {
  for (const service of services) {
    server.addService(service, gate.guard(service, { serverReflectionInfo: serve }));
  }
}

function serve(call: ReflectionCall): void {
  // Requests wait until the descriptors are loaded.
  call.pause();
  import("./described-services.ts").then(
    ({ describe }) => {
      call.on("data", (request: ServerReflectionRequest) => call.write(describe(request)));
      call.on("end", () => call.end());
      call.resume();
    },
    () => {
      const details =
        "The node can't load its descriptors. Were its files replaced after it started?";
      call.emit("error", { code: status.INTERNAL, details });
    },
  );
}
