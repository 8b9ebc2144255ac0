/** The leader doesn't count on a member whose disk was put back from an older snapshot. */
import { expect, test } from "vitest";

import { combineExplanations } from "../../../src/service/explain/gather.ts";
import { settled } from "../storage/simulated.ts";
import { ClusterWorld, memberOf } from "./cluster-world.ts";

function withOldDisk(): ClusterWorld {
  const world = new ClusterWorld();
  for (const id of ["b", "c"]) {
    world.matched.set(id, world.commitIndex);
    world.contacts.set(id, world.clock.now());
  }
  world.forgetful.add("b");
  return world;
}

test("explain says that only this voter may stop, and its lag is unknown", async () => {
  const { cluster, clock } = withOldDisk();
  const explaining = cluster.localExplanation();
  clock.advance(1000);
  const { findings, ifStopped } = await explaining;
  expect(findings.map(({ code }) => code)).toEqual(["member-forgot", "no-spare-voter"]);
  expect(ifStopped.map(({ writes }) => writes)).toEqual(["stop", "go-on", "stop"]);
  expect(cluster.localStatus().members.map(({ lag }) => lag)).toEqual([0, null, 0]);
});

test.each(["transfer", "promote"] as const)("%s is refused, with the way out", async (type) => {
  const changing = withOldDisk().cluster.change({ type, id: "b" });
  await expect(changing).rejects.toThrow("empty data directory");
});

test("the other members don't leave the cluster to it", async () => {
  const { cluster, clock, changes } = withOldDisk();
  const leaving = Promise.allSettled(
    ["c", "a"].map(async (id) => cluster.change({ type: "leave", id })),
  );
  await settled();
  clock.advance(1000);
  expect((await leaving).map(({ status }) => status)).toEqual(["rejected", "rejected"]);
  expect(changes).toEqual([]);
});

test("explain doesn't advise to wait until it has caught up", async () => {
  const { cluster, clock } = withOldDisk();
  const explaining = cluster.localExplanation();
  clock.advance(1000);
  const own = await explaining;
  const member = memberOf("b");
  const wait = { code: "catching-up", severity: "info", member, detail: "", action: "" } as const;
  const explanation = { ...own, node: member, findings: [wait] };
  expect(combineExplanations(own, [{ member, explanation }]).findings).toEqual(own.findings);
});

test("the progress of a silent member is unknown until it has answered this leader", () => {
  const { cluster, matched, contacts } = withOldDisk();
  const progress = () => cluster.localStatus().members.map((one) => [one.matchIndex, one.lag])[2];
  matched.set("c", 0);
  expect(progress()?.[0]).toBe(0);
  contacts.delete("c");
  expect(progress()).toEqual([null, null]);
  matched.set("c", 1);
  expect(progress()?.[0]).toBe(1);
});
