/**
 * `proglog queues job` and `queues history`: what has happened to one job.
 *
 * A result is found through the job's last event, or in the log that the user names.
 */
import type { ConsumedRecord } from "../../../client/grpc/record.ts";
import { isTooNew } from "../../../common/api/queues/attempt-times.ts";
import type { QueueStatus } from "../../../common/api/queues/queues.ts";
import { ProglogError } from "../../../common/errors.ts";
import type { Session } from "../command.ts";
import { historyLines, jobStatusLines, recordLine, valueText } from "./lines.ts";

/** Prints the JSON or the lines, with escapes for control characters. */
export type Print = (json: string, lines: readonly string[]) => Promise<void>;

interface JobQuery {
  readonly queue: QueueStatus;
  readonly job: number | { readonly key: string };
  readonly waitMs: number | undefined;
  /** The log of the results. */
  readonly results: string | undefined;
}

export async function showJob(asked: JobQuery, session: Session, print: Print): Promise<void> {
  const { record: stored, ...status } = await statusOf(asked, session);
  const hasEvent = status.state === "finished" && asked.queue.events != null;
  const record = stored ?? (hasEvent ? await resultOf(asked, status.offset, session) : undefined);
  const json = JSON.stringify(status);
  if (record === undefined) return print(json, jobStatusLines(status));
  const result = record.isRemoved === true ? "(removed)" : valueText(record.value);
  await print(
    `${json.slice(0, -1)},"record":${recordLine(record)}}`,
    jobStatusLines(status, result),
  );
}

export async function showHistory(asked: JobQuery, session: Session, print: Print): Promise<void> {
  const { queue, job } = asked;
  if (queue.events == null) {
    const remedy = `Turn them on: proglog queues set ${queue.name} --log ${queue.log} --events LOG`;
    throw new ProglogError("invalid-request", `The queue keeps no events. ${remedy}`, {
      outcome: null,
    });
  }
  const offset = typeof job === "number" ? job : (await statusOf(asked, session)).offset;
  const events = await historyOf(asked, offset, session);
  await print(JSON.stringify(events), events.length === 0 ? [] : historyLines(events));
  if (events.length === 0)
    session.context.complain(`The log ${queue.events} has no events of job ${offset}.`);
}

async function statusOf(
  { queue: { log, name }, job, waitMs, results }: JobQuery,
  { client, timeoutMs, stopping: signal }: Session,
) {
  const limits = { timeoutMs, signal };
  const queue = client.log(log).queue(name, { create: false });
  const offset = typeof job === "number" ? job : (await queue.job(job, limits))?.offset;
  if (offset === undefined) {
    const key = JSON.stringify(typeof job === "object" && job.key);
    throw new ProglogError("not-found", `The queue has no job with the key ${key}.`);
  }
  const options = { ...limits, waitMs };
  if (results === undefined) return { ...(await queue.job(offset, options)), record: undefined };
  return client
    .log(log)
    .queue(name, { create: false, results: client.log(results) })
    .result(offset, options);
}

async function historyOf(
  { queue }: JobQuery,
  offset: number,
  { client, timeoutMs, stopping: signal }: Session,
) {
  return client
    .log(queue.log)
    .queue(queue.name, { create: false })
    .history(offset, { timeoutMs, signal });
}

/** The job's state is worth showing even if the token or retention keeps its result away. */
async function resultOf(
  asked: JobQuery,
  offset: number,
  session: Session,
): Promise<ConsumedRecord | undefined> {
  const { client, timeoutMs, stopping: signal, context } = session;
  try {
    const last = (await historyOf(asked, offset, session)).at(-1);
    if (last?.result === undefined) return undefined;
    const record = await client
      .log(last.result.log)
      .read(last.result.offset, { timeoutMs, signal });
    if (!isTooNew(record, last, asked.queue.id)) return record;
    throw new ProglogError("unknown-log", "It was probably deleted with its log.");
  } catch (error) {
    if (!(error instanceof ProglogError)) throw error;
    context.complain(`Can't show the job's result. ${error.message}`);
    return undefined;
  }
}
