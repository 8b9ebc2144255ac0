/** Which answers from an address of `--join` stop a node that is its cluster's only member. */
import { expect, onTestFinished, test } from "vitest";

import { JoinCheck } from "../../../src/membership/join-check.ts";
import { silentLogger } from "../../../src/observability/logger.ts";
import { manualClock } from "../storage/simulated.ts";

const memberOf = (name: string) => ({
  id: name,
  name,
  rpcAddr: `${name}:8400`,
  httpAddr: `${name}:5000`,
});

async function startNextTo(clusterId: string | null): Promise<void> {
  const check = new JoinCheck({
    clock: manualClock(),
    logger: silentLogger,
    self: memberOf("n1"),
    join: ["n2:8400"],
    resolve: async (address) => [address],
    identify: async () => ({ clusterId, member: memberOf("n2") }),
    clusterId: () => "own",
    mustStop: () => true,
    onFailed: () => undefined,
  });
  onTestFinished(() => check.stop());
  await check.start();
}

test("a node without a cluster doesn't stop the lone node that it's about to join", async () => {
  await expect(startNextTo(null)).resolves.toBeUndefined();
  await expect(startNextTo("other")).rejects.toThrow("belongs to another cluster (other)");
});
