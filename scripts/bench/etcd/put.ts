/**
 * The bytes of etcd's gRPC call `KV/Put`, as two HTTP/2 frames. All puts have the same length, so a
 * put is a copy of the first with another stream and another key.
 */
import { encodeFrame, frameFlags, frameHeadBytes, frameTypes, streamAt } from "./http2-frames.ts";

const keyBytes = 8;

export class EtcdPut {
  readonly #frames: Buffer;
  readonly #dataAt: number;
  readonly #keyAt: number;

  constructor(address: string, valueBytes: number) {
    const headers = encodeFrame({
      type: frameTypes.headers,
      flags: frameFlags.endHeaders,
      content: headersOf(address),
    });
    // PutRequest: the key is field 1, and the value field 2.
    const key = Buffer.concat([Buffer.from([0x0a, keyBytes]), Buffer.alloc(keyBytes)]);
    const value = Buffer.alloc(valueBytes, 0x61);
    const request = Buffer.concat([key, Buffer.from([0x12, ...varint(valueBytes)]), value]);
    // Before its message, gRPC has a byte that says that it isn't compressed, and its length.
    const prefix = Buffer.alloc(5);
    prefix.writeUInt32BE(request.length, 1);
    const data = encodeFrame({
      type: frameTypes.data,
      flags: frameFlags.endStream,
      content: Buffer.concat([prefix, request]),
    });
    this.#frames = Buffer.concat([headers, data]);
    this.#dataAt = headers.length;
    this.#keyAt = headers.length + frameHeadBytes + prefix.length + 2;
  }

  /** Length of a put with both frames. */
  get length(): number {
    return this.#frames.length;
  }

  /** How much of the connection's window a put needs. */
  get windowBytes(): number {
    return this.#frames.length - this.#dataAt - frameHeadBytes;
  }

  write(target: Buffer, at: number, { stream, key }: { stream: number; key: number }): void {
    this.#frames.copy(target, at);
    target.writeUInt32BE(stream, at + streamAt);
    target.writeUInt32BE(stream, at + this.#dataAt + streamAt);
    target.write(String(key).padStart(keyBytes, "0"), at + this.#keyAt, "latin1");
  }
}

/**
 * The headers of the call (RFC 7541): the first two are in HPACK's static table, and the others are
 * literals that the server doesn't have to remember.
 */
function headersOf(address: string): Buffer {
  const literal = (text: string): Buffer => Buffer.from([text.length, ...Buffer.from(text)]);
  const methodPost = 0x83;
  const schemeHttp = 0x86;
  const path = 0x04;
  const authority = 0x01;
  const newName = 0x00;
  return Buffer.concat([
    Buffer.from([methodPost, schemeHttp, path]),
    literal("/etcdserverpb.KV/Put"),
    Buffer.from([authority]),
    literal(address),
    Buffer.from([newName]),
    literal("content-type"),
    literal("application/grpc"),
    Buffer.from([newName]),
    literal("te"),
    literal("trailers"),
  ]);
}

function varint(value: number): number[] {
  return value < 0x80 ? [value] : [(value & 0x7f) | 0x80, ...varint(value >>> 7)];
}
