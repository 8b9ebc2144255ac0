import type { Readable } from "node:stream";

/** Takes all text that a stream has buffered. `read()` returns only one chunk. */
export function drained(stream: Readable): string {
  const chunks: Buffer[] = [];
  for (let chunk = stream.read(); chunk !== null; chunk = stream.read())
    chunks.push(Buffer.from(chunk));
  return Buffer.concat(chunks).toString();
}
