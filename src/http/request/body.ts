/**
 * Reads a request's body, and refuses it as soon as it proves too large.
 *
 * Invariant: the budget counts the bytes that arrive, not those that Content-Length announces. The
 * bytes are given back when reading fails, or when the caller releases the body.
 */
import { noteDiscard } from "../../common/discards.js";
import { ProglogError } from "../../common/errors.js";
import { ClientGoneError, type Exchange } from "../exchange.js";

/** A whole body; `release` gives its bytes back to the budget. */
export interface Body {
  readonly bytes: Buffer;
  release(): void;
}

/**
 * Reads the body.
 *
 * @throws ProglogError `record-too-large`, `overloaded`, `unsupported-media-type`.
 * @throws ClientGoneError if the connection closes, or times out, before the body is whole.
 */
export async function readBody(exchange: Exchange, bytesMax: number): Promise<Body> {
  refuseEncoding(exchange);
  const { request, host } = exchange;
  const announced = Number(request.headers["content-length"] ?? 0);
  if (announced > bytesMax) throw tooLarge("The body", bytesMax);
  exchange.inviteBody();
  const budget = host.bodyBytes;
  // The listeners below keep this array in memory for as long as the request lives. So it's emptied
  // as soon as possible.
  let chunks: Buffer[] = [];
  let held = 0;
  let isOver = false;
  const release = (): void => {
    budget.giveBack(held);
  };
  await new Promise<void>((resolve, reject) => {
    const refuse = (error: Error): void => {
      isOver = true;
      chunks = [];
      release();
      reject(error);
    };
    const gone = (): void => {
      if (!isOver) refuse(new ClientGoneError());
    };
    request.on("error", gone).on("close", gone);
    request.on("data", (chunk: Buffer) => {
      if (isOver) return;
      if (held + chunk.length > bytesMax) {
        refuse(tooLarge("The body", bytesMax));
      } else if (!budget.take(chunk.length)) {
        refuse(tooManyBodies());
      } else {
        held += chunk.length;
        chunks.push(chunk);
      }
    });
    request.on("end", () => {
      if (isOver) return;
      isOver = true;
      resolve();
    });
  });
  const [first] = chunks;
  const bytes = chunks.length === 1 && first !== undefined ? first : Buffer.concat(chunks, held);
  chunks = [];
  if (bytes !== first) noteDiscard();
  return { bytes, release };
}

/**
 * Refuses compressed bodies. The Content-Encoding isn't stored, so a reader would otherwise get
 * compressed bytes without knowing it.
 */
function refuseEncoding(exchange: Exchange): void {
  const encoding = exchange.request.headers["content-encoding"];
  if (encoding === undefined || encoding.toLowerCase() === "identity") return;
  throw new ProglogError(
    "unsupported-media-type",
    "A body with a Content-Encoding isn't accepted; send it uncompressed.",
  );
}

export function tooLarge(what: string, bytesMax: number): ProglogError {
  const detail = `${what} is over the limit of ${String(bytesMax)} bytes.`;
  return new ProglogError("record-too-large", detail, { fields: { bytesMax } });
}

function tooManyBodies(): ProglogError {
  return new ProglogError("overloaded", "Too many request bodies are arriving at once; try again.");
}
