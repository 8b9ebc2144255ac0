/**
 * Sends the liveness probes of an HTTP client, and parses their responses.
 *
 * core/liveness-probe.ts decides when to ask, and what the answers mean.
 */
import type { ProbeResponse } from "../core/liveness-probe.js";

/** Every server answers this path at once, and without permissions. @throws what `fetch` throws. */
export async function sendProbe(
  send: typeof fetch,
  server: string,
  signal: AbortSignal,
): Promise<ProbeResponse | undefined> {
  const response = await send(`${server}/livez`, { signal });
  // A body that is read leaves its connection ready for the next request.
  await response.text();
  return probeResponseOf(response);
}

/** Undefined if the answer isn't from a node. */
export function probeResponseOf({ headers, redirected }: Response): ProbeResponse | undefined {
  const term = Number(headers.get("x-proglog-term") ?? Number.NaN);
  const node = redirected ? undefined : (headers.get("x-proglog-node") ?? undefined);
  return Number.isSafeInteger(term) ? { term, node } : undefined;
}
