/**
 * Counts the bytes of a large answer as they arrive. Otherwise, a slow link would look like a
 * server that hangs.
 */

/** Smaller bodies arrive at once, and counting would only slow them down. */
const countedBytesMin = 16 * 1024;

/** Returns the response to read instead of the given one. */
export function withCountedBody(response: Response, count: (bytes: number) => void): Response {
  const { status, headers } = response;
  const isSmall = Number(headers.get("content-length") ?? Infinity) < countedBytesMin;
  // Some implementations of `fetch` have no web streams.
  if (isSmall || status !== 200 || response.body?.pipeThrough === undefined) return response;
  const counter = new TransformStream<Uint8Array, Uint8Array>({
    transform(part, next) {
      count(part.length);
      next.enqueue(part);
    },
  });
  return new Response(response.body.pipeThrough(counter), { status, headers });
}
