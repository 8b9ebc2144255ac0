/**
 * Finds the clusters in a bucket that have replaced a given one, through `recover` or
 * `restore --replace`.
 *
 * Each failover makes a cluster with a new id, and the former one's objects stay. An operator who
 * has noted the id before the first failover would otherwise restore an old state without knowing.
 *
 * Invariant: the objects of another cluster never make a restore fail.
 */
import { BucketError } from "../../storage/bucket/bucket.ts";
import { DamageError } from "../../storage/damage.ts";
import { newestBaseOf } from "./backup-catalog.ts";
import type { BucketCalls } from "./bucket-calls.ts";
import { prefetch } from "./prefetch.ts";

/** An estimate of the memory for reading the start of a base. It limits the concurrent reads. */
const baseBytes = 32 * 1024 * 1024;

export interface Successors {
  /** The ids of the clusters that have replaced it, directly or not. The latest comes first. */
  readonly replacedBy: readonly string[];
  /** The clusters whose backups couldn't be read, and that may have replaced it too. */
  readonly unread: readonly string[];
}

/** Searches the `others`. One without a base is left out, because it can't be restored. */
export async function successorsOf(
  calls: BucketCalls,
  clusterId: string,
  others: readonly string[],
): Promise<Successors> {
  const found: { id: string; steps: number; atMs: number }[] = [];
  const unread: string[] = [];
  const read = async ({ id }: { readonly id: string }) => ({
    id,
    base: await newestBaseOf(calls, id).catch(asUnread),
  });
  const items = others.map((id) => ({ id, bytes: baseBytes }));
  for await (const { id, base } of prefetch(items, read)) {
    if (base === "unread") unread.push(id);
    if (base === "unread" || base === undefined) continue;
    // Before format 6, only a recovery noted what it replaced.
    const { restored, formerClusterId } = base.checkpoint;
    const steps = (restored?.recoveredFrom ?? [formerClusterId]).indexOf(clusterId);
    if (steps >= 0) found.push({ id, steps, atMs: base.atMs });
  }
  // The clocks of two regions may differ, so the time only decides between equal descendants.
  found.sort((one, other) => other.steps - one.steps || other.atMs - one.atMs);
  return { replacedBy: found.map(({ id }) => id), unread };
}

/** The other cluster may also be of a newer release. */
function asUnread(error: unknown): "unread" {
  if (error instanceof BucketError || error instanceof DamageError) return "unread";
  throw error;
}
