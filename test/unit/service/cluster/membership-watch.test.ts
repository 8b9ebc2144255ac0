/**
 * Regular checks of the members: what a node can know of them, and that a check which fails doesn't
 * end the checks.
 */
import { expect, test } from "vitest";

import type { ClusterService } from "../../../../src/service/api.ts";
import { MembershipHistory } from "../../../../src/service/cluster/membership-history.ts";
import type { MembershipView } from "../../../../src/service/cluster/membership-history.ts";
import {
  MembershipWatch,
  nodeView,
  remoteView,
} from "../../../../src/service/cluster/membership-watch.ts";
import { manualClock, settled } from "../../storage/simulated.ts";
import { ClusterWorld, memberOf } from "../cluster-world.ts";

const lookMs = 1000;

/** Whether each member is alive, as a check has found. */
function aliveIn(view: MembershipView | undefined): unknown {
  return view?.members?.map(({ id, alive }) => [id, alive]);
}

test("a check that fails is followed by the next one, until the checks are stopped", async () => {
  const clock = manualClock();
  const history = new MembershipHistory(0);
  let lookCount = 0;
  const member = { id: "a", name: "a", voter: true, alive: true };
  const view = { term: 1, leaderId: "a", members: [member] };
  const look = async (): Promise<MembershipView> => {
    lookCount += 1;
    return lookCount === 1 ? Promise.reject(new Error("no answer")) : Promise.resolve(view);
  };
  const watch = new MembershipWatch({ look, history, clock, lookMs });
  watch.start();
  clock.advance(lookMs);
  await settled();
  expect(history.count).toBe(0);
  clock.advance(lookMs);
  await settled();
  expect(history.count).toBe(1);
  // The last check is still under way.
  clock.advance(lookMs);
  watch.stop();
  await settled();
  expect([lookCount, clock.pendingCount]).toEqual([3, 0]);
  const idle = new MembershipWatch({ look, history, clock, lookMs });
  idle.start();
  idle.stop();
  expect(clock.pendingCount).toBe(0);
});

test("a node learns from the leader which members are alive. Without a leader, it knows only which voters are", async () => {
  const world = new ClusterWorld();
  world.learners = [memberOf("d")];
  world.run(memberOf("b"));
  const look = async (): Promise<unknown> => aliveIn(await nodeView(world.replica, world.cluster));
  const [self, other, silent] = [
    ["a", true],
    ["b", true],
    ["c", false],
  ];
  expect(await look()).toEqual([self, other, silent, ["d", false]]);
  world.leaderId = null;
  expect(await look()).toEqual([self, other, silent, ["d", undefined]]);
  // The leader doesn't answer.
  world.leaderId = "c";
  world.askStatus = async () => Promise.reject(new Error("no answer"));
  const unknown = ["b", "c", "d"].map((id) => [id, undefined]);
  expect(await look()).toEqual([self, ...unknown]);
  // The latest configuration may be undone.
  world.configurationIndex = 11;
  expect(await look()).toBeUndefined();
});

test("a gateway knows who is alive only from the leader", async () => {
  const member = { id: "b", name: "b", voter: true, alive: false };
  const status = { term: 1, leader: null, members: [member], source: "leader" };
  const look = async (fields: object): Promise<unknown> => {
    const cluster = { status: async () => Promise.resolve({ ...status, ...fields }) };
    return aliveIn(await remoteView(cluster as unknown as ClusterService));
  };
  expect(await look({})).toEqual([["b", false]]);
  expect(await look({ source: "local" })).toEqual([["b", undefined]]);
  expect(await look({ members: [] })).toBeUndefined();
});
