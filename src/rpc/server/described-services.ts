/**
 * Answers the questions of server reflection from the descriptors of proglog's proto files.
 *
 * This module is loaded only by reflection.ts, the first time a caller uses reflection.
 */
import { createFileRegistry, fromBinary, toBinary } from "@bufbuild/protobuf";
import type { DescFile } from "@bufbuild/protobuf";
import { nestedTypes } from "@bufbuild/protobuf/reflect";
import { FileDescriptorProtoSchema, FileDescriptorSetSchema } from "@bufbuild/protobuf/wkt";
import { status } from "@grpc/grpc-js";

import { descriptors } from "../../gen/descriptors.ts";
import type {
  ServerReflectionRequest,
  ServerReflectionResponse,
} from "../../gen/grpc/reflection/v1/reflection.ts";

type Answer = NonNullable<ServerReflectionResponse["messageResponse"]>;

const registry = createFileRegistry(
  fromBinary(FileDescriptorSetSchema, Buffer.from(descriptors, "base64")),
);
/** The file of each type, field, method and enum value, by their full names. */
const files = new Map<string, DescFile>();
const serviceNames: string[] = [];

for (const file of registry.files) {
  for (const type of nestedTypes(file)) {
    files.set(type.typeName, file);
    for (const { name } of partsOf(type)) files.set(`${type.typeName}.${name}`, file);
    if (type.kind === "service") serviceNames.push(type.typeName);
  }
}

function partsOf(
  type: ReturnType<typeof nestedTypes> extends Iterable<infer Type> ? Type : never,
): readonly { readonly name: string }[] {
  switch (type.kind) {
    case "message":
      return [...type.fields, ...type.oneofs];
    case "service":
      return type.methods;
    case "enum":
      return type.values;
    case "extension":
      return [];
  }
}

/** Answers one question. */
export function describe(request: ServerReflectionRequest): ServerReflectionResponse {
  return {
    validHost: request.host,
    originalRequest: request,
    messageResponse: answerTo(request.messageRequest),
  };
}

function answerTo(question: ServerReflectionRequest["messageRequest"]): Answer {
  switch (question?.$case) {
    case "listServices":
      return {
        $case: "listServicesResponse",
        value: { service: serviceNames.map((name) => ({ name })) },
      };
    case "fileByFilename":
      return fileAnswer(registry.getFile(question.value), question.value);
    case "fileContainingSymbol":
      return fileAnswer(files.get(question.value), question.value);
    case "fileContainingExtension":
      return failure(status.NOT_FOUND, "There are no extensions.");
    case "allExtensionNumbersOfType":
      return failure(status.NOT_FOUND, "There are no extensions.");
    case undefined:
      return failure(status.INVALID_ARGUMENT, "The reflection request is empty.");
  }
}

function fileAnswer(file: DescFile | undefined, name: string): Answer {
  if (file === undefined) return failure(status.NOT_FOUND, `There is no ${name}.`);
  const value = [...withImports(file)].map(({ proto }) =>
    Buffer.from(toBinary(FileDescriptorProtoSchema, proto)),
  );
  return { $case: "fileDescriptorResponse", value: { fileDescriptorProto: value } };
}

/** Returns the file, followed by all files that it imports. */
function withImports(file: DescFile, found = new Set<DescFile>()): Set<DescFile> {
  found.add(file);
  for (const imported of file.dependencies) if (!found.has(imported)) withImports(imported, found);
  return found;
}

function failure(errorCode: number, errorMessage: string): Answer {
  return { $case: "errorResponse", value: { errorCode, errorMessage } };
}
