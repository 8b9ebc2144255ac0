/** A leader raises an old disk format first, and a newer one only if all members know it. */
import { afterEach, describe, expect, test, vi } from "vitest";

import { formatVersionMin } from "../../../src/common/formats.ts";
import { encodeRecords } from "../../../src/common/record.ts";
import type { Message } from "../../../src/raft/index.ts";
import type { Replica } from "../../../src/replica/replica.ts";
import { confirmLead } from "../../../src/service/leader.ts";
import { ReplicaNet, until } from "./replica-net.ts";

let net: ReplicaNet;

afterEach(async () => {
  await net.close();
});

const orders = { create: [{ name: "orders", retentionBytes: 0, retentionMs: 0 }] };

async function startWith(format: number): Promise<Replica> {
  net = new ReplicaNet(3, 7);
  net.format = format;
  return net.startVoters();
}

/** Resolves with the disk format that the append was applied with. */
async function append(replica: Replica): Promise<number> {
  const records = encodeRecords([{ value: Buffer.from("x") }]);
  return new Promise((resolve, reject) => {
    replica.propose({ log: 0, records, count: 1 }, 20_000, (result) => {
      if (result instanceof Error) reject(result);
      else resolve(replica.state.format);
    });
  });
}

const hasCommand = (message: Message): boolean =>
  message.type === "appendRequest" && message.entries.some(({ kind }) => kind === "command");

/**
 * Restarts two of three members of a cluster with format 1, and loses every command that they send.
 *
 * @returns The leader, once it has proposed the raise.
 */
async function stuckAtRaise(): Promise<Replica> {
  const old = await startWith(1);
  await append(old);
  await until(() => net.replica("n2").appliedIndex === old.appliedIndex || undefined);
  for (const { id } of net.members) await net.stop(id);
  net.format = 12;
  net.passes = (message) => !hasCommand(message);
  const members = await Promise.all(["n1", "n2"].map(async (id) => net.start(id)));
  return until(() => members.find(({ formats }) => formats.needed === 12));
}

describe("the leader of a cluster with an old format", () => {
  test("raises it without any request, although a member is down", async () => {
    await stuckAtRaise();
    net.passes = () => true;
    const members = [net.replica("n1"), net.replica("n2"), await net.start("n3")];
    await until(() => members.every(({ state }) => state.format === 12) || undefined);
    expect(members.map(({ logs }) => logs.default.endOffset)).toEqual([1, 1, 1]);
  });

  test("raises the format of 0.12.0 too", async () => {
    await append(await startWith(11));
    for (const { id } of net.members) await net.stop(id);
    net.format = formatVersionMin;
    await Promise.all(["n1", "n2"].map(async (id) => net.start(id)));
    expect(await append(await net.leader())).toBe(12);
  });

  test("proposes nothing else, and starts no task, until it's raised", async () => {
    const leader = await stuckAtRaise();
    const { lastIndex } = leader.status();
    const formats: number[] = [];
    leader.whileLeading(() => formats.push(leader.state.format));
    const appending = append(leader);
    const confirming = confirmLead(leader, leader.confirm()).then(() => leader.state.format);
    await expect(leader.changeLogs(orders)).rejects.toMatchObject({ retryable: true });
    // Reads don't wait for the raise.
    await leader.confirm();
    expect(leader.status().lastIndex).toBe(lastIndex);
    expect(leader.hasAppliedInTerm).toBe(false);
    net.passes = () => true;
    expect([await appending, await confirming, ...formats]).toEqual([12, 12, 12]);
  });

  test("fails a waiting append as not applied if it loses the lead", async () => {
    const leader = await stuckAtRaise();
    const appending = append(leader);
    net.cut(leader.status().id);
    await expect(appending).rejects.toMatchObject({ outcome: "not_applied" });
  });

  test("tries again if its entry is refused", async () => {
    const old = await startWith(11);
    await net.stop("n2");
    await net.stop("n3");
    await net.stop(old.status().id);
    net.format = 12;
    // During a handover, a leader refuses all entries. This one never ends in an election.
    net.passes = ({ type }) => type !== "timeoutNow";
    const members = await Promise.all(net.members.map(async ({ id }) => net.start(id)));
    const handover = await new Promise<{ ended: Promise<unknown> }>((resolve) => {
      for (const member of members) {
        member.onChange(() => {
          if (member.isLeader) resolve({ ended: member.transfer().catch(() => "failed") });
        });
      }
    });
    expect(await handover.ended).toBe("failed");
    await until(() => members.every(({ state }) => state.format === 12) || undefined);
  });
});

test("a cluster with the current format gets no entry for it", async () => {
  const leader = await startWith(12);
  const { lastIndex } = leader.status();
  for (const { id } of net.members) net.crash(id);
  await Promise.all(net.members.map(async ({ id }) => net.start(id)));
  const next = await net.leader();
  await append(next);
  // The leader's no-op, and the append.
  expect(next.status().lastIndex).toBe(lastIndex + (next.term - leader.term) + 1);
});

describe("a format above the oldest one", () => {
  const announce = (leader: Replica, ...formats: number[]): void => {
    for (const [at, member] of net.members.slice(1).entries())
      leader.hearAddress({ ...member, format: formats[at] });
  };

  test("is refused until every member knows it", async () => {
    const leader = await startWith(11);
    announce(leader, 12, 11);
    await expect(leader.formats.ensure(12)).rejects.toMatchObject({
      code: "unsafe-change",
      retryable: false,
      message: expect.stringContaining("Member n3 runs a release that is too old") as unknown,
    });
    expect(leader.formats.needed).toBe(11);
    announce(leader, 12, 12);
    await leader.formats.ensure(12);
    expect(leader.state.format).toBe(12);
  });

  test("is refused while a learner doesn't know it", async () => {
    const leader = await startWith(11);
    const member = net.addMember();
    await net.start(member.id);
    await leader.changeConfiguration({ type: "addLearner", member });
    await vi.waitUntil(() => leader.isHeard(member.id), 20_000);
    announce(leader, 12, 12, 11);
    await expect(leader.formats.ensure(12)).rejects.toThrow("Member n4 runs a release");
  });

  test("isn't raised while a member is down, but is used without it afterwards", async () => {
    const leader = await startWith(11);
    announce(leader, 12, 12);
    const lose = async (): Promise<void> => {
      await net.stop("n3");
      await vi.waitUntil(() => !leader.isHeard("n3"), 20_000);
    };
    await lose();
    const refusal = { code: "unsafe-change", retryable: true };
    await expect(leader.formats.ensure(12)).rejects.toMatchObject(refusal);
    await net.start("n3");
    await vi.waitUntil(() => leader.isHeard("n3"), 20_000);
    await leader.formats.ensure(12);
    await lose();
    await expect(leader.formats.ensure(12)).resolves.toBeUndefined();
  });
});
