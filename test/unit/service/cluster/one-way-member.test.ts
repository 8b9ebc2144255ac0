import { expect, onTestFinished, test } from "vitest";

import { TestCluster } from "../../../../src/testing/index.ts";

test("a voter that can send but not receive isn't alive", async () => {
  const cluster = await TestCluster.start({ nodes: 3, seed: 1 });
  onTestFinished(async () => cluster.close());
  const leader = cluster.leader() ?? expect.unreachable();
  const [deaf = expect.unreachable(), other = expect.unreachable()] = cluster.followers();
  for (const node of [leader, other]) cluster.cut(node, deaf);
  await cluster.advance(5000);
  for (const _ of [1, 2, 3, 4, 5]) {
    await cluster.advance(700);
    const { members } = (leader.life ?? expect.unreachable()).core.cluster.localStatus();
    const dead = members.filter(({ alive }) => !alive);
    expect(dead.map(({ name }) => name)).toEqual([deaf.name]);
  }
});
