/**
 * Writes and reads the frames of an HTTP/2 connection (RFC 9113 §4.1). Headers are bytes here.
 *
 * | bytes | content              |
 * | ----: | -------------------- |
 * |     3 | length of the rest   |
 * |     1 | type                 |
 * |     1 | flags                |
 * |     4 | number of the stream |
 * |       | the rest             |
 */

export const frameTypes = {
  data: 0,
  headers: 1,
  reset: 3,
  settings: 4,
  ping: 6,
  goAway: 7,
  windowUpdate: 8,
} as const;

export const frameFlags = { endStream: 0x1, acknowledgement: 0x1, endHeaders: 0x4 } as const;

export const frameHeadBytes = 9;
/** Where a frame has the number of its stream. */
export const streamAt = 5;

export interface Frame {
  readonly type: number;
  readonly flags: number;
  readonly stream: number;
  readonly content: Buffer;
}

/** What a client sends first. */
export const preface = Buffer.from("PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n");

/** Encodes a frame. By default, it belongs to the connection and is empty. */
export function encodeFrame({
  type,
  flags = 0,
  stream = 0,
  content = Buffer.alloc(0),
}: Partial<Frame> & Pick<Frame, "type">): Buffer {
  const head = Buffer.alloc(frameHeadBytes);
  head.writeUIntBE(content.length, 0, 3);
  head[3] = type;
  head[4] = flags;
  head.writeUInt32BE(stream, streamAt);
  return Buffer.concat([head, content]);
}

/** Divides the bytes of a connection into frames. */
export class FrameReader {
  #rest: Buffer = Buffer.alloc(0);

  /** Returns the frames that this chunk completes. */
  *take(chunk: Buffer): Generator<Frame> {
    const bytes = this.#rest.length === 0 ? chunk : Buffer.concat([this.#rest, chunk]);
    let at = 0;
    while (bytes.length - at >= frameHeadBytes) {
      const end = at + frameHeadBytes + bytes.readUIntBE(at, 3);
      if (bytes.length < end) break;
      yield {
        type: bytes[at + 3] ?? 0,
        flags: bytes[at + 4] ?? 0,
        stream: bytes.readUInt32BE(at + streamAt),
        content: bytes.subarray(at + frameHeadBytes, end),
      };
      at = end;
    }
    this.#rest = bytes.subarray(at);
  }
}
