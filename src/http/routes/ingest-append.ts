/**
 * POST /Data with `?body=`, for webhooks and log shippers (ADR-0114). Such senders may follow no
 * redirect and never retry, so the server relays their appends, and retries during an election.
 */
import { ProglogError } from "../../common/errors.ts";
import type { AppendRequest } from "../../service/api.ts";
import { waitFor } from "../../service/waiting.ts";
import type { Exchange } from "../exchange.ts";
import type { AppendSlots } from "../request/append-slots.ts";
import { IngestRequest } from "../request/ingest-request.ts";
import { answerAppend, parseInOrder, prepare, produce, withAdvice } from "./append-steps.ts";
import { retryDuringElection, withStoredHeaders } from "./ingest-retries.ts";
import type { Borrower } from "./lent-appends.ts";

/** Serves an append with `?body=`. It holds its slot and memory while it waits for a leader. */
export async function serveIngest(exchange: Exchange, slots: AppendSlots): Promise<void> {
  const ingest = new IngestRequest(exchange);
  await ingest.body.receive();
  const { clock, lentAppends } = exchange.host;
  const borrower: Borrower = {};
  let release: (() => void) | undefined;
  let isRepeatable = false;
  try {
    const parsed = await parseInOrder(exchange, ingest.body, async () => ingest.parse());
    const { request } = parsed;
    isRepeatable = request.producer !== undefined;
    release = slots.take(request);
    const mayRepeat = (): boolean => lentAppends.mayRepeat(borrower);
    const answer = await retryDuringElection(exchange, request, mayRepeat, async (timeoutMs) => {
      // A gateway that reaches no member would search for longer than the sender waits.
      if ((await waitFor(clock, exchange.findLog(true), { timeoutMs })) === "timeout")
        throw new ProglogError("unavailable", "No member has answered in time. Retry.");
      await prepare(exchange, parsed);
      if (request.records.length === 0) return undefined;
      const { log, logId = 0, span } = exchange;
      if (request.producer === undefined) {
        const send = (one: AppendRequest) => produce(exchange, one, true, log);
        // A group has only one span, so a traced append doesn't share one.
        const isAlone = span !== undefined;
        const attempt = { request, logId, timeoutMs, isAlone, produce: send };
        return lentAppends.send(borrower, { ...attempt, outcome: (one) => log.outcome(one) });
      }
      lentAppends.flush();
      const send = (one: AppendRequest) => produce(exchange, { ...one, timeoutMs }, true);
      return send(request).catch(async (error: unknown) =>
        send(await withStoredHeaders(exchange, ingest, error)),
      );
    });
    if (answer !== undefined) answerAppend(exchange, parsed, answer, ingest.status);
    else if (ingest.status === undefined) exchange.send(204, {}, "");
    else exchange.sendJson(ingest.status, '{"count":0}');
  } catch (error) {
    throw withAdvice(error, isRepeatable);
  } finally {
    lentAppends.leave(borrower);
    release?.();
    ingest.body.release();
  }
}
