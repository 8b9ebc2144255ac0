/** How many questions the leader gets when many callers ask another server for the status. */
import { expect, test, vi } from "vitest";

import { LeaderStatus } from "../../../../src/service/cluster/leader-status.ts";
import { statusOf } from "../../client/grpc/fake-cluster.ts";
import { manualClock } from "../../storage/simulated.ts";
import { answering } from "../calls.ts";

const view = { rpcAddr: "a:1", term: 1, configurationIndex: 1 };

test.each([
  ["commits stall", { stalledAt: 7 }, { stalledAt: 7 }, 900, 1],
  ["the answer is old", { stalledAt: 7 }, { stalledAt: 7 }, 1000, 2],
  ["an entry was committed", { stalledAt: 7 }, { stalledAt: 8 }, 0, 2],
  ["the members have changed", { stalledAt: 7 }, { stalledAt: 7, configurationIndex: 8 }, 0, 2],
  ["the term has changed", { stalledAt: 7 }, { stalledAt: 7, term: 2 }, 0, 2],
  ["nothing waits", {}, {}, 0, 2],
])(
  "200 callers share a question, but a later one only during a stall (%s)",
  async (_, first, later, ms, count) => {
    const clock = manualClock();
    const status = vi.fn(async () => statusOf([]));
    const shared = new LeaderStatus({ call: answering({ status }) }, clock);
    await Promise.all(Array.from({ length: 200 }, async () => shared.ask({ ...view, ...first })));
    clock.advance(ms);
    await shared.ask({ ...view, ...later });
    expect(status).toHaveBeenCalledTimes(count);
  },
);
