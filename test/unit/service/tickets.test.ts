/** The leader's side of tickets: the order of changes, elections, and the bounds of its memory. */
import { expect, onTestFinished, test, vi } from "vitest";

import { present } from "../../../src/common/assert.ts";
import { ProglogError } from "../../../src/common/errors.ts";
import type { Replica } from "../../../src/replica/replica.ts";
import { confirmLead } from "../../../src/service/leader.ts";
import { Tickets } from "../../../src/service/tickets.ts";
import { TestCluster } from "../../../src/testing/index.ts";
import { turns } from "../client/manual-clock.ts";

const outdated = { code: "ticket-outdated", outcome: "not_applied" };

/** A leader whose changes the test runs itself. */
function leader() {
  const state = { isLeader: true, state: { clusterId: "c" }, term: 1, appliedIndex: 5 };
  const replica = Object.assign(state, {
    status: () => ({ lastIndex: 6 }),
    formats: { isPending: false },
  }) as unknown as Replica;
  const tickets = new Tickets(replica);
  const change = async (
    name: "promoteMember" | "demoteMember",
    request: { id: string; ticket?: string },
    run = async (): Promise<undefined> => Promise.resolve(undefined),
  ) => tickets.inOrder({ name, request, signal: undefined }, run);
  return { state, replica, tickets, change };
}

/** A change that lasts until the test ends it. */
function slow() {
  let end = (): void => undefined;
  const ended = new Promise<undefined>((resolve) => (end = () => resolve(undefined)));
  return { run: vi.fn(async () => ended), end: () => end() };
}

test("a late change of a member is refused, but not one of another member", async () => {
  const { tickets, change } = leader();
  const [first, second] = [tickets.take(), tickets.take()];
  await change("promoteMember", { id: "a", ticket: second });
  await expect(change("demoteMember", { id: "a", ticket: first })).rejects.toMatchObject(outdated);
  await expect(change("demoteMember", { id: "a", ticket: second })).rejects.toMatchObject(outdated);
  await change("demoteMember", { id: "b", ticket: first });
});

test.each([{ term: 3 }, { state: { clusterId: "restored" } }])(
  "a ticket ends with %o",
  async (later) => {
    const { state, tickets, change } = leader();
    const ticket = tickets.take();
    Object.assign(state, later);
    tickets.take();
    await expect(change("demoteMember", { id: "a", ticket })).rejects.toMatchObject(outdated);
  },
);

test("a change waits for a different one of its subject, but not for an equal one", async () => {
  const { change } = leader();
  const [first, second] = [slow(), slow()];
  void change("promoteMember", { id: "a" }, first.run);
  await change("promoteMember", { id: "a" });
  void change("demoteMember", { id: "a" }, second.run);
  await turns();
  expect(second.run).not.toHaveBeenCalled();
  first.end();
  await turns();
  expect(second.run).toHaveBeenCalledOnce();
});

test("changes keep their order while a restarted leader learns its cluster's id", async () => {
  const { state, change } = leader();
  const [first, second] = [slow(), slow()];
  state.state.clusterId = "";
  void change("promoteMember", { id: "a" }, first.run);
  await turns();
  state.state.clusterId = "c";
  void change("demoteMember", { id: "a" }, second.run);
  await turns();
  expect(second.run).not.toHaveBeenCalled();
  first.end();
  await turns();
  expect(second.run).toHaveBeenCalledOnce();
});

test("a change that waits doesn't go on in a later term", async () => {
  const { state, replica, change } = leader();
  const [first, second] = [slow(), slow()];
  const confirming = change("promoteMember", { id: "a" }, async () => {
    await confirmLead(replica, first.run());
  });
  const waiting = change("demoteMember", { id: "a" }, second.run);
  await turns();
  state.term = 3;
  first.end();
  await expect(confirming).rejects.toMatchObject({ code: "no-leader" });
  await expect(waiting).rejects.toMatchObject({ code: "no-leader" });
  expect(second.run).not.toHaveBeenCalled();
});

test("no change starts while the entry of an earlier one may still be committed", async () => {
  const { state, tickets, change } = leader();
  const lost = async (): Promise<never> => Promise.reject(new ProglogError("outcome-unknown", ""));
  await expect(change("promoteMember", { id: "a" }, lost)).rejects.toThrow();
  const request = { id: "a", ticket: tickets.take() };
  await expect(change("demoteMember", request)).rejects.toMatchObject({ code: "unavailable" });
  state.appliedIndex = 6;
  await change("demoteMember", request);
});

test("a late change is refused even if its subject has been forgotten", async () => {
  const { tickets, change } = leader();
  const [ticket, unused] = [tickets.take(), tickets.take()];
  await change("promoteMember", { id: "a" });
  for (let nth = 0; nth < 10_000; nth += 1) await change("promoteMember", { id: `${nth}` });
  await expect(change("demoteMember", { id: "a", ticket })).rejects.toMatchObject(outdated);
  // Only this shows that the leader has forgotten something.
  const other = { id: "b", ticket: unused };
  await expect(change("demoteMember", other)).rejects.toMatchObject(outdated);
  await change("demoteMember", { id: "a", ticket: tickets.take() });
});

async function startCluster() {
  const cluster = await TestCluster.start({ nodes: 3, seed: 1 });
  onTestFinished(async () => cluster.close());
  return cluster;
}

test("many clients create and change one queue at once", async () => {
  const cluster = await startCluster();
  const queues = Array.from({ length: 30 }, () =>
    cluster.client().log("mails", { create: true }).queue("senders"),
  );
  const changed = await Promise.all(queues.map(async (one, at) => one.set({ attempts: at + 1 })));
  expect(changed.map(({ attempts }) => attempts)).toEqual(queues.map((_, at) => at + 1));
});

test("a change goes on through an election", async () => {
  const cluster = await startCluster();
  const queue = cluster.client().queue("senders", { create: true });
  await queue.pause();
  const old = present(cluster.leader(), "there is a leader");
  old.pause();
  await queue.resume();
  old.resume();
  await cluster.settle();
  expect(await queue.status()).toMatchObject({ paused: false });
});
