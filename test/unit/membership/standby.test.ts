/** A member that was demoted on purpose is read from last, and reports when it's cut off. */
import { expect, onTestFinished, test, vi } from "vitest";

import { nextToRemove } from "../../../src/membership/voters.ts";
import { TestCluster } from "../../../src/testing/index.ts";
import type { TestNode } from "../../../src/testing/index.ts";
import { MembershipWorld, memberOf } from "./membership-world.ts";

const coreOf = (node: TestNode) => node.life?.core ?? expect.unreachable();

/** One voter and one learner. `reads` has the reads that the learner gets. */
async function start() {
  const cluster = await TestCluster.start({ nodes: 2, seed: 1 });
  onTestFinished(async () => cluster.close());
  const [near, far] = [cluster.node("n1"), cluster.node("n2")];
  const admin = cluster.client({ servers: [near.rpcAddr] });
  await admin.produce("first", { w: "all" });
  const demote = async () => admin.cluster.demoteMember(far.life?.self.id ?? "");
  const reads = vi.spyOn(coreOf(far).logs, "records");
  return { cluster, near, far, admin, demote, reads };
}

test.each([
  { isStandby: false, isNamed: false, isUsed: true },
  { isStandby: true, isNamed: false, isUsed: false },
  { isStandby: true, isNamed: true, isUsed: true },
])(
  "reads use a learner unless it's an unnamed standby: %o",
  async ({ isStandby, isNamed, isUsed }) => {
    const { cluster, near, far, demote, reads } = await start();
    if (isStandby) await demote();
    const client = cluster.client({ servers: [near.rpcAddr, ...(isNamed ? [far.rpcAddr] : [])] });
    for (let count = 0; count < 20; count += 1) await client.read(0);
    expect(reads.mock.calls.length > 0).toBe(isUsed);
    near.crash();
    expect((await client.read(0)).text()).toBe("first");
  },
);

test.each(["a demotion", "an outage"])("a consumer leaves the standby after %s", async (event) => {
  const { cluster, near, far, admin, demote } = await start();
  if (event === "an outage") await demote();
  const client = cluster.client({ servers: [near.rpcAddr] });
  const offsets: number[] = [];
  void (async () => {
    for await (const { offset } of client.consume({ follow: true })) offsets.push(offset);
  })().catch(() => undefined);
  const append = async (count: number) => {
    for (let left = count; left > 0; left -= 1) {
      await admin.produce("x");
      await cluster.advance(1000);
    }
  };
  await append(1);
  if (event === "an outage") cluster.cut(near, client);
  else await demote();
  await append(15);
  expect(offsets).toHaveLength(17);
  cluster.heal();
  await append(30);
  far.pause();
  await append(1);
  expect(offsets).toEqual([...Array(48).keys()]);
});

test("a standby's lag grows while it's cut off, and explain says what waits for it", async () => {
  const { cluster, near, far, admin, demote } = await start();
  await demote();
  await admin.createLog("users", { keys: true });
  await admin.log("users").produce("x", { key: "ada" });
  cluster.partition([near, admin], [far]);
  await admin.log("users").erase("ada");
  await cluster.advance(20_000);
  expect(coreOf(far).catchUp.lagMs).toBeGreaterThan(17_000);
  expect(coreOf(near).catchUp.lagMs).toBe(0);
  const { findings } = await admin.cluster.explain();
  expect(findings.find(({ code }) => code === "member-silent")?.detail).toMatch(
    /n2, a standby .* unfinished erasures in .*users/,
  );
  cluster.heal();
  await cluster.until(() => coreOf(far).catchUp.lagMs === 0);
});

const configuration = {
  voters: [memberOf("leader"), memberOf("follower")],
  learners: [{ ...memberOf("far"), isStandby: true as const }, memberOf("learner")],
};

test("a dead standby stays a member, and doesn't keep other dead learners", () => {
  const view = { configuration, caughtUp: [] };
  expect(nextToRemove({ ...view, dead: new Set(["far"]) })).toBeUndefined();
  expect(nextToRemove({ ...view, dead: new Set(["far", "learner"]) })).toBe("learner");
});

test.each([
  ["leader:1", ["follower", "learner", "leader", "far"]],
  ["far:1", ["follower", "far", "learner", "leader"]],
])("a node with --join %s asks for a snapshot in the order %j", (address, ids) => {
  const world = new MembershipWorld();
  world.join = [address];
  const membership = world.open();
  const members = [...configuration.voters, ...configuration.learners];
  vi.spyOn(membership, "members", "get").mockReturnValue(members);
  expect(membership.snapshotSources("leader").map(({ id }) => id)).toEqual(ids);
});
