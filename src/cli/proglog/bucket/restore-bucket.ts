/**
 * `proglog restore s3://name/prefix --data-dir DIR`: makes the data directory of a new cluster from
 * the continuous backup in a bucket, as backup/restore.ts does from a file.
 */
import { resolve } from "node:path";

import { openBucket } from "../../../agent/bucket/open-bucket.ts";
import type { BucketLocation } from "../../../agent/bucket/open-bucket.ts";
import { timeText } from "../../../restore/bucket/backup-catalog.ts";
import type { RestoreStep } from "../../../restore/bucket/replay-journal.ts";
import { chooseBackup, restoreFromBucket } from "../../../restore/bucket/restore-from-bucket.ts";
import type {
  ChosenBackup,
  RestoredFromBucket,
} from "../../../restore/bucket/restore-from-bucket.ts";
import type { Successors } from "../../../restore/bucket/successors.ts";
import { present } from "../../../common/assert.ts";
import { UsageError } from "../../../common/usage-error.ts";
import { foreignMarkerText, forkText } from "../../../restore/bucket/forks.ts";
import { counted } from "../../../service/explain/types.ts";
import { countsOf } from "../../../service/logs/cluster-backups.ts";
import { defaultLogName } from "../../../state-machine/log-table.ts";
import { allSegments, isLocal } from "../../../storage/checkpoint/checkpoint.ts";
import type { SplitArguments } from "../../proglog-node/node-flags.ts";
import { quoted } from "../../shell-quoting.ts";
import { countsText } from "../backup/backup.ts";
import {
  intoDirectory,
  replacementNote,
  retentionNote,
  settingsIn,
  startLine,
} from "../backup/restore.ts";
import type { RestoreContext, RestoreOptions } from "../backup/restore.ts";
import { integerOf, textOf } from "../flags.ts";
import type { ProglogContext } from "../process-context.ts";
import { parseTime, timeForms } from "../time-flag.ts";
import { bucketLocationOf } from "./bucket-options.ts";

const stepNames: Readonly<Record<RestoreStep, string>> = {
  base: "Restoring the base",
  journal: "Replaying the journal",
  erasures: "Looking for later erasures",
  downloads: "Downloading segments",
  copies: "Copying evicted segments",
};

export interface BucketRestoreOptions extends RestoreOptions {
  readonly place: BucketLocation;
  readonly clusterId: string | undefined;
  readonly untilMs: number | undefined;
  readonly beforeEntry: number | undefined;
  readonly acceptsDamage: boolean;
  readonly skipsCheck: boolean;
  readonly isLocal: boolean;
  readonly isDryRun: boolean;
  /** The bucket of the new cluster, if it's another one. */
  readonly toAddress: string | undefined;
}

/** Adds the flags that only a restore from a bucket has. @throws UsageError */
export function bucketRestoreOptions(
  options: RestoreOptions,
  split: SplitArguments,
  { env, clock }: Pick<ProglogContext, "env" | "clock">,
): BucketRestoreOptions {
  if (options.logName !== undefined) {
    throw new UsageError("A bucket has the backup of a whole cluster; restore it without --log.");
  }
  const until = textOf(split, "until");
  const untilMs = until === undefined ? undefined : parseTime(until, clock.wallNow());
  if (until !== undefined && untilMs === undefined) {
    throw new UsageError(`--until can't be ${JSON.stringify(until)}; it takes ${timeForms}.`);
  }
  const place = bucketLocationOf(options.file, split, env);
  const acceptsDamage = split["accept-damage"] === true;
  const skipsCheck = split["skip-check"] === true;
  const clusterId = textOf(split, "cluster");
  const beforeEntry = integerOf(split, "before-entry", { min: 1, max: Number.MAX_SAFE_INTEGER });
  const target = { isLocal: split["local"] === true, toAddress: textOf(split, "to-bucket") };
  if (target.isLocal && (skipsCheck || target.toAddress !== undefined)) {
    throw new UsageError("--local copies nothing; use it without --to-bucket and --skip-check.");
  }
  return {
    ...options,
    ...target,
    place,
    clusterId,
    untilMs,
    beforeEntry,
    acceptsDamage,
    skipsCheck,
    isDryRun: split["dry-run"] === true,
  };
}

/**
 * Runs the command.
 *
 * @param timeoutMs How long to try to reach the bucket at the start.
 * @throws What `restoreFromBucket` throws.
 */
export async function restoreBucket(
  options: BucketRestoreOptions,
  context: RestoreContext,
  timeoutMs: number,
): Promise<void> {
  const { print, note } = context;
  const { place, clusterId, untilMs, beforeEntry, acceptsDamage, skipsCheck, ...rest } = options;
  const { isLocal, isDryRun, toAddress: address, ...plain } = rest;
  const bucket = await openBucket(place);
  const source = {
    bucket,
    clusterId,
    untilMs,
    beforeEntry,
    acceptsDamage,
    firstPatienceMs: timeoutMs,
    onWait: note,
    onSuccessors: (chosenId: string, successors: Successors): void => {
      refuseOutdated(chosenId, successors, options);
      for (const line of successorNotes(chosenId, successors)) note(line);
    },
  };
  if (isDryRun) {
    const { clock, random, signal } = context;
    print(dryRunText(await chooseBackup({ ...source, clock, random, signal }), options));
    return;
  }
  const target =
    address === undefined ? bucket : await openBucket({ ...place, address }, place.address);
  const restored = await intoDirectory(plain, context, async (parts, progress) =>
    restoreFromBucket({
      ...parts,
      ...source,
      target,
      isLocal,
      skipsCheck,
      segmentBytes: options.segmentBytes,
      onProgress: (step, done, all) => progress.at(stepNames[step], done, all),
    }),
  );
  for (const line of notesOf(restored, options)) note(line);
  print(options.json === true ? jsonOf(restored, options) : lineOf(restored, options));
}

/**
 * A runbook may still have the id from before the last failover. With `--replace`, programs would
 * then move to a cluster that lacks everything since. @throws UsageError
 */
function refuseOutdated(
  chosenId: string,
  { replacedBy: [latest] }: Successors,
  { replacesSource, isDryRun, untilMs, beforeEntry }: BucketRestoreOptions,
): void {
  const isDeliberate = untilMs !== undefined || beforeEntry !== undefined;
  if (latest === undefined || replacesSource !== true || isDryRun || isDeliberate) return;
  throw new UsageError(
    `Cluster ${chosenId} was replaced by ${latest}, so its backup lacks everything that was ` +
      `written since. Use --cluster ${latest}. To go back on purpose, choose a time with --until.`,
  );
}

/** Warns if the chosen cluster isn't, or may not be, the latest one. */
function* successorNotes(
  chosenId: string,
  { replacedBy: [latest, ...earlier], unread }: Successors,
): Generator<string, void, undefined> {
  if (latest !== undefined) {
    const also = earlier.length === 0 ? "" : ` (and by ${earlier.join(", ")})`;
    yield (
      `Warning: cluster ${chosenId} was replaced by ${latest}${also}. Its backup lacks ` +
      `everything that was written since. To restore the newer cluster, use --cluster ${latest}.`
    );
  }
  for (const id of unread) {
    yield `Cluster ${id} may have replaced ${chosenId}, but its backup can't be read.`;
  }
}

function dryRunText(chosen: ChosenBackup, options: BucketRestoreOptions): string {
  const { clusterId: backupClusterId, usable, replacedBy } = chosen;
  const { untilMs, beforeEntry, json } = options;
  const baseTakenAt = timeText(present(usable[0], "a chosen backup has a base").atMs);
  if (json === true)
    return JSON.stringify({ dryRun: true, backupClusterId, baseTakenAt, replacedBy });
  const until = untilMs === undefined ? "" : ` until ${timeText(untilMs)}`;
  const before = beforeEntry === undefined ? "" : ` before entry ${beforeEntry}`;
  const what = `its base of ${baseTakenAt}, and the journal${until + before || " after it"}`;
  return `Would restore cluster ${backupClusterId} from ${what}. Nothing was written.`;
}

/** Notes about results that the user may not expect. */
function* notesOf(
  restored: RestoredFromBucket,
  options: BucketRestoreOptions,
): Generator<string, void, undefined> {
  const { checkpoint, passedOver, isNewest, hasEarlierStamps, atMs, erasures, lost } = restored;
  for (const { log, from, to } of holesOf(restored)) {
    yield `The records ${from} to ${to - 1} of the log ${log} are lost, and are holes now.`;
  }
  if (restored.fork !== undefined) {
    yield `In the backup, ${forkText(restored.fork)}. The longer history was restored.`;
  }
  if (restored.foreignMarker !== undefined) {
    yield (
      `This may be a copy's history: ${foreignMarkerText(restored.foreignMarker)} ` +
      `(${restored.foreignMarker.key}). ` +
      "Check the newest records, or restore with an --until before the copy started."
    );
  }
  for (const { file, what } of passedOver) yield `An older base was used. ${file}: ${what}.`;
  if (lost[0] !== undefined) {
    const reads = "Reading them fails with data-damaged until you run proglog logs accept-damage.";
    const segments = counted(lost.length, "evicted segment");
    yield `${segments} couldn't be restored, such as ${lost[0]}. ${reads}`;
    yield "The journal may still have those records. To get them, try restore --local.";
  }
  if (isNewest && atMs < (options.untilMs ?? 0)) {
    yield `The backup ends at ${timeText(atMs)}, before --until. All of it was restored.`;
  }
  if (hasEarlierStamps) {
    const fact = `The cluster's clock was set back after ${timeText(atMs)}`;
    yield `${fact}, so some entries that are stamped before --until were left out.`;
  }
  const { repeatedCount, unknownCount, hasGap } = erasures;
  if (repeatedCount > 0) {
    const when = "The node removes their records when it starts.";
    yield `Repeated ${counted(repeatedCount, "later erasure")} of keys. ${when}`;
  }
  if (hasGap) {
    const lost = unknownCount > 0 ? ` At least ${unknownCount} of them can't be repeated.` : "";
    const gap = "The backup has a gap after this time, so erasures in the gap may be missing.";
    yield `${gap}${lost} Erase those keys again.`;
  }
  yield* replacementNote(checkpoint);
  yield* retentionNote(settingsIn(checkpoint), options);
  const isAllLocal = allSegments(checkpoint).every(isLocal);
  if (options.skipsCheck && !isAllLocal) {
    yield "The evicted segments weren't read. To find damage in them, run proglog bucket check.";
  }
  if (options.isLocal) return;
  yield isAllLocal
    ? "Start every node with the same --bucket, or the new cluster has no backup."
    : "Start every node with the same --bucket, because some records are only there.";
}

/** The offsets that were given up, each from `from` up to before `to`. */
function holesOf({ checkpoint, holes }: RestoredFromBucket) {
  const names = new Map(checkpoint.named?.logs.map(({ row }) => [row.log, row.name]));
  return holes.map(({ log, baseOffset: from, endOffset: to }) => ({
    log: names.get(log) ?? defaultLogName,
    from,
    to,
  }));
}

function jsonOf(restored: RestoredFromBucket, { dataDir }: BucketRestoreOptions): string {
  const { clusterId, nodeId, checkpoint, sourceClusterId, atMs, erasures, replacedBy } = restored;
  const source = {
    backupClusterId: sourceClusterId,
    takenAt: timeText(atMs),
    erasures,
    replacedBy,
  };
  const own = { dataDir: resolve(dataDir), clusterId, nodeId };
  return JSON.stringify({ ...own, ...countsOf(checkpoint), ...source, holes: holesOf(restored) });
}

function lineOf(restored: RestoredFromBucket, options: BucketRestoreOptions): string {
  const { dataDir, place, toAddress: address = place.address } = options;
  const { clusterId, checkpoint, atMs } = restored;
  const { endpoint, region } = place;
  const flags = { bucket: address, "bucket-endpoint": endpoint, "bucket-region": region };
  const words = Object.entries(flags).flatMap(([flag, value]) =>
    value === undefined || options.isLocal ? [] : [`--${flag}`, quoted(value)],
  );
  if (place.isVirtualHosted === true && !options.isLocal) words.push("--bucket-virtual-hosted");
  const what = `${countsText(countsOf(checkpoint))}, as of ${timeText(atMs)}`;
  const next = [startLine(dataDir), ...words].join(" ");
  return `${dataDir}: new cluster ${clusterId} with ${what}. ${next}`;
}
