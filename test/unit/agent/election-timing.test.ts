/** How long a leader may be silent before it is replaced, for different options of the nodes. */
import { expect, test } from "vitest";

import { TestCluster } from "../../../src/testing/index.ts";

const timings: readonly (readonly [
  string,
  { heartbeatMs?: number; electionTimeoutMs?: number },
])[] = [
  ["the defaults", {}],
  ["rare heartbeats", { heartbeatMs: 500, electionTimeoutMs: 5000 }],
];

test.each(timings)(
  "a leader is replaced after the election timeout, not before: %s",
  async (...of) => {
    const [, options] = of;
    const { heartbeatMs = 60, electionTimeoutMs = 600 } = options;
    await using cluster = await TestCluster.start({ seed: 3, options });
    const leader = cluster.leader();
    const { term } = leader?.status() ?? {};
    for (let time = 0; time < 2; time += 1) {
      leader?.pause();
      await cluster.advance(electionTimeoutMs - heartbeatMs - 50);
      leader?.resume();
      await cluster.advance(electionTimeoutMs);
    }
    expect(cluster.leader()).toBe(leader);
    expect(leader?.status().term).toBe(term);
    leader?.crash();
    await cluster.until(() => cluster.leader() !== undefined, { timeoutMs: 4 * electionTimeoutMs });
  },
);
