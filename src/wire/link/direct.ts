/**
 * Lets the messages of a long gRPC stream skip the layers of grpc-js (ADR-0083). The bytes on the
 * wire stay the same. grpc-js still opens and ends the stream, and receives all that is unusual: a
 * message that is compressed, too large or in parts, and all messages while the reader has paused.
 *
 * This uses private fields of grpc-js. If one is missing, all messages take the usual way.
 *
 * Invariant: a message takes the direct way only if grpc-js holds no earlier one.
 */
import type { Http2Stream } from "node:http2";
import type { Readable } from "node:stream";

import { status } from "@grpc/grpc-js";
import type { ChannelOptions, ClientDuplexStream } from "@grpc/grpc-js";

import { currentTurn } from "../../common/turn.ts";
import { transportOf } from "./client-internals.ts";

const prefixBytes = 5;
/** A larger chunk would gain nothing by waiting, and no limit would count its memory meanwhile. */
const heldBytesMax = 8192;

interface Decoder {
  /** 0 between two messages. */
  readonly readState: number;
  readonly maxReadMessageLength: number;
}

interface Reader {
  readonly stream: Http2Stream;
  readonly decoder: Decoder;
  readonly call: Pick<Readable, "readableFlowing" | "readableLength">;
  /** True if grpc-js would pass on a message at once. */
  readonly isFree: () => boolean;
  readonly hear: (message: Buffer) => void;
}

/** The last turn of the event loop in which any stream has received a chunk. */
let begunTurn: object | undefined;

/**
 * Passes on a stream's chunks, in order and before its end. The first chunk of a turn goes at once,
 * so a lone call waits for nothing. The other small ones of all streams go together, at its end.
 */
function takeByTurn(stream: Http2Stream, take: (chunk: Buffer) => void): void {
  const chunks: Buffer[] = [];
  const takeAll = (): void => {
    for (let chunk = chunks.shift(); chunk !== undefined; chunk = chunks.shift()) take(chunk);
  };
  stream.on("data", (chunk: Buffer) => {
    chunks.push(chunk);
    const turn = currentTurn();
    if (turn !== begunTurn || chunk.length > heldBytesMax) {
      begunTurn = turn;
      takeAll();
    } else if (chunks.length === 1) void turn.arrived.then(takeAll);
  });
  for (const end of ["trailers", "end", "close"]) stream.prependListener(end, takeAll);
}

/** Takes whole messages from the start of each chunk. grpc-js gets the rest. */
function readDirectly({ stream, decoder, call, isFree, hear }: Reader): void {
  const [usual, other] = stream.listeners("data") as ((chunk: Buffer) => void)[];
  if (usual === undefined || other !== undefined) return;
  takeByTurn(stream, (chunk) => {
    let at = 0;
    while (at + prefixBytes <= chunk.length && chunk[at] === 0 && decoder.readState === 0) {
      const bytes = chunk.readUInt32BE(at + 1);
      const end = at + prefixBytes + bytes;
      const isWhole = end <= chunk.length && bytes <= decoder.maxReadMessageLength;
      if (!isWhole || call.readableFlowing !== true || call.readableLength > 0 || !isFree()) break;
      // A view would keep the whole read in memory.
      const message = Buffer.allocUnsafe(bytes);
      chunk.copy(message, 0, at + prefixBytes, end);
      at = end;
      hear(message);
    }
    if (at < chunk.length) usual(chunk.subarray(at));
  });
  stream.off("data", usual);
}

function hasFields<T>(layer: object, fields: readonly (keyof T)[]): layer is T & object {
  return fields.every((field) => field in layer);
}

interface ServerCall extends Pick<Reader, "stream" | "decoder"> {
  readonly readQueue: readonly unknown[];
  readonly listener: { onReceiveMessage(message: unknown): void };
  checkCancelled(): boolean;
}

/** The layer of a handler's call that is below all interceptors. */
export function innermost(handled: object): object {
  let call = Object(Reflect.get(handled, "call")) as object;
  while ("nextCall" in call) call = Object(call.nextCall) as object;
  return call;
}

/** For a handler whose requests are bytes. The interceptors still see each message. */
export function serveDirectly(handled: object): void {
  const base = innermost(handled);
  const fields = ["stream", "decoder", "readQueue", "listener", "checkCancelled"] as const;
  if (!hasFields<ServerCall>(base, fields)) return;
  readDirectly({
    stream: base.stream,
    decoder: base.decoder,
    call: handled as Readable,
    isFree: () => base.readQueue.length === 0 && !base.checkCancelled(),
    hear: (message) => base.listener.onReceiveMessage(message),
  });
}

interface ClientCall {
  readonly http2Stream: Http2Stream;
  readonly decoder: Decoder;
  readonly transport: { getOptions?(): ChannelOptions };
  readonly canPush: boolean;
  readonly finalStatus: unknown;
  cancelWithStatus(code: status, details: string): void;
}

/** Takes effect once the server has accepted the stream. */
export function callDirectly<Request, Response>(
  call: ClientDuplexStream<Request, Response>,
): typeof call {
  call.once("metadata", () => {
    const base: object = transportOf(call);
    const fields = ["http2Stream", "decoder", "transport", "canPush", "finalStatus"] as const;
    if (!hasFields<ClientCall>(base, [...fields, "cancelWithStatus"])) return;
    const hear = (wire: Buffer): void => {
      let message: Response;
      try {
        message = call.deserialize(wire);
      } catch (error) {
        base.cancelWithStatus(status.INTERNAL, `An answer is malformed: ${String(error)}`);
        return;
      }
      // `push` would ask grpc-js for another message, and `canPush` would then prove nothing.
      call.emit("data", message);
    };
    const isFree = (): boolean => base.canPush && base.finalStatus === null;
    readDirectly({ stream: base.http2Stream, decoder: base.decoder, call, isFree, hear });
    writeDirectly(call, base);
  });
  return call;
}

/**
 * A stream starts a write only when the one before has ended. That keeps the order, because our
 * channels don't let grpc-js buffer messages for retries (`channelOptions`).
 */
function writeDirectly<Request>(
  call: ClientDuplexStream<Request, unknown>,
  base: ClientCall,
): void {
  const stream = base.http2Stream;
  const bytesMax = base.transport.getOptions?.()["grpc.max_send_message_length"];
  if (bytesMax === undefined) return;
  const usual = call._write.bind(call);
  const fail = ({ message }: Error): void =>
    base.cancelWithStatus(status.UNAVAILABLE, `Write error: ${message}`);
  const bodyOf = (message: Request): Buffer | undefined => {
    try {
      return base.finalStatus === null && stream.writable ? call.serialize(message) : undefined;
    } catch {
      return undefined;
    }
  };
  call._write = (message: Request, encoding: BufferEncoding, done: () => void) => {
    const body = bodyOf(message);
    if (body === undefined || body.length > bytesMax) {
      // grpc-js reports the error.
      usual(message, encoding, done);
      return;
    }
    const wire = Buffer.allocUnsafe(prefixBytes + body.length);
    wire[0] = 0;
    wire.writeUInt32BE(body.length, 1);
    wire.set(body, prefixBytes);
    stream.write(wire, (error) => {
      // A status that has arrived meanwhile says more, so it gets the chance to come first.
      if (error) process.nextTick(fail, error);
      done();
    });
  };
}
