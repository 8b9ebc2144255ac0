/** One node with evicted records, and a count of what it reads from the bucket. */
import type { LogSettings } from "../../../../src/common/api/log-description.ts";
import { present } from "../../../../src/common/assert.ts";
import { isEvicted } from "../../../../src/storage/commit-log/segment.ts";
import type { BucketClusterOptions } from "../../../support/bucket-cluster.ts";
import { diskOf } from "../cleaning/world.ts";
import { startWithBucket } from "./world.ts";

export type ColdWorld = Awaited<ReturnType<typeof startCold>>;

export async function startCold(settings: LogSettings = {}, options: BucketClusterOptions = {}) {
  const world = await startWithBucket({ localBytes: 4096, ...settings }, { nodes: 1, ...options });
  const { cluster, store } = world;
  const node = present(cluster.nodes[0], "there is a node");
  const evicted = () => world.segments().filter(isEvicted);
  return {
    ...world,
    evicted,
    /** The reads of segments since `restart`, with the part of the object that each starts in. */
    gets() {
      return store.requests.flatMap(({ operation, keys: [key = ""], range }) => {
        const ref = evicted().find(({ stored }) => key.endsWith(stored.name));
        // A node reads one byte to see whether it can read the bucket.
        if (operation !== "get" || ref === undefined || range?.bytes === 1) return [];
        const { storeBytes, indexBytes } = ref.stored;
        const { position = 0 } = range ?? {};
        if (position < storeBytes) return "values";
        return position < storeBytes + indexBytes ? "index" : "keys";
      });
    },
    /** Waits for evictions, and restarts the node without these directories. */
    async restart(...lost: string[]): Promise<void> {
      await cluster.advance(5000);
      const disk = diskOf(node);
      for (const directory of lost) await world.run(disk.removeTree(directory));
      await world.run(disk.syncDirectory(""));
      await node.stop();
      store.requests.length = 0;
      await node.restart();
      await cluster.settle();
    },
    /** Lets reads of segments hang, until the returned function is called. */
    hang(): () => void {
      store.onRequest = ({ operation, keys: [key = ""] }) =>
        operation === "get" && key.includes("/segments/") ? "hang" : undefined;
      return () => (store.onRequest = undefined);
    },
    /** The result of some work, and how much simulated time it has taken. */
    async timed<T>(work: Promise<T>): Promise<{ result: T; ms: number }> {
      const startMs = cluster.nowMs;
      return world.run(work.then((result) => ({ result, ms: cluster.nowMs - startMs })));
    },
  };
}
