/**
 * The server's uses of private fields of grpc-js, besides wire/link/direct.ts. Check both files
 * when you upgrade grpc-js. If a later version lacks a field, the server still works, but without
 * the tuning or the limit.
 */
import { constants } from "node:http2";
import type { ServerHttp2Stream } from "node:http2";
import { Server as NetServer } from "node:net";

import type { Server, ServerInterceptingCallInterface as Call } from "@grpc/grpc-js";

import { noteDiscard } from "../../common/discards.ts";
import { innermost } from "../../wire/link/direct.ts";

/** The part of a call that assembles messages. */
interface Decoder {
  /** Adds a part. Returns the messages that it completes, each with gRPC's 5-byte prefix. */
  write(part: Buffer): Buffer[];
}

/** The HTTP/2 stream of a call, and its decoder. */
export function partsOf(call: Call): {
  readonly stream: ServerHttp2Stream | undefined;
  readonly decoder: Decoder | undefined;
} {
  const { stream, decoder } = call as { stream?: ServerHttp2Stream; decoder?: Decoder };
  return { stream, decoder: typeof decoder?.write === "function" ? decoder : undefined };
}

const callFields = [
  "stream",
  "decoder",
  "deadlineTimer",
  "maxReceiveMessageSize",
  "serializeMessage",
];
const decoderFields = ["write", "maxReadMessageLength", "readPartialMessage"];

/** The private fields that this file uses and a new call lacks. */
export function missingFieldsOf(call: Call): string[] {
  const missing = callFields.filter((field) => !(field in call));
  if (missing.includes("decoder")) return missing;
  const decoder = Object(Reflect.get(call, "decoder")) as object;
  const inner = decoderFields.filter((field) => !(field in decoder));
  return [...missing, ...inner.map((field) => `decoder.${field}`)];
}

/**
 * Frees what has arrived of a message, and ignores the rest. Its stream closes only turns later.
 */
export function discardMessages(call: Call): void {
  const { decoder } = partsOf(call);
  if (decoder === undefined) return;
  decoder.write = () => {
    noteDiscard();
    return [];
  };
  dropParts(decoder);
}

/** A decoder keeps the parts of its last message until the next one starts. */
export function dropParts(decoder: Decoder): void {
  Reflect.set(decoder, "readPartialMessage", []);
  noteDiscard();
}

/** Lowers the message limit of one call. The second field limits decompressed messages. */
export function boundMessages(call: Call, bytesMax: number): void {
  const { decoder } = partsOf(call);
  if (decoder === undefined) return;
  Reflect.set(decoder, "maxReadMessageLength", bytesMax);
  Reflect.set(call, "maxReceiveMessageSize", bytesMax);
}

/**
 * Lifts the deadline of a unary call when its answer is ready. A large answer on a thin link would
 * otherwise arrive whole, followed by an error. A caller that has lost interest cancels the call.
 */
export function liftDeadlineAtAnswer(call: Call): void {
  const timer = Reflect.get(call, "deadlineTimer") as NodeJS.Timeout | null | undefined;
  if (timer == null) return;
  const send = call.sendMessage.bind(call);
  call.sendMessage = (message, callback) => {
    clearTimeout(timer);
    send(message, callback);
  };
}

/** Several messages, each with gRPC's 5-byte prefix. */
export class Framed {
  readonly bytes: Buffer;

  constructor(bytes: Buffer) {
    this.bytes = bytes;
  }
}

/**
 * Lets a handler write `Framed` to its stream of answers. Otherwise grpc-js sends a message only
 * after the connection has taken the one before, so each message costs a system call.
 *
 * @returns False if that isn't possible.
 */
export function allowFramed(stream: object): boolean {
  const call = innermost(stream);
  const serialize: unknown = Reflect.get(call, "serializeMessage");
  if (typeof serialize !== "function") return false;
  return Reflect.set(call, "serializeMessage", (message: unknown): unknown =>
    message instanceof Framed
      ? message.bytes
      : (Reflect.apply(serialize, call, [message]) as unknown),
  );
}

/** Ends a handler's call as `RESOURCE_EXHAUSTED`. A status would wait behind unread answers. */
export function cutCall(handled: object): void {
  const { stream } = partsOf(innermost(handled) as Call);
  stream?.close(constants.NGHTTP2_ENHANCE_YOUR_CALM);
}

/** Adds options for the HTTP/2 servers of Node.js. Call it before `bindAsync`. */
export function addHttp2Options(server: Server, added: object): void {
  const options: unknown = Reflect.get(server, "commonServerOptions");
  if (typeof options === "object" && options !== null) Object.assign(options, added);
}

/** The Node.js servers that accept the connections. Empty until `bindAsync` has called back. */
export function listenersOf(server: Server): NetServer[] {
  const http2Servers: unknown = Reflect.get(server, "http2Servers");
  const listeners: unknown[] = http2Servers instanceof Map ? [...http2Servers.keys()] : [];
  return listeners.filter((listener) => listener instanceof NetServer);
}
