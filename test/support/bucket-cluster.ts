/**
 * A TestCluster whose nodes have a simulated bucket, and limits that a short test reaches.
 */
import { onTestFinished } from "vitest";

import type { NodeLimits } from "../../src/agent/node-core.ts";
import type { NodeOptions } from "../../src/agent/options/options.ts";
import { assert } from "../../src/common/assert.ts";
import type { Logger } from "../../src/observability/logger.ts";
import type { BucketLimits } from "../../src/service/bucket/limits.ts";
import { insidesOf } from "../../src/testing/insides.ts";
import { SeededRandom } from "../../src/testing/seeded-random.ts";
import { SimulatedStore } from "../../src/testing/bucket/simulated-bucket.ts";
import type { SimulatedBucket } from "../../src/testing/bucket/simulated-bucket.ts";
import type { AdjustParts, SimulatedNode } from "../../src/testing/simulated/node.ts";
import { TestCluster } from "../../src/testing/test-cluster.ts";
import type { VirtualTime } from "../../src/testing/virtual-time.ts";

export interface BucketClusterOptions {
  readonly nodes?: number;
  readonly seed?: number;
  /** The default is a new, empty store. */
  readonly store?: SimulatedStore;
  /** Any options of the nodes. Segments have 4 KiB, and `backupIntervalMs` is 100. */
  readonly options?: Partial<NodeOptions>;
  /** Is asked at each start of a node. `{ bucket: undefined }` starts it without a bucket. */
  readonly optionsOf?: (name: string) => Partial<NodeOptions>;
  readonly bucketLimits?: Partial<BucketLimits>;
  readonly limits?: NodeLimits;
}

export interface LoggedEvent {
  readonly node: string;
  readonly event: string;
  readonly fields: object;
}

export interface BucketCluster {
  readonly cluster: TestCluster;
  readonly store: SimulatedStore;
  /** `time.wait(promise)` lets time pass for work that no client does. */
  readonly time: VirtualTime;
  /** The view of a caller that isn't a node. */
  readonly bucket: SimulatedBucket;
  /** The nodes by name, with their disks. */
  readonly nodes: ReadonlyMap<string, SimulatedNode>;
  /** What the nodes have logged, at all levels. */
  readonly events: readonly LoggedEvent[];
}

const smallLimits = { lookMs: 100, requestMs: 2000, retryMsMax: 1000, retiredMs: 5000 };

function recording(logger: Logger, node: string, events: LoggedEvent[]): Logger {
  const at = (level: "debug" | "info" | "warn" | "error") => (fields: object, event: string) => {
    events.push({ node, event, fields });
    logger[level](fields, event);
  };
  return { ...logger, debug: at("debug"), info: at("info"), warn: at("warn"), error: at("error") };
}

/** The cluster is closed at the end of the test. */
export async function startBucketCluster(given: BucketClusterOptions = {}): Promise<BucketCluster> {
  const { seed = 1, store = new SimulatedStore({ random: new SeededRandom(seed, "bucket") }) } =
    given;
  const nodes = new Map<string, SimulatedNode>();
  const events: LoggedEvent[] = [];
  const shared = { segmentBytes: 4096, backupIntervalMs: 100, ...given.options };
  const times: VirtualTime[] = [];
  const start = { nodes: given.nodes ?? 3, seed };
  insidesOf.set(start, (time): AdjustParts => {
    times.push(time);
    return (parts, node) => {
      const caller = node.name;
      nodes.set(caller, node);
      const own = { bucket: "s3://simulated/proglog", ...shared, ...given.optionsOf?.(caller) };
      const address: string | undefined = own.bucket;
      const clocks = { caller: parts.clock, store: time.clock };
      const bucket = { ...smallLimits, ...given.bucketLimits };
      return {
        ...parts,
        options: { ...parts.options, ...own },
        bucket: address === undefined ? undefined : store.view({ caller, clocks, address }),
        limits: { ...parts.limits, bucket, ...given.limits },
        logger: recording(parts.logger, caller, events),
      };
    };
  });
  const cluster = await TestCluster.start(start);
  onTestFinished(async () => cluster.close());
  const [time] = times;
  assert(time !== undefined, "a cluster has a node");
  const bucket = store.view({ caller: "test", clocks: { caller: time.clock, store: time.clock } });
  return { cluster, store, time, bucket, nodes, events };
}
