/** The membership events that every node reports: what causes one, and what doesn't. */
import { afterEach, describe, expect, test } from "vitest";

import { logEvents } from "../../../../src/agent/membership-log.ts";
import type { MembershipEvent } from "../../../../src/service/api.ts";
import { MembershipHistory } from "../../../../src/service/cluster/membership-history.ts";
import type {
  MembershipView,
  SeenMember,
} from "../../../../src/service/cluster/membership-history.ts";
import { TestCluster } from "../../../../src/testing/index.ts";
import type { TestClusterOptions, TestNode } from "../../../../src/testing/index.ts";

let open: TestCluster | undefined;

afterEach(async () => {
  await open?.close();
  open = undefined;
});

async function started(options: TestClusterOptions = {}): Promise<TestCluster> {
  open = await TestCluster.start(options);
  return open;
}

function eventsOf(node: TestNode): string[] {
  const { events } = node.life?.core.cluster.events({ limit: 1000 }) ?? { events: [] };
  return events.map(({ type, member }) => `${type} ${member?.name ?? "nobody"}`);
}

function nextOf(node: TestNode): number {
  return node.life?.core.cluster.events({ limit: 1000 }).nextSequence ?? 0;
}

function eventsSince(node: TestNode, from: number): string[] {
  return eventsOf(node).slice(from);
}

describe("a cluster of three", () => {
  test("every node reports a failure, a return and a change of leader", async () => {
    const cluster = await started();
    await cluster.advance(3000);
    const [lost, witness] = cluster.followers();
    const leader = cluster.leader();
    if (lost === undefined || witness === undefined || leader === undefined) throw new Error();
    const from = new Map([leader, witness].map((node) => [node, nextOf(node)]));
    lost.crash();
    await cluster.advance(6000);
    lost.launch();
    await cluster.advance(4000);
    for (const [node, first] of from) {
      expect(eventsSince(node, first)).toEqual([
        `member-failed ${lost.name}`,
        `member-recovered ${lost.name}`,
      ]);
    }
    const next = nextOf(witness);
    leader.crash();
    await cluster.advance(8000);
    const successor = cluster.leader();
    const told = eventsSince(witness, next).sort();
    expect(told).toEqual([
      `leader-changed ${successor?.name ?? ""}`,
      `member-failed ${leader.name}`,
    ]);
  });

  test("reports the removal of a member and the loss of the quorum", async () => {
    const cluster = await started();
    await cluster.advance(3000);
    const leader = cluster.leader() ?? cluster.node("n1");
    const [removed, other] = cluster.followers();
    if (removed === undefined || other === undefined) throw new Error();
    const from = nextOf(other);
    const removing = leader.life?.core.cluster.change({
      type: "remove",
      id: removed.life?.self.id ?? "",
    });
    await cluster.advance(3000);
    await removing;
    expect(eventsSince(other, from)).toEqual([`member-left ${removed.name}`]);
    leader.crash();
    await cluster.advance(8000);
    const [, ...rest] = eventsSince(other, from);
    expect(rest.sort()).toEqual(["leader-changed nobody", `member-failed ${leader.name}`]);
  });

  test("all nodes show the same roles and states, and since when each member has had them", async () => {
    const cluster = await started();
    await cluster.advance(5000);
    const seen = cluster.nodes.map(async (node) => node.life?.core.cluster.status());
    await cluster.advance(1000);
    const all = await Promise.all(seen);
    const [first] = all;
    for (const status of all) {
      expect(status?.members.map(({ aliveSince }) => aliveSince)).toEqual(
        first?.members.map(({ aliveSince }) => aliveSince),
      );
      for (const { roleSince, aliveSince } of status?.members ?? []) {
        expect(roleSince).toMatch(/^\d{4}-.*Z$/);
        expect(aliveSince).toMatch(/^\d{4}-.*Z$/);
      }
    }
  });

  test("reports the same events in every run of a seed", async () => {
    const stories: string[] = [];
    for (let run = 0; run < 2; run += 1) {
      const story = await TestCluster.run({ seed: 7 }, async (cluster) => {
        await cluster.advance(2000);
        cluster.leader()?.crash({ loseUnsynced: true });
        await cluster.advance(7000);
        return JSON.stringify([cluster.fingerprint, ...cluster.nodes.map(eventsOf)]);
      });
      stories.push(story);
    }
    expect(stories[0]).toContain("leader-changed");
    expect(stories[0]).toBe(stories[1]);
  });
});

describe("a history", () => {
  const seen = (id: string, more: Partial<SeenMember> = {}): SeenMember => ({
    id,
    name: id.toUpperCase(),
    voter: true,
    alive: true,
    ...more,
  });
  const view = (members: SeenMember[] | undefined, leaderId: string | null = "a") =>
    ({ term: 3, leaderId, members }) satisfies MembershipView;

  function told(...looks: MembershipView[]): string[] {
    const history = new MembershipHistory(0);
    const heard: string[] = [];
    history.onEvent(({ type, member }) => heard.push(`${type} ${member?.name ?? "nobody"}`));
    looks.forEach((look, at) => history.observe(look, at * 1000));
    return heard;
  }

  test("starts with its first check, which causes no events", () => {
    expect(told(view([seen("a"), seen("b", { alive: false })]))).toEqual([]);
    expect(told(view([seen("a")]), view([seen("a"), seen("b", { voter: false })]))).toEqual([
      "member-joined B",
    ]);
  });

  test("names members with their tags", () => {
    const history = new MembershipHistory(0);
    history.observe(view([seen("a")]), 0);
    history.observe(view([seen("a"), seen("b", { tags: { zone: "x" } })]), 1000);
    history.observe(view([seen("a")]), 2000);
    const member = { id: "b", name: "B", tags: { zone: "x" } };
    expect(history.page({ limit: 9 }).events).toMatchObject([{ member }, { member }]);
  });

  test("reports the promotion of a learner once", () => {
    const before = view([seen("a"), seen("b", { voter: false })]);
    const after = view([seen("a"), seen("b")]);
    expect(told(before, after, after)).toEqual(["member-promoted B"]);
  });

  test("reports the demotion of a voter once", () => {
    const before = view([seen("a"), seen("b")]);
    const after = view([seen("a"), seen("b", { voter: false })]);
    expect(told(before, after, after)).toEqual(["member-demoted B"]);
  });

  test("reports a failure once two checks in a row have found it", () => {
    const alive = view([seen("a"), seen("b")]);
    const dead = view([seen("a"), seen("b", { alive: false })]);
    const unknown = view([seen("a"), seen("b", { alive: undefined })]);
    expect(told(alive, dead, alive, dead, alive)).toEqual([]);
    expect(told(alive, dead, dead, dead)).toEqual(["member-failed B"]);
    expect(told(alive, dead, unknown, dead)).toEqual(["member-failed B"]);
    expect(told(dead, alive, dead, dead, alive)).toEqual([
      ...["member-recovered B", "member-failed B", "member-recovered B"],
    ]);
    expect(told(unknown, alive)).toEqual([]);
  });

  test("doesn't report an election as a change of leader", () => {
    const members = [seen("a"), seen("b")];
    const none = view(members, null);
    expect(told(view(members), none, view(members))).toEqual([]);
    expect(told(view(members), none, view(members), none, view(members))).toEqual([]);
    expect(told(view(members), none, view(members, "b"))).toEqual(["leader-changed B"]);
    expect(told(view(members), none, none, none, view(members))).toEqual([
      ...["leader-changed nobody", "leader-changed A"],
    ]);
  });

  test("keeps the previous members while a new configuration isn't committed", () => {
    const members = view([seen("a"), seen("b")]);
    expect(told(members, view(undefined), members)).toEqual([]);
    expect(told(members, view(undefined), view([seen("a")]))).toEqual(["member-left B"]);
  });

  test("knows a member's current name, and since when it has had its role", () => {
    const history = new MembershipHistory(0);
    history.observe(view([seen("a"), seen("b")]), 1);
    history.observe(view([seen("a"), seen("b", { name: "new" })]), 2);
    expect(history.since("b")).toMatchObject({ roleMs: 1, aliveMs: 1 });
    history.observe(view([seen("a"), seen("b")], "b"), 3);
    expect(history.since("b")).toMatchObject({ roleMs: 3, aliveMs: 1 });
    history.observe(view([seen("a"), seen("b", { name: "newest" })]), 4);
    history.observe(view([seen("a")]), 5);
    expect(history.page({ limit: 9 }).events.at(-1)?.member).toEqual({ id: "b", name: "newest" });
  });

  test("calls a listener until it's removed", () => {
    const history = new MembershipHistory(0);
    const heard: string[] = [];
    const unlisten = history.onEvent(({ type }) => heard.push(type));
    history.observe(view([seen("a")]), 1);
    history.observe(view([seen("a"), seen("b")]), 2);
    unlisten();
    history.observe(view([seen("a")]), 3);
    expect(heard).toEqual(["member-joined"]);
  });

  test("keeps the latest thousand events, and says where they start", () => {
    const history = new MembershipHistory(5);
    history.observe(view([seen("a")]), 0);
    for (let at = 0; at < 600; at += 1) {
      history.observe(view([seen("a"), seen(`m${String(at)}`)]), at);
    }
    expect(history.count).toBe(2);
    expect(history.aliveCount).toBe(2);
    const page = history.page({ from: 3, limit: 2 });
    expect(page).toMatchObject({ startSequence: 199, nextSequence: 201 });
    expect(page.events.map(({ sequence }) => sequence)).toEqual([199, 200]);
    expect(history.page({ from: 1198, limit: 10 }).events).toHaveLength(1);
    const beyond = { events: [], nextSequence: 1199 };
    expect(history.page({ from: 5000, limit: 10 })).toMatchObject(beyond);
    expect(page.startedAt).toBe("1970-01-01T00:00:00.005Z");
  });

  test("is logged, with failures and a missing leader as warnings", () => {
    const lines: string[] = [];
    const log = logEvents({
      info: (_: object, event: string) => void lines.push(`info ${event}`),
      warn: (_: object, event: string) => void lines.push(`warn ${event}`),
    });
    const base = { sequence: 0, at: "", term: 1, member: { id: "a", name: "A" } };
    const types = ["member-joined", "member-failed", "leader-changed"] as const;
    for (const type of types) log({ ...base, type } satisfies MembershipEvent);
    log({ ...base, type: "leader-changed", member: null });
    expect(lines).toEqual([
      ...["info member-joined", "warn member-failed"],
      ...["info leader-changed", "warn leader-changed"],
    ]);
  });
});
