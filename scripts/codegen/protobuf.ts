/**
 * Makes the code of the messages and services from their descriptors, with ts-proto.
 *
 * It does what ts-proto's plug-in for protoc does, but never loads the formatter. That is a native
 * module, which doesn't exist for some platforms, such as Windows on Arm.
 */
import { createRequire, Module } from "node:module";

const parameters = [
  "annotateFilesWithVersion=false",
  "outputServices=grpc-js",
  "esModuleInterop=true",
  "importSuffix=.ts",
  "env=node",
  "forceLong=bigint",
  "useJsTypeOverride=true",
  "oneof=unions-value",
  "useExactTypes=false",
  "outputJsonMethods=false",
  "removeEnumPrefix=true",
  "unrecognizedEnum=false",
  "outputPartialMethods=false",
  "unknownFields=false",
  "enumsAsLiterals=true",
];

/** Of google/rpc/error_details.proto, errors use only ErrorInfo and RetryInfo. */
const unusedMessages = new Set([
  "google.rpc.BadRequest",
  "google.rpc.DebugInfo",
  "google.rpc.Help",
  "google.rpc.LocalizedMessage",
  "google.rpc.PreconditionFailure",
  "google.rpc.QuotaFailure",
  "google.rpc.RequestInfo",
  "google.rpc.ResourceInfo",
]);

const serializer = `
let spareWriter: BinaryWriter | undefined;

/**
 * A writer isn't used again if it has failed or grown large. This reads its private fields, because
 * finish() would allocate memory outside the heap for each message.
 */
function serialize<T>(type: MessageFns<T>, value: T): Buffer {
  const writer = spareWriter ?? new BinaryWriter();
  spareWriter = undefined;
  const written = type.encode(value, writer) as unknown as { buffer: Uint8Array; pos: number };
  const bytes = Buffer.from(written.buffer.subarray(0, written.pos));
  written.pos = 0;
  if (bytes.length <= 16384) spareWriter = writer;
  return bytes;
}
`;

/** A new writer allocates its buffer several times as it grows, so the serializers share one. */
function shareWriter(code: string): string {
  const shared = code.replace(
    /Buffer\.from\((\w+)\.encode\(value\)\.finish\(\)\)/g,
    "serialize($1, value)",
  );
  return shared === code ? code : shared + serializer;
}

/**
 * ts-proto fills a map by assignment, which silently drops the key `__proto__`. A header may have
 * that name, so the decoders define it before they assign it.
 */
function keepProtoHeader(code: string): string {
  const assignment = /^( *)(message\.headers)\[(entry\d+)\.key\] = \3\.value;?$/gm;
  const property = "{ writable: true, enumerable: true, configurable: true }";
  const definition = `if ($3.key === "__proto__") globalThis.Object.defineProperty($2, $3.key, ${property});`;
  return code.replace(assignment, `$1${definition}\n$&`);
}

/**
 * Applies both patches.
 *
 * @throws Error if ts-proto now writes code that a patch doesn't match.
 */
export function patched(code: string, path: string): string {
  const result = shareWriter(keepProtoHeader(code));
  const count = (pattern: RegExp): number => result.match(pattern)?.length ?? 0;
  const misses = {
    shareWriter: count(/(?:request|response)Serialize:/g) - count(/\bserialize\(\w+, value\)/g),
    keepProtoHeader: count(/_HeadersEntry\.decode\(/g) - count(/key === "__proto__"/g),
  };
  for (const [name, missed] of Object.entries(misses)) {
    if (missed !== 0) throw new Error(`ts-proto's code for ${path} has changed. Adapt ${name}.`);
  }
  return result;
}

/** ts-proto requires the formatter even if it doesn't format, so it gets an empty module. */
function stubFormatter(): void {
  const load = createRequire(import.meta.url);
  const path = load.resolve("dprint-node");
  load.cache[path] = Object.assign(new Module(path), { loaded: true });
}

/** The modules for a `FileDescriptorSet`, by their paths under src/gen. */
export async function protobufModules(descriptors: Uint8Array): Promise<Map<string, string>> {
  stubFormatter();
  const { CodeGeneratorRequest, FileDescriptorSet } = await import("ts-proto-descriptors");
  const { generateFile, makeUtils } = await import("ts-proto/build/src/main.js");
  const { createFileContext } = await import("ts-proto/build/src/context.js");
  const { getTsPoetOpts, optionsFromParameter } = await import("ts-proto/build/src/options.js");
  const { createTypeMap } = await import("ts-proto/build/src/types.js");

  const files = FileDescriptorSet.decode(descriptors).file;
  for (const file of files) {
    file.messageType = file.messageType.filter(
      ({ name }) => !unusedMessages.has(`${file.package}.${name}`),
    );
  }
  const options = optionsFromParameter(parameters.join());
  const typeMap = createTypeMap({ ...CodeGeneratorRequest.create(), protoFile: files }, options);
  const context = { options, typeMap, utils: makeUtils(options) };
  const modules = new Map<string, string>();
  for (const file of files) {
    const [path, code] = generateFile({ ...context, currentFile: createFileContext(file) }, file);
    const text = code.toString({
      ...getTsPoetOpts(options, "", "", file.name),
      path,
      format: false,
    });
    modules.set(path, patched(text, path));
  }
  return modules;
}
