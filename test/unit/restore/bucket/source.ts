/** A simulated cluster with a bucket, and the means to restore it and to start the result. */
import { onTestFinished } from "vitest";

import { BucketCalls } from "../../../../src/restore/bucket/bucket-calls.ts";
import { restoreFromBucket } from "../../../../src/restore/bucket/restore-from-bucket.ts";
import type { BucketRestoreParts } from "../../../../src/restore/bucket/restore-from-bucket.ts";
import { present } from "../../../../src/common/assert.ts";
import type { Clock } from "../../../../src/common/clock.ts";
import type { LogSettings } from "../../../../src/common/api/log-description.ts";
import type { Disk } from "../../../../src/storage/disk/disk.ts";
import { SeededRandom } from "../../../../src/testing/seeded-random.ts";
import { SimulatedCheckpoints } from "../../../../src/testing/simulated/checkpoints.ts";
import type { SimulatedStore } from "../../../../src/testing/bucket/simulated-bucket.ts";
import type { TestCluster } from "../../../../src/testing/test-cluster.ts";
import { startBucketCluster } from "../../../support/bucket-cluster.ts";
import type { BucketClusterOptions } from "../../../support/bucket-cluster.ts";
import { quickDisk } from "../../storage/simulated.ts";

const shortRaftLog = { raftLogFileBytes: 16_384, checkpointBytes: 8192, raftLogKeepBytes: 0 };
const firstSeed = 100;
/** Each restore of a test needs another seed, or it would get the same cluster id. */
let seed = firstSeed;

export type Source = Awaited<ReturnType<typeof startSource>>;

/** Starts a cluster of one node with the log `orders`, and waits for its first base. */
export async function startSource(settings: LogSettings = {}, given: BucketClusterOptions = {}) {
  // Files share a process, so a test would otherwise depend on which ones ran before it.
  onTestFinished(() => void (seed = firstSeed));
  const options = { ...shortRaftLog, ...given.options };
  const bucketLimits = { heldBytesMax: 50_000, partBytes: 1000, ...given.bucketLimits };
  const made = await startBucketCluster({ nodes: 1, ...given, options, bucketLimits });
  const { cluster, store, time, bucket } = made;
  const core = () => present(cluster.leader()?.life, "there is a leader").core;
  const bases = () => core().replica.state.bucket.state?.bases ?? [];
  await cluster.until(() => bases().length > 0);
  const { clusterId } = core().replica.state;
  const client = cluster.client();
  await client.createLog("orders", settings);
  const texts: string[] = [];
  /** Waits until the bucket has everything. @returns A time before anything else happens. */
  const mark = async (): Promise<number> => {
    await cluster.advance(1500);
    const atMs = core().replica.nowMs();
    await cluster.advance(10);
    return atMs;
  };
  /** Appends records of which three fill a segment. */
  const fill = async (count: number, key = "k"): Promise<number> => {
    for (let left = count; left > 0; left -= 1) {
      texts.push(`${key} ${texts.length}`);
      await client.log("orders").produce(`${texts.at(-1)}`.padEnd(1200), { key });
    }
    return mark();
  };
  const partsFor = (disk: Disk) => ({
    ...{ bucket, disk, clusterId, clock: time.clock, random: new SeededRandom((seed += 1)) },
    ...{ nodeName: "n1", raftLogFileBytes: 65_536 },
    openCheckpoints: async () => new SimulatedCheckpoints(disk),
  });
  return {
    ...made,
    ...{ client, clusterId, core, bases, texts, mark, fill, partsFor },
    calls: new BucketCalls({ bucket, clock: time.clock, random: new SeededRandom(1) }),
    keys: (start = ""): string[] => store.keys(`${clusterId}/${start}`),
    async nextBase(): Promise<void> {
      const { length } = bases();
      await cluster.until(() => bases().length > length, { timeoutMs: 600_000 });
      await mark();
    },
    /** Runs something while the bucket is down long enough for a gap in the journal. */
    async inGap(run?: () => Promise<unknown>): Promise<number> {
      store.faults.set("n1", "down");
      await run?.();
      const atMs = await fill(200);
      store.faults.clear();
      await this.nextBase();
      return atMs;
    },
    async restore({ disk = quickDisk(), ...more }: Partial<BucketRestoreParts> = {}) {
      return time.wait(restoreFromBucket({ ...partsFor(disk), ...more }));
    },
    /** Restores the cluster, and starts a node with the result. */
    async revive(more: Partial<BucketRestoreParts> = {}) {
      const quick = store.view({ caller: "restore" });
      return startWith(store, async (disk) =>
        restoreFromBucket({ ...partsFor(disk), bucket: quick, ...more }),
      );
    },
  };
}

/** Starts a cluster of one node whose directory `write` fills. */
export async function startWith<Result>(
  store: SimulatedStore | undefined,
  write: (disk: Disk, clock: Clock) => Promise<Result>,
) {
  let isWritten = false;
  const optionsOf = () => (isWritten && store ? {} : { bucket: undefined });
  const made = await startBucketCluster({ nodes: 1, seed: 7, optionsOf, ...(store && { store }) });
  const { cluster, time, nodes } = made;
  await cluster.node("n1").stop();
  const { disk } = present(nodes.get("n1"), "the cluster has a node");
  const emptied = async (): Promise<Result> => {
    for (const name of await disk.list("")) await disk.removeTree(name);
    return write(disk, time.clock);
  };
  const restored = await time.wait(emptied());
  isWritten = true;
  await cluster.node("n1").restart();
  return { ...made, restored, client: cluster.client(), texts: async () => textsIn(cluster) };
}

async function textsIn(cluster: TestCluster): Promise<string[]> {
  const texts: string[] = [];
  for await (const record of cluster.client().log("orders").consume()) {
    if (record.value.length > 0) texts.push(record.text().trim());
  }
  return texts;
}
