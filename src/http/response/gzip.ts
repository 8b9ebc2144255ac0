/**
 * Compresses a page for a caller that accepts gzip, if that is worth the cost.
 *
 * Invariants: the work is done outside of the event loop, and is limited for the whole process. A
 * page that can't be compressed is sent as it is.
 */
import type { IncomingMessage } from "node:http";
import { promisify } from "node:util";
import { constants, gzip } from "node:zlib";

import { Semaphore } from "../../common/semaphore.ts";
import { isFromProxy } from "../request/proxy.ts";
import { gzipPreference } from "../request/accept.ts";

/** A shorter answer fits one packet anyway. */
export const gzipBytesMin = 1400;
/** The caller has to decompress the page, so a smaller gain isn't worth it. */
const sizeShareMax = 0.9;
/** Each chunk of the output takes a turn of the event loop. */
const options = { level: constants.Z_BEST_SPEED, chunkSize: 128 * 1024 };

/** The syncs of the disk use the same threads, of which Node.js has four. */
const threads = new Semaphore({ placesMax: 2, waitingMax: 32 });
const compress = promisify(gzip);

const loopbackPattern = /^(?:(?:::ffff:)?127\.|::1$)/;

/**
 * True if the answer should be compressed. Within one machine, gzip makes reading a page take about
 * twice as long, and `fetch` always accepts it. So such a caller gets it only by asking for gzip
 * alone, or as a proxy for somebody else.
 */
export function shouldCompress({ headers, socket }: IncomingMessage): boolean {
  const accepted = headers["accept-encoding"];
  if (accepted === undefined) return false;
  const preference = gzipPreference(accepted);
  if (preference !== "accepted") return preference === "wanted";
  const isLocal = loopbackPattern.test(socket.remoteAddress ?? "");
  return !isLocal || isFromProxy(headers);
}

/** Resolves to undefined if the page hardly shrinks, or if too many pages wait. Never rejects. */
export async function compressed(page: Buffer, signal: AbortSignal): Promise<Buffer | undefined> {
  try {
    const packed = await threads.run(signal, async () => compress(page, options));
    return packed.length <= page.length * sizeShareMax ? packed : undefined;
  } catch {
    // The queue is full, or the caller has gone. The plain page is right in both cases.
    return undefined;
  }
}
