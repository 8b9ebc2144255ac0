/**
 * Reads an issuer's public keys, from an address or a file. Time and size are limited. A redirect
 * is never followed, because it could lead away from TLS. Errors quote neither place nor content.
 */
import { createReadStream } from "node:fs";
import { resolve } from "node:path";

import { unlessAborted } from "../common/abort.js";
import type { Clock } from "../common/clock.js";
import { isAddress } from "../security/access-content.js";

const timeoutMs = 5000;
const bytesMax = 1024 * 1024;

interface KeySetParts {
  readonly clock: Clock;
  /** Where a relative path starts. */
  readonly directory: string;
}

/** @throws Error whose message is the reason. */
export async function readKeySet(jwks: string, { clock, directory }: KeySetParts): Promise<string> {
  const over = new AbortController();
  const { signal } = over;
  const timer = clock.setTimer(timeoutMs, () => over.abort(new Error("no answer came in time")));
  try {
    const source = isAddress(jwks)
      ? await bodyAt(jwks, signal)
      : createReadStream(resolve(directory, jwks));
    return await unlessAborted(textOf(source), signal);
  } catch (error) {
    const { code, message } = ((error as Error).cause ?? error) as NodeJS.ErrnoException;
    throw new Error(code ?? message, { cause: error });
  } finally {
    timer.cancel();
    over.abort();
  }
}

async function bodyAt(address: string, signal: AbortSignal): Promise<AsyncIterable<Uint8Array>> {
  const { status, body } = await fetch(address, { redirect: "manual", signal });
  if (status !== 200 || body === null) throw new Error(`the answer has the status ${status}`);
  return body;
}

async function textOf(source: AsyncIterable<Uint8Array>): Promise<string> {
  const chunks: Uint8Array[] = [];
  let bytes = 0;
  for await (const chunk of source) {
    bytes += chunk.length;
    if (bytes > bytesMax) throw new Error("the content is larger than 1 MiB");
    chunks.push(chunk);
  }
  // The decoder drops a byte order mark.
  return new TextDecoder().decode(Buffer.concat(chunks));
}
