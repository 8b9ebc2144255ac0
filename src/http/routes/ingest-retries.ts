/**
 * Retries the append of an ingest request (ingest-request.ts) during an election, because its
 * sender may never retry. Also recognizes a sender's own redelivery (ADR-0114).
 *
 * Invariant: after a try that may have been applied, no error claims that the append wasn't.
 */
import { sleep } from "../../common/clock.ts";
import { ProglogError } from "../../common/errors.ts";
import type { ErrorCode } from "../../common/errors.ts";
import { callWork } from "../../common/work-budget.ts";
import type { AppendRequest } from "../../service/api.ts";
import type { Exchange } from "../exchange.ts";
import type { IngestRequest } from "../request/ingest-request.ts";
import { tryMsMin } from "./lent-appends.ts";

/** GitHub waits 10 s for an answer. */
const leaderWaitMsMax = 8000;
const pauseMsMin = 50;
const pauseMsMax = 400;
/** Errors that a new leader ends. An overloaded server must not hold requests for longer. */
const electionCodes: ReadonlySet<ErrorCode> = new Set([
  "not-leader",
  "no-leader",
  "no-quorum",
  "unavailable",
  "cannot-confirm",
  "outcome-unknown",
]);

/**
 * Calls `send` until it succeeds, the time is up or the server stops.
 *
 * @param mayRepeat False once the append may be in the log, unless it has a producer.
 */
export async function retryDuringElection<Answer>(
  exchange: Exchange,
  { records, timeoutMs = leaderWaitMsMax }: AppendRequest,
  mayRepeat: () => boolean,
  send: (timeoutMs: number) => Promise<Answer>,
): Promise<Answer> {
  const { clock, appendLane, isClosing } = exchange.host;
  const startMs = clock.now();
  const lastTryMs = startMs + Math.min(timeoutMs, leaderWaitMsMax);
  let unknown: ProglogError | undefined;
  let leftMs = timeoutMs;
  for (let pauseMs = pauseMsMin; ; pauseMs = Math.min(pauseMsMax, 2 * pauseMs)) {
    try {
      return await send(leftMs);
    } catch (error) {
      if (!(error instanceof ProglogError)) throw error;
      // These errors also settle what happened to the earlier tries.
      if (error.outcome === "applied" || error.code === "sequence-reused") throw error;
      if (error.outcome === "unknown") unknown = error;
      const hasTime = clock.now() + pauseMs <= lastTryMs;
      if (!mayRepeat() || !hasTime || !electionCodes.has(error.code)) throw unknown ?? error;
      await sleep(clock, pauseMs);
      // Thousands of requests may wait, and their tries must not delay the election.
      await appendLane.take(callWork + records.length / 4096);
      if (isClosing()) throw unknown ?? error;
      leftMs = Math.max(tryMsMin, Math.ceil(startMs + timeoutMs - clock.now()));
    }
  }
}

/**
 * Handles the refusal of a redelivery whose kept headers have changed, such as its signature.
 * Returns the append with the stored headers instead, so that the leader compares only the rest.
 *
 * @throws `error`, if it has another cause.
 */
export async function withStoredHeaders(
  exchange: Exchange,
  ingest: IngestRequest,
  error: unknown,
): Promise<AppendRequest> {
  const isReused = error instanceof ProglogError && error.code === "sequence-reused";
  if (!isReused || !ingest.keepsHeaders) throw error;
  const offset = Number(error.fields["offset"]);
  const { log, host } = exchange;
  const headers = await host.largeReads.run(
    undefined,
    async () => (await log.read(offset)).headers,
  );
  const { request } = await ingest.parse({ headers });
  // The offset is taken, so these records are never stored, even if the key has just been
  // forgotten. An append with such a condition can't have `w=1`.
  const copies = request.writeConcern === 1 && { writeConcern: "majority" as const };
  return { ...request, ...copies, expectedOffset: offset };
}
