/** A gateway whose members advertise addresses in a network that it isn't in. */
import { expect, onTestFinished, test, vi } from "vitest";

import { ProglogError } from "../../../src/common/errors.ts";
import { GatewayMembers } from "../../../src/gateway/members.ts";
import { silentLogger } from "../../../src/observability/logger.ts";
import { ManualClock } from "../client/manual-clock.ts";
import { randomFrom } from "../storage/simulated.ts";
import { GatewayWorld } from "./gateway-world.ts";

/** @param elsewhere The members that advertise an address in the other network. */
async function begin(elsewhere: readonly number[], behindName = [0, 1, 2], hasRpcProxy = false) {
  const world = new GatewayWorld(3);
  for (const at of elsewhere) world.member(at).advertised = `172.20.0.${at + 1}:8400`;
  world.resolved = behindName.map((at) => world.member(at).rpcAddr);
  const kept = { addresses: new Set<string>() as ReadonlySet<string> };
  const channels = Object.assign(world, {
    resolve: async () => Promise.resolve(world.resolved.length > 1 ? world.resolved : []),
    keepOnly: (addresses?: ReadonlySet<string>) => void (kept.addresses = addresses ?? new Set()),
  });
  const clock = new ManualClock();
  const parts = { channels, clock, random: randomFrom(1), logger: silentLogger };
  const members = new GatewayMembers({ ...parts, hasRpcProxy, join: ["cluster:1"] });
  onTestFinished(() => members.close());
  members.start();
  await clock.advance(3000);
  return { world, channels, members, clock, kept };
}

test.each([[[0]], [[1, 2]], [[0, 1, 2]]])(
  "finds the members %j behind --join",
  async (elsewhere) => {
    const { world, members, clock, kept } = await begin(elsewhere);
    expect(members.answeringCount).toBe(3);
    for (const at of [0, 2]) {
      world.elect(world.member(at));
      await clock.advance(1000);
      expect(members.leader?.rpcAddr).toBe(world.member(at).rpcAddr);
    }
    // The searches go on, and must not connect anew each time.
    expect(kept.addresses).toContain(world.member(elsewhere[0] ?? 0).advertised);
    expect(members.freshest?.members.map(({ rpcAddr }) => rpcAddr)).toEqual(
      world.members.map(({ advertised, rpcAddr }) => advertised ?? rpcAddr),
    );
  },
);

test("takes the detour to a leader that another member has just named", async () => {
  const { world, members } = await begin([1]);
  const { id, name, advertised: rpcAddr = "", httpAddr } = world.member(1);
  const fields = { leader: { id, name, rpcAddr, httpAddr } };
  const asked = await members.onLeader(async (leader) => {
    if (leader.id !== id) throw new ProglogError("not-leader", "Another node leads.", { fields });
    return Promise.resolve(leader.rpcAddr);
  });
  expect(asked).toBe(world.member(1).rpcAddr);
});

test("uses the name itself while it leads to one member, and then the member's own address", async () => {
  const { world, members, clock } = await begin([0], [0]);
  expect(members.leader?.rpcAddr).toBe("cluster:1");
  world.resolved = world.members.map(({ rpcAddr }) => rpcAddr);
  await clock.advance(3000);
  expect(members.leader?.rpcAddr).toBe(world.member(0).rpcAddr);
});

test("ends a detour when another member answers there", async () => {
  const { world, members, clock } = await begin([0], [0]);
  world.resolved = [world.member(1).rpcAddr];
  await clock.advance(3000);
  expect(members.noLeader().message).toContain("can't reach the leader m1 at 172.20.0.1:8400");
});

test("keeps a detour while its member doesn't answer", async () => {
  const { world, members, clock } = await begin([1]);
  const { id, rpcAddr, advertised = "" } = world.member(1);
  world.kill(world.member(1));
  await clock.advance(3000);
  expect(members.fallbacks.to({ id, rpcAddr: advertised }).rpcAddr).toBe(rpcAddr);
});

test("doesn't repeat a search at once", async () => {
  const { channels, members } = await begin([1]);
  await members.fallbacks.search();
  const resolve = vi.spyOn(channels, "resolve");
  await members.fallbacks.search();
  expect(resolve).not.toHaveBeenCalled();
});

test("goes back to the advertised address once that answers", async () => {
  const { world, members, clock } = await begin([0]);
  world.members.push({ ...world.member(0), rpcAddr: "172.20.0.1:8400" });
  await clock.advance(3000);
  expect(members.leader?.rpcAddr).toBe("172.20.0.1:8400");
});

test("keeps a detour that works if the advertised address may be its own gRPC port", async () => {
  const { world, members, clock } = await begin([0], [0, 1, 2], true);
  world.members.push({ ...world.member(0), rpcAddr: "172.20.0.1:8400" });
  await clock.advance(3000);
  expect(members.upstreams[0]?.rpcAddr).toBe(world.member(0).rpcAddr);
  world.resolved = [1, 2].map((at) => world.member(at).rpcAddr);
  await clock.advance(3000);
  expect(members.upstreams[0]?.rpcAddr).toBe("172.20.0.1:8400");
});

test("doesn't look for members that it has reached before, and names them as missing", async () => {
  const { world, members, clock } = await begin([]);
  for (const at of [0, 1]) world.kill(world.member(at));
  world.member(2).leaderId = null;
  await clock.advance(3000);
  expect(members.fallbacks.addresses).toEqual([]);
  expect(members.noLeader().message).toContain(
    "Missing: m1 at 10.0.0.1:8400, m2 at 10.0.0.2:8400.",
  );
});
