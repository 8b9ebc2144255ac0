/** A log in a simulated cluster that has a bucket. */
import type { LogSettings } from "../../../../src/common/api/log-description.ts";
import { decodeEntries } from "../../../../src/replica/entry-frame.ts";
import { contentsOf } from "../../../../src/storage/bucket/objects.ts";
import { startBucketCluster } from "../../../support/bucket-cluster.ts";
import type { BucketCluster, BucketClusterOptions } from "../../../support/bucket-cluster.ts";
import { start } from "../cleaning/world.ts";

export const dayMs = 86_400_000;

export async function startWithBucket(settings: LogSettings, options: BucketClusterOptions = {}) {
  const made: BucketCluster[] = [];
  const world = await start(settings, {}, async () => {
    made.push(
      await startBucketCluster({ ...options, options: { tailCacheBytes: 0, ...options.options } }),
    );
    return (made[0] as BucketCluster).cluster;
  });
  const { store, events, nodes, time } = made[0] as BucketCluster;
  const { clusterId } = world.core().replica.state;
  const names = (folder = ""): string[] =>
    store.keys(`${clusterId}/${folder}`).map((key) => key.slice(clusterId.length + 1));
  const expected: string[] = [];
  return {
    ...world,
    store,
    nodes,
    time,
    names,
    /** What `read` should return after `fill`. */
    expected,
    keyOf: (name: string): string => `${clusterId}/${name}`,
    logged: (event: string) => events.filter((one) => one.event === event),
    state: () => world.core().replica.state.bucket.state,
    facts: () => world.core().bucket.facts(),
    segments: () => world.core().replica.logs.stateOf(world.id).segments,
    /** Appends records of which three fill a segment. */
    async fill(count: number, key = "k"): Promise<void> {
      for (let left = count; left > 0; left -= 1) {
        const text = `${key}=${key}-value-${expected.length}`.padEnd(1200, ".");
        const { offset } = await world.add(text);
        expected.push(`${offset}:${text}`);
      }
    },
    /** The indexes of the entries in the journal, each once. */
    journal(): number[] {
      const entries = names("journal/").flatMap((name) => {
        const object = store.bytesOf(`${clusterId}/${name}`) as Buffer;
        return decodeEntries(contentsOf(name, object)) ?? [];
      });
      return [...new Set(entries.map(({ index }) => index))].sort((one, other) => one - other);
    },
    objectsWith: (text: string): string[] =>
      store.keys().filter((key) => store.bytesOf(key)?.includes(text)),
    async storesOf(node = world.cluster.leader()): Promise<string[]> {
      const files = node === undefined ? [] : await world.filesOf(node, "logs");
      return files.filter((path) => path.endsWith(".log"));
    },
  };
}

export function range(from: number, to: number): number[] {
  return Array.from({ length: to - from + 1 }, (_, at) => from + at);
}
