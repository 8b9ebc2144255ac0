/** What a node says about its cluster: each finding when it applies, and none when it doesn't. */
import { afterEach, describe, expect, test } from "vitest";

import { errorTable } from "../../../src/common/errors.ts";
import { systemClock, systemRandom } from "../../../src/common/system.ts";
import { GatewayCluster } from "../../../src/gateway/cluster.ts";
import { GatewayMembers } from "../../../src/gateway/members.ts";
import type { RaftStatus, VoteRequest, VoteResponse } from "../../../src/raft/index.ts";
import type { Transport } from "../../../src/replica/transport.ts";
import { MembershipHistory } from "../../../src/service/cluster/membership-history.ts";
import { VoteRefusals } from "../../../src/service/cluster/vote-refusals.ts";
import { explainAddresses } from "../../../src/service/explain/addresses.ts";
import { combineExplanations } from "../../../src/service/explain/gather.ts";
import { findingTable } from "../../../src/service/explain/types.ts";
import type { Explanation, Finding } from "../../../src/service/explain/types.ts";
import { TestCluster } from "../../../src/testing/index.ts";
import type { TestClusterOptions, TestNode } from "../../../src/testing/index.ts";
import { GatewayWorld } from "../gateway/gateway-world.ts";
import { manualClock } from "../storage/simulated.ts";

let open: TestCluster | undefined;

afterEach(async () => {
  await open?.close();
  open = undefined;
});

async function started(options: TestClusterOptions = {}): Promise<TestCluster> {
  open = await TestCluster.start(options);
  return open;
}

async function explained(cluster: TestCluster, node: TestNode): Promise<Explanation> {
  const { life } = node;
  if (life === undefined) throw new Error("the node isn't running");
  const explanation = life.core.cluster.explain();
  await cluster.advance(3000);
  return explanation;
}

function codes({ findings }: Explanation): string[] {
  return findings.map(({ code, member }) => (member === null ? code : `${code} ${member.name}`));
}

function isVoter(status: RaftStatus | undefined): boolean {
  return status?.configuration.voters.some(({ id }) => id === status.id) === true;
}

function find({ findings }: Explanation, code: string): Finding | undefined {
  return findings.find((finding) => finding.code === code);
}

describe("a cluster of three", () => {
  test("every node reports nothing while all is well", async () => {
    const cluster = await started();
    for (const node of cluster.nodes) {
      const explanation = await explained(cluster, node);
      const { summary, source, asked, ifStopped } = explanation;
      expect(codes(explanation)).toEqual([]);
      expect(summary).toMatch(/leads in term \d+, 3 of 3 voters in contact\. Nothing/);
      expect({ source, asked: asked.map(({ answered }) => answered) }).toEqual({
        source: "leader",
        asked: [true, true],
      });
      const leader = cluster.leader()?.name;
      for (const { member, writes } of ifStopped) {
        expect(writes).toBe(member.name === leader ? "pause" : "go-on");
      }
    }
  });

  test("reports a silent member, and that no other one may stop", async () => {
    const cluster = await started();
    const [lost, other] = cluster.followers();
    lost?.crash();
    await cluster.advance(5000);
    const explanation = await explained(cluster, other ?? cluster.node("n1"));
    expect(codes(explanation)).toEqual([`member-silent ${lost?.name ?? ""}`, "no-spare-voter"]);
    expect(find(explanation, "member-silent")?.detail).toMatch(/last heard from it \d+ s ago/);
    const stops = explanation.ifStopped.filter(({ writes }) => writes === "stop");
    expect(stops).toHaveLength(2);
    const stopped = explanation.ifStopped.map(({ member }) => member.name);
    expect(stopped).not.toContain(lost?.name);
    expect(explanation.asked.filter(({ answered }) => !answered)).toHaveLength(1);
  });

  test("says that a fourth node replaces a silent voter once the voter is removed", async () => {
    const cluster = await started({ nodes: 4 });
    const lost = cluster.followers().find(({ life }) => isVoter(life?.core.replica.status()));
    lost?.crash();
    await cluster.advance(5000);
    const explanation = await explained(cluster, cluster.leader() ?? cluster.node("n1"));
    const { action } = find(explanation, "learner-not-promoted") ?? {};
    expect(action).toContain(`proglog members remove ${lost?.name ?? ""}`);
  });

  test("says how to make two voters safe", async () => {
    const cluster = await started();
    const [removed] = cluster.followers();
    const id = removed?.life?.core.replica.status().id ?? "";
    await cluster.client().cluster.removeMember(id);
    const explanation = await explained(cluster, cluster.leader() ?? cluster.node("n1"));
    expect(find(explanation, "no-spare-voter")?.action).toMatch(/^Add a member/);
  });

  test("explains a missing leader by too few voters", async () => {
    const cluster = await started();
    for (const node of cluster.followers()) node.crash();
    await cluster.advance(5000);
    const left = cluster.nodes.find(({ state }) => state === "running");
    const explanation = await explained(cluster, left ?? cluster.node("n1"));
    expect(explanation).toMatchObject({ leader: null, source: "local" });
    const { detail, action, severity } = find(explanation, "no-quorum") ?? {};
    expect(detail).toMatch(/in contact with 1 of 3 voters.*2 are needed/);
    expect(action).toMatch(/proglog-node recover/);
    expect(severity).toBe("error");
    expect(explanation.summary).toContain("No leader");
    // Members can't be removed without a leader.
    expect(find(explanation, "member-silent")?.action).not.toContain("members remove");
    for (const { detail: then } of explanation.ifStopped) expect(then).toContain("stay refused");
  });

  test("names the voters that lack uncommitted entries", async () => {
    const cluster = await started({ options: { electionTimeoutMs: 1000, requestTimeoutMs: 6000 } });
    const leader = cluster.leader() ?? cluster.node("n1");
    for (const node of cluster.followers()) node.slowDisk({ ms: 4000 });
    const log = cluster.client();
    const lost = log.produce("waits").catch(() => undefined);
    const after = async (ms: number) => {
      await cluster.advance(ms);
      return find(await explained(cluster, leader), "commit-stalled");
    };
    expect(await after(400)).toBeUndefined();
    const { detail, severity } = (await after(0)) ?? {};
    expect([severity, (await after(0))?.severity]).toEqual(["warning", "error"]);
    expect(detail).toMatch(
      /^Not committed yet: 1 entry after index \d+\. The oldest .* 2 of 3 voters, but is on 1\./,
    );
    for (const { name } of cluster.followers()) expect(detail).toContain(name);
    await lost;
  });

  test("reports that a disk is nearly full, as an error if it's the leader's", async () => {
    const cluster = await started();
    const leader = cluster.leader() ?? cluster.node("n1");
    const follower = cluster.followers()[0] ?? leader;
    // Without a fit majority, the leader stays.
    for (const node of [leader, follower]) node.fillDisk({ leaveBytes: 1024 });
    await cluster.advance(2000);
    const explanation = await explained(cluster, follower);
    expect(find(explanation, "disk-low")).toMatchObject({
      severity: "error",
      member: { name: leader.name },
    });
    leader.healDisk();
    await cluster.advance(2000);
    const other = await explained(cluster, leader);
    expect(find(other, "disk-low")).toMatchObject({
      severity: "warning",
      member: { name: follower.name },
    });
  });

  test("says who refused a vote, and why", async () => {
    const cluster = await started();
    const [behind, ...rest] = cluster.followers();
    if (behind === undefined) throw new Error("there are three nodes");
    behind.crash();
    const log = cluster.client();
    await log.produce("a");
    cluster.leader()?.crash();
    behind.launch();
    await cluster.advance(300);
    const [voter = behind] = rest;
    cluster.cut(voter, behind);
    await cluster.advance(8000);
    const { refusals, leader } = await explained(cluster, voter);
    expect(leader).toBeNull();
    expect(refusals[0]).toMatchObject({ preVote: true, voter: { name: voter.name } });
    expect(refusals[0]?.candidate.name).toBe(behind.name);
    expect(refusals[0]?.reason).toMatch(/^its log ends at index \d+ of term \d+, the voter's at/);
  });
});

test("a fourth node learns why it stays a learner", async () => {
  const cluster = await started({ nodes: 4 });
  const explanation = await explained(cluster, cluster.node("n1"));
  expect(codes(explanation).map((code) => code.replace(/\d$/, "N"))).toEqual([
    "learner-not-promoted nN",
  ]);
  expect(find(explanation, "learner-not-promoted")).toMatchObject({ severity: "info" });
  expect(find(explanation, "learner-not-promoted")?.detail).toContain("4 voters");
});

describe("refused votes", () => {
  const request: VoteRequest = {
    type: "voteRequest",
    from: "b",
    to: "a",
    term: 5,
    lastIndex: 7,
    lastTerm: 4,
    preVote: false,
    transfer: false,
  };
  const refusal: VoteResponse = {
    type: "voteResponse",
    from: "a",
    to: "b",
    term: 5,
    granted: false,
    preVote: false,
  };

  function reasonWith(status: object, lastTerm: number): string | undefined {
    let deliver: Parameters<Transport["onMessage"]>[0] = () => undefined;
    const notes = new VoteRefusals(systemClock);
    notes.attach(() => ({ status: status as never, lastTerm }));
    const transport = notes.over({
      ...({ send: () => true } as unknown as Transport),
      onMessage: (receive) => {
        deliver = receive;
      },
    });
    const heard: unknown[] = [];
    transport.onMessage((message) => heard.push(message));
    deliver(request);
    expect(transport.send(refusal)).toBe(true);
    expect(heard).toEqual([request]);
    const [first, ...others] = notes.refusals;
    expect(others).toEqual([]);
    expect(first).toMatchObject({ candidateId: "b", voterId: "a", count: 1 });
    return first?.reason;
  }

  const voter = { term: 5, lastIndex: 7, vote: null, leaderId: null };

  test.each([
    [{ ...voter, term: 6 }, 4, /asks for term 5, the voter is in term 6/],
    [{ ...voter, lastIndex: 8 }, 4, /ends at index 7 of term 4, the voter's at index 8 of term 4/],
    [voter, 5, /the voter's at index 7 of term 5/],
    [{ ...voter, leaderId: "c" }, 4, /is in contact with a leader, c/],
    [{ ...voter, lastIndex: 8, leaderId: "c" }, 3, /is in contact with a leader, c/],
    [{ ...voter, vote: "c" }, 4, /has voted for c in term 5/],
  ])("are noted with the voter's reason", (status, lastTerm, reason) => {
    expect(reasonWith(status, lastTerm)).toMatch(reason);
  });

  test("are counted for a minute and listed latest first, and the node still gets every answer", () => {
    const clock = manualClock();
    const notes = new VoteRefusals(clock);
    const answers = ["b", "c", "b", "d"].map((from) => ({
      ...refusal,
      from,
      granted: from === "d",
    }));
    const heard: unknown[] = [];
    const transport = notes.over({
      onMessage: (receive: (message: VoteResponse) => void) => {
        for (const answer of answers) receive(answer);
      },
    } as never);
    transport.onMessage((message) => heard.push(message));
    expect(heard).toEqual(answers);
    expect(notes.refusals.map(({ voterId, count }) => [voterId, count])).toEqual([
      ["b", 2],
      ["c", 1],
    ]);
    clock.advance(60_001);
    expect(notes.refusals).toEqual([]);
  });

  test("are kept up to a limit, beyond which the oldest are dropped", () => {
    const notes = new VoteRefusals(systemClock);
    const transport = notes.over({ send: () => true, onMessage: deliverMany } as never);
    function deliverMany(receive: (message: VoteResponse) => void): void {
      for (let at = 0; at < 100; at += 1) receive({ ...refusal, from: `v${at}`, to: "a" });
    }
    transport.onMessage(() => undefined);
    expect(notes.refusals).toHaveLength(32);
    expect(notes.refusals[0]?.voterId).toBe("v99");
  });
});

describe("addresses", () => {
  const at = (id: string, rpcAddr: string, listed = rpcAddr, isResolved = true): object => {
    const common = { id, name: id, httpAddr: "" };
    return {
      listed: { ...common, rpcAddr: listed },
      current: { ...common, rpcAddr },
      isResolved,
    };
  };
  const judged = (...addresses: object[]): string[] =>
    explainAddresses(addresses as never, "self").map(
      ({ code, severity, member }) => `${severity} ${code} ${member?.name ?? ""}`,
    );

  test("tell a member and its replacement apart, although they have one name", () => {
    const twins = ["old", "new"].map((id) => ({ id, name: "n1", rpcAddr: "10.0.0.1:1" }));
    const addresses = twins.map((one) => ({ listed: one, current: one, isResolved: true }));
    const [finding] = explainAddresses(addresses as never, "self");
    expect(finding?.detail).toMatch(/^n1 \(new\) and n1 \(old\) both have/);
  });

  test("are fine if all of them are on one host, or each on its own", () => {
    expect(judged(at("a", "127.0.0.1:1"), at("b", "127.0.0.1:2"))).toEqual([]);
    expect(judged(at("a", "10.0.0.1:1"), at("b", "10.0.0.2:1"))).toEqual([]);
  });

  test("are reported if only the node itself can dial them, or if they are shared, unknown or changed", () => {
    const own = judged(at("a", "localhost:1"), at("b", "10.0.0.2:1"));
    expect(own).toEqual(["error address-doubtful a"]);
    const two = judged(at("b", "10.0.0.1:1"), at("a", "10.0.0.1:1"));
    expect(two).toEqual(["warning address-doubtful a"]);
    const unknown = judged(at("a", "nowhere:1", "nowhere:1", false));
    expect(unknown).toEqual(["warning address-unresolved a"]);
    expect(judged(at("a", "10.0.0.1:1", "10.0.0.9:1"))).toEqual(["info address-doubtful a"]);
  });
});

test("reports another node at a member's address, and a member that knows no leader", () => {
  const base: Explanation = {
    clusterId: "c",
    node: { id: "a", name: "a" },
    term: 2,
    source: "leader",
    leader: { id: "a", name: "a", rpcAddr: "", httpAddr: "" },
    summary: "a leads. Nothing needs to be done.",
    findings: [],
    refusals: [],
    ifStopped: [],
    asked: [],
  };
  const member = (id: string): { id: string; name: string; rpcAddr: string } => ({
    id,
    name: id,
    rpcAddr: `${id}:1`,
  });
  const explanation = combineExplanations(base, [
    { member: member("b"), explanation: { ...base, node: { id: "x", name: "x" } } },
    { member: member("c"), explanation: { ...base, node: { id: "c", name: "c" }, leader: null } },
    { member: member("d"), explanation: { ...base, clusterId: "old", node: member("d") } },
    { member: member("e"), explanation: undefined },
  ]);
  expect(codes(explanation)).toEqual([
    "cut-off c",
    "address-taken b",
    "address-taken d",
    "member-unreachable e",
  ]);
  expect(explanation.summary).toMatch(/^a leads\. c answers, but knows no leader/);
  const actions = explanation.findings.filter(({ code }) => code === "address-taken");
  expect(actions.map(({ action }) => action)).toEqual([
    expect.stringMatching(/^If b is gone, remove it/),
    expect.stringMatching(/^It was recovered into a new cluster/),
  ]);
});

test("a gateway reports what the members say", async () => {
  const world = new GatewayWorld(3);
  const logger = { info: () => undefined, warn: () => undefined };
  const ports = { channels: world, clock: systemClock, random: systemRandom, logger };
  const members = new GatewayMembers({ ...ports, join: ["cluster:1"] });
  const cluster = new GatewayCluster({
    members,
    peers: world,
    name: "gateway",
    history: new MembershipHistory(0),
  });
  members.start();
  await expect.poll(() => members.leader?.name).toBe("m1");
  const [, second] = world.members;
  if (second !== undefined) world.kill(second);
  const explanation = await cluster.explain();
  expect(explanation.node.name).toBe("gateway");
  expect(explanation.leader?.name).toBe("m1");
  expect(codes(explanation)).toEqual(["member-unreachable m2"]);
  for (const member of world.members) world.kill(member);
  expect(codes(await cluster.explain())).toEqual(["no-leader"]);
  members.close();
});

test("codes are in kebab case, and those that are also error codes mean the same", () => {
  const shared = Object.keys(findingTable).filter((code) => code in errorTable);
  expect(shared).toEqual(["no-quorum", "no-leader", "data-damaged", "member-unreachable"]);
  for (const code of Object.keys(findingTable)) expect(code).toMatch(/^[a-z]+(-[a-z]+)*$/);
});

test("the finding about stalled commits doesn't name a voter that only lacks later entries", async () => {
  const cluster = await started({ nodes: 5, options: { electionTimeoutMs: 5000 } });
  const leader = cluster.leader() ?? cluster.node("n1");
  const [quick, ...slow] = cluster.followers();
  quick?.slowDisk({ ms: 3500 });
  for (const node of slow) node.slowDisk({ ms: 60_000 });
  const first = cluster
    .client()
    .produce("first")
    .catch(() => undefined);
  await cluster.advance(7500);
  const second = cluster
    .client()
    .produce("second")
    .catch(() => undefined);
  await cluster.advance(50);
  const { detail } = find(await explained(cluster, leader), "commit-stalled") ?? {};
  for (const { name } of slow) expect(detail).toContain(name);
  expect(detail).not.toContain(quick?.name);
  await Promise.all([first, second]);
});

test("a leader reports that its clock is behind the newest record", async () => {
  const cluster = await started({ nodes: 1 });
  const node = cluster.node("n1");
  node.skewClock({ stepMs: 3_600_000 });
  // A jump counts only once it has lasted for more than a minute.
  await cluster.advance(120_000);
  await cluster.client().produce("from the future");
  expect(codes(await explained(cluster, node))).not.toContain("clock-behind n1");
  node.skewClock({ stepMs: 0 });
  await cluster.advance(120_000);
  expect(codes(await explained(cluster, node))).toContain("clock-behind n1");
});

test("every node names the member whose clock is ignored, until it's corrected", async () => {
  const cluster = await started({ nodes: 3 });
  const wrong = cluster.node("n2");
  wrong.skewClock({ stepMs: -3_600_000 });
  await cluster.advance(120_000);
  for (const node of cluster.nodes) {
    expect(codes(await explained(cluster, node))).toEqual(["clock-ignored n2"]);
  }
  wrong.skewClock({ stepMs: 0 });
  expect(codes(await explained(cluster, wrong))).toEqual([]);
});
