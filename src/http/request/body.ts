/**
 * Reads a request's body, inflates it if it's gzip, and refuses it as soon as it proves too large.
 *
 * Invariant: the budget counts the bytes that arrive or are inflated, not those that Content-Length
 * announces. They are given back when reading fails, or when the caller releases the body.
 */
import { Readable } from "node:stream";
import { createGunzip } from "node:zlib";

import { noteDiscard } from "../../common/discards.ts";
import { ProglogError } from "../../common/errors.ts";
import { clientGone, type Exchange } from "../exchange.ts";
import type { Budget } from "./budget.ts";
import { invalid } from "./json-body.ts";

/** Each chunk of inflated bytes takes a turn of the event loop. */
const inflatedChunkBytes = 256 * 1024;
const nothing = Buffer.alloc(0);
/**
 * Values of Content-Encoding that leave the bytes as they are. Some providers put a character set
 * there, or a value of Content-Transfer-Encoding, and their users can't change it.
 */
const plainEncoding = /^(?:|identity|none|text|binary|[78]bit|utf-?8|(?:us-)?ascii|iso-8859-\d+)$/;

/** A request's body, and its share of the memory budget. The owner must call `release`. */
export class Body {
  bytes: Buffer = nothing;
  readonly isGzip: boolean;
  readonly #exchange: Exchange;
  readonly #bytesMax: number;
  readonly #budget: Budget;
  #heldBytes = 0;

  /** @throws ProglogError `unsupported-media-type` */
  constructor(exchange: Exchange, bytesMax: number) {
    this.isGzip = isGzip(exchange);
    this.#exchange = exchange;
    this.#bytesMax = bytesMax;
    this.#budget = exchange.host.bodyBytes;
  }

  /**
   * Reads the bytes as they were sent.
   *
   * @throws ProglogError `record-too-large`, `overloaded`.
   * @throws ClientGoneError if the connection closes, or times out, before the body is whole.
   */
  receive(): Promise<void> {
    const { request } = this.#exchange;
    // gzip makes incompressible bytes slightly larger.
    const bytesMax = this.isGzip ? Math.ceil(this.#bytesMax * 1.01) + 1024 : this.#bytesMax;
    const announced = Number(request.headers["content-length"] ?? 0);
    if (announced > bytesMax) throw tooLarge("The body", this.#bytesMax);
    if (request.destroyed) return this.#takeBuffered(bytesMax);
    this.#exchange.inviteBody();
    return this.#collect(request, bytesMax, () => clientGone);
  }

  /**
   * Replaces the received bytes with the inflated ones. This starts only once the body is whole, so
   * a slow sender never delays other bodies.
   *
   * @throws ProglogError `record-too-large`, `overloaded`, `invalid-request`.
   */
  async inflate(): Promise<void> {
    const { host, signal } = this.#exchange;
    await host.inflations.run(signal, async () => {
      const sent = this.bytes;
      const gunzip = createGunzip({ chunkSize: inflatedChunkBytes }).end(sent);
      const broken = (): Error => invalid("The body isn't valid gzip, or it was cut off.");
      await this.#collect(gunzip, this.#bytesMax, broken).finally(() => gunzip.destroy());
      // If a zero byte follows a gzip member, Node.js ignores the rest, even if it has records.
      const rest = sent.subarray(gunzip.bytesWritten);
      if (!rest.equals(Buffer.alloc(rest.length))) throw broken();
    });
  }

  /**
   * Raises the share of the budget to `bytes`, or to the largest body's size, which always fits an
   * idle server.
   *
   * @throws ProglogError `overloaded`
   */
  reserve(bytes: number): void {
    const added = Math.min(bytes, this.#exchange.host.options.bodyBytesMax) - this.#heldBytes;
    if (added <= 0) return;
    if (!this.#budget.take(added)) {
      const detail = "Too many request bodies are arriving at once; try again.";
      throw new ProglogError("overloaded", detail);
    }
    this.#heldBytes += added;
  }

  release(): void {
    this.#budget.giveBack(this.#heldBytes);
    this.#heldBytes = 0;
    // The request's listeners keep this object in memory for as long as the request lives.
    this.bytes = nothing;
  }

  /** After its connection has closed, a request emits no events, but still has its bytes. */
  #takeBuffered(bytesMax: number): Promise<void> {
    const { request } = this.#exchange;
    if (!request.complete) throw clientGone;
    const chunks: Buffer[] = [];
    for (let chunk; (chunk = request.read() as Buffer | null) !== null;) chunks.push(chunk);
    return this.#collect(Readable.from(chunks), bytesMax, () => clientGone);
  }

  /** @param broken Makes the error for a source that fails or closes early. */
  #collect(source: Readable, bytesMax: number, broken: () => Error): Promise<void> {
    let chunks: Buffer[] | undefined = [];
    let length = 0;
    return new Promise<void>((resolve, reject) => {
      const refuse = (error: Error): void => {
        chunks = undefined;
        this.release();
        reject(error);
      };
      const fail = (): void => {
        if (chunks !== undefined) refuse(broken());
      };
      source.on("error", fail).on("close", fail);
      source.on("data", (chunk: Buffer) => {
        if (chunks === undefined) return;
        length += chunk.length;
        try {
          if (length > bytesMax)
            throw tooLarge(this.isGzip ? "The inflated body" : "The body", this.#bytesMax);
          this.reserve(length);
          chunks.push(chunk);
        } catch (error) {
          refuse(ProglogError.from(error));
        }
      });
      source.on("end", () => {
        if (chunks === undefined) return;
        // A small inflated chunk is copied, because it would keep zlib's whole buffer in memory.
        const only = chunks.length === 1 && !this.isGzip ? chunks[0] : undefined;
        this.bytes = only ?? Buffer.concat(chunks, length);
        if (only === undefined) noteDiscard();
        chunks = undefined;
        resolve();
      });
    });
  }
}

/** Receives and inflates a body. Throws the errors of both steps. */
export async function readBody(exchange: Exchange, bytesMax: number): Promise<Body> {
  const body = new Body(exchange, bytesMax);
  await body.receive();
  try {
    if (body.isGzip) await body.inflate();
    return body;
  } catch (error) {
    body.release();
    throw error;
  }
}

/**
 * Refuses other encodings. The Content-Encoding isn't stored, so a reader would otherwise get
 * compressed bytes without knowing it.
 */
function isGzip({ request }: Exchange): boolean {
  const encoding = request.headers["content-encoding"]?.toLowerCase();
  if (encoding === undefined || plainEncoding.test(encoding)) return false;
  if (encoding === "gzip" || encoding === "x-gzip") return true;
  throw new ProglogError(
    "unsupported-media-type",
    "This Content-Encoding isn't supported; use gzip, or send the body uncompressed.",
  );
}

export function tooLarge(what: string, bytesMax: number): ProglogError {
  const detail = `${what} is over the limit of ${bytesMax} bytes.`;
  return new ProglogError("record-too-large", detail, { fields: { bytesMax } });
}
