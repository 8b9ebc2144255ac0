/**
 * The findings about compaction and erasure. Each kind is one finding, which names the worst logs
 * first. Only the leader makes them, because it does that work.
 */
import type { CleaningFacts } from "./cleaning.ts";
import { listed, warning, worstFirst } from "../explain/reader-findings.ts";
import { timeText } from "../explain/types.ts";
import type { Finding } from "../explain/types.ts";

/** At the default rate, even a pass over 25 GB takes less than this. */
const dueWarnedMs = 15 * 60_000;
/** Unless a caller waits for an erasure, its wipe is delayed for almost an hour. */
const stuckWarnedMs = 60 * 60_000;

/** Says whether compaction falls behind, and what holds up erasures. */
export function explainCleaning({ compacted, erasing }: CleaningFacts): Finding[] {
  const behind = worstFirst(
    compacted.filter(({ dueMs, error }) => dueMs >= dueWarnedMs || error !== undefined),
    "dueMs",
  );
  const stuck = worstFirst(
    erasing.filter(({ stuckMs }) => stuckMs >= stuckWarnedMs),
    "stuckMs",
  );
  const expiring = compacted.filter(({ hasNodeRetention }) => hasNodeRetention === true);
  return [
    ...warning("compaction-with-retention", expiring, ({ log }) => [
      `Compaction is on in ${namesOf(expiring)}, but the node's retention applies too. ` +
        "It deletes even the newest record of a key.",
      `To keep every key, run proglog logs set ${log} --retention-ms 0 --retention-bytes 0. ` +
        "If keys should expire, give the log limits that differ from the node's.",
    ]),
    ...warning("compaction-behind", behind, ({ dueMs }) => {
      const { log, error } = behind.find((one) => one.error !== undefined) ?? {};
      const detail = `Compaction has been due for up to ${timeText(dueMs)} in ${namesOf(behind)}.`;
      if (error === undefined) {
        return [detail, "If it doesn't catch up, raise --compaction-bytes-per-second."];
      }
      return [
        `${detail} In ${log ?? ""}, its last step has failed: ${error}`,
        "The leader keeps trying. Look for damaged data or a full disk in the other findings.",
      ];
    }),
    ...warning("erasure-stuck", stuck, ({ log, stuckMs, waitsFor }) => [
      `An erasure has been blocked for ${timeText(stuckMs)} in ${namesOf(stuck)}.` +
        (waitsFor.length === 0 ? "" : ` In ${log}, it waits for ${waitsFor.join("; ")}.`),
      "Start or remove a member that is down, delete a damaged/ directory, or let a running " +
        `backup finish. To see each erasure, run proglog erasures --log ${log}`,
    ]),
    ...explainLimits(erasing),
  ];
}

function explainLimits(erasing: CleaningFacts["erasing"]): Finding[] {
  const full = erasing.filter(({ isFull }) => isFull === true);
  const gathering = erasing.filter(({ isGathering }) => isGathering === true);
  return [
    ...warning("erasures-refused", full, ({ log }) => [
      `New erasures are refused in ${namesOf(full)}, because too many are unfinished.`,
      `Retry when some are done. To see what they wait for, run proglog erasures --log ${log}`,
    ]),
    ...warning("erasures-gathered", gathering, () => [
      `Erasures are being batched in ${namesOf(gathering)}, because recent ones have rewritten ` +
        "half of the log. A single rewrite will handle them all.",
      "Nothing to do: they start within a minute.",
    ]).map((finding): Finding => ({ ...finding, severity: "info" })),
  ];
}

function namesOf(logs: readonly { readonly log: string }[]): string {
  return listed(
    logs.map(({ log }) => log),
    "log",
  );
}
