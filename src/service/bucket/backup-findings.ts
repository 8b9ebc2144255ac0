/**
 * The findings from the leader's checks of the bucket, and about how long the backup is kept.
 * They come from the leader's notes, so they need no request.
 */
import type { CheckFacts, RetentionFacts } from "./facts.ts";
import { listed, warning } from "../explain/reader-findings.ts";
import { counted, timeText } from "../explain/types.ts";
import type { Finding } from "../explain/types.ts";

const hourMs = 60 * 60_000;

/** What to do about the objects of another history. */
export const copyAdvice =
  "If this cluster is a copy, stop it, or run proglog-node recover. Only if it's the original: " +
  "stop any copy, and delete the objects listed in the leader's bucket-object-foreign log " +
  "events. The leader checks again within an hour, or when you run proglog bucket base.";

/** Says what a restore would lack, and what the leader won't delete. */
export function explainChecks(checks: CheckFacts): Finding[] {
  return [
    ...explainDamage(checks),
    ...explainForeignObjects(checks),
    ...explainClockJump(checks),
    ...(checks.keep === undefined ? [] : explainRetention(checks.keep)),
    ...warning("bucket-other-clusters", checks.neighbors, (id) => [
      `The bucket also has ${listed(checks.neighbors, "cluster")}. Erasures don't apply to those ` +
        "objects, so after a restore or a recovery, they may still have erased values.",
      "See proglog bucket list. If such a cluster no longer runs, and you don't need its backup, " +
        `run proglog bucket forget ${id}.`,
    ]),
  ];
}

function explainDamage({ isBroken, gapBeforeMs }: CheckFacts): Finding[] {
  const action = "Run proglog bucket check, and find out what deletes or damages objects.";
  if (isBroken) {
    const detail =
      "An object of the backup is missing or damaged, so the newest changes may not be " +
      "restorable until the leader has taken a new base backup.";
    return [{ code: "backup-damaged", severity: "error", member: null, detail, action }];
  }
  return warning("backup-has-gap", gapBeforeMs === undefined ? [] : [gapBeforeMs], (atMs) => [
    `Some points in time before ${new Date(atMs).toISOString()} may not be restorable, because ` +
      "of an outage or a lost object. A new base backup covers all later times.",
    `${action} The finding ends when that part of the backup expires.`,
  ]);
}

function explainForeignObjects({ strangers }: CheckFacts): Finding[] {
  if (strangers === undefined) return [];
  const { count, names, isForeign } = strangers;
  const objects = `${counted(count, "object")}, such as ${names.join(", ")}`;
  return [
    {
      code: "bucket-foreign-objects",
      severity: isForeign ? "error" : "warning",
      member: null,
      detail: isForeign
        ? `Another cluster with this id has written ${objects}. One of the two runs on copied ` +
          "directories. Nothing is deleted, erasures are blocked, and a restore may fail."
        : `The cluster can't prove that it wrote ${objects}. It doesn't need them, but keeps ` +
          "them, which blocks erasures.",
      action: copyAdvice,
    },
  ];
}

function explainClockJump({ heldFromMs }: CheckFacts): Finding[] {
  if (heldFromMs === undefined) return [];
  const detail =
    `The backup still goes back to ${new Date(heldFromMs).toISOString()}, beyond ` +
    "--backup-keep-ms. A long gap between base backups could be a clock jump, so only part of it " +
    "counts toward expiry. Erasures wait until that backup expires.";
  const action = "It expires later by itself. If the clocks are right, run proglog bucket expire.";
  return [{ code: "backup-expiry-held", severity: "info", member: null, detail, action }];
}

function explainRetention({ keepMs, voters, lowering }: RetentionFacts): Finding[] {
  const kept = `The cluster still keeps its backup for ${longTimeText(keepMs)}`;
  const reported = voters.flatMap(({ name, keepMs: ms }) => (ms === undefined ? [] : { name, ms }));
  const differs = reported.some(({ ms }) => ms !== (lowering?.keepMs ?? keepMs));
  const values = reported.map(({ name, ms }) => `${name} has ${longTimeText(ms)}`).join(", ");
  return [
    ...warning("backup-keep-differs", differs ? [values] : [], () => [
      `Not all voters are known to have the same --backup-keep-ms: ${values}. ${kept}.`,
      "Give every node the same value.",
    ]),
    ...warning("backup-keep-lowered", lowering ? [lowering] : [], ({ keepMs: ms, leftMs }) => [
      `--backup-keep-ms was lowered to ${longTimeText(ms)}. ${kept}, ` +
        (leftMs === Infinity
          ? "because such a low value may be missing its unit."
          : `and deletes the rest in ${longTimeText(leftMs)}.`),
      "If that is a mistake, restart the nodes with the right value, such as 30d. To apply it " +
        "now, run proglog bucket expire.",
    ]),
  ];
}

function longTimeText(ms: number): string {
  if (ms < 2 * hourMs) return timeText(ms);
  const hours = Math.round(ms / hourMs);
  return hours < 48 ? `${hours} h` : `${Math.round(hours / 24)} days`;
}
