/**
 * `proglog logs accept-damage`: gives up the lost records of a log, or of all partitions of a
 * topic. It prints what has been given up even if it fails later.
 */
import type { DamageReport } from "../../../common/api/damage.ts";
import { openingName } from "../../../common/api/log-description.ts";
import type { Session } from "../command.ts";
import { exitCodes } from "../exit-codes.ts";
import { Progress } from "../progress.ts";
import { waitingFor } from "../wait-notices.ts";

type Flags = Readonly<Record<"dryRun" | "force" | "isJsonPrinted", boolean>>;

/** @returns The exit code. @throws ProglogError */
export async function acceptDamage(
  logs: readonly string[],
  flags: Flags,
  session: Session,
): Promise<number> {
  let hasKept = false;
  for (const name of logs) {
    const log = openingName({ name, partitions: logs.length });
    if ((await search(log, flags, session)).kept.length > 0) hasKept = true;
  }
  if (!hasKept) return exitCodes.done;
  session.context.complain(
    "Some records were kept, because they may not be lost. To give them up, add --force.",
  );
  return exitCodes.couldNot;
}

async function search(
  log: string,
  { isJsonPrinted, ...asked }: Flags,
  session: Session,
): Promise<DamageReport> {
  const { client, timeoutMs, stopping: signal, output, context } = session;
  const told: { last?: DamageReport } = {};
  const percent = (): number => Math.floor((told.last?.progress ?? 0) * 100);
  const progress = new Progress(context, () => `${percent()} % of ${log} read`);
  progress.start();
  try {
    const onProgress = (report: DamageReport): DamageReport => (told.last = report);
    const wait = {
      what: `the leader to read the copies of ${log}, at --repair-bytes-per-second`,
      causes: /^(?:member-silent|bucket-failing|disk-)/,
      reached: () => told.last?.progress ?? 0,
      progress,
    };
    const work = client.cluster.acceptDamage(log, { ...asked, timeoutMs, signal, onProgress });
    return await waitingFor(session, wait, work);
  } finally {
    progress.stop();
    const { last } = told;
    if (last !== undefined) {
      if (isJsonPrinted) await output.line(JSON.stringify({ log, ...last }));
      else for (const line of linesOf(last, asked.dryRun)) await output.line(`${log}: ${line}`);
      for (const note of last.notes) context.complain(note);
      if (signal.aborted && !last.isDone) context.complain("The search stops within 15 seconds.");
    }
  }
}

function* linesOf(report: DamageReport, isDryRun: boolean): Generator<string> {
  const { lost, lostCount, kept, repairedCount, isDone, error } = report;
  const gaveUp = isDryRun ? "would give up" : "gave up";
  for (const { from, to } of lost) yield `${gaveUp} ${offsetsText(from, to - 1)}`;
  if (lost.length > 1) yield `${gaveUp} ${lostCount} offsets in all`;
  for (const { from, to } of kept) yield `can't read ${offsetsText(from, to - 1)}`;
  if (repairedCount > 0)
    yield `${isDryRun ? "would repair" : "repaired"} ${repairedCount} of its segments`;
  if (isDone && error === undefined && lostCount + kept.length === 0) yield "no record is lost";
}

function offsetsText(first: number, last: number): string {
  return first === last ? `offset ${first}` : `offsets ${first} to ${last}`;
}
