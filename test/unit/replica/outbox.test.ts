/** Messages that wait for the disk: never sent early or after a failure, and none lost. */
import { expect, test } from "vitest";

import type {
  AppendEntriesRequest,
  AppendEntriesResponse,
  Message,
} from "../../../src/raft/index.ts";
import { Outbox } from "../../../src/replica/outbox.ts";

function ack(index: number, fields: Partial<AppendEntriesResponse> = {}): AppendEntriesResponse {
  return {
    type: "appendResponse",
    from: "n1",
    to: "n2",
    term: 3,
    rejected: false,
    index,
    conflictTerm: 0,
    conflictIndex: 0,
    round: 0,
    ...fields,
  };
}

const noData = Buffer.alloc(0);

function heartbeat(
  commitIndex: number,
  fields: Partial<AppendEntriesRequest> = {},
): AppendEntriesRequest {
  const place = { prevIndex: 8, prevTerm: 3, entries: [], round: 0 };
  const head = { type: "appendRequest", from: "n1", to: "n2", term: 3 } as const;
  return { ...head, ...place, commitIndex, ...fields };
}

function outbox() {
  const sent: Message[] = [];
  const timers = new Map<() => void, number>();
  const setTimer = (ms: number, fire: () => void) => {
    timers.set(fire, ms);
    return { cancel: () => void timers.delete(fire) };
  };
  const box = new Outbox({ setTimer }, (message) => {
    sent.push(message);
  });
  return { box, sent, timers };
}

test("a message only leaves when its token is durable", () => {
  const { box, sent } = outbox();
  box.put(ack(1), 2);
  box.release(1);
  expect(sent).toEqual([]);
  box.release(2);
  expect(sent).toEqual([ack(1)]);
});

test("a message that needs nothing new on disk leaves at once", () => {
  const { box, sent } = outbox();
  box.put(ack(1), 0);
  box.release(5);
  box.put(ack(2), 5);
  expect(sent).toEqual([ack(1), ack(2)]);
});

test("of several acknowledgements that leave together, only the last is sent", () => {
  const { box, sent } = outbox();
  for (let index = 1; index <= 5; index += 1) box.put(ack(index), index);
  box.release(5);
  expect(sent.at(-1)).toEqual(ack(5));
  expect(sent).toHaveLength(1);
});

test("an acknowledgement that must wait for the disk never replaces one that can be sent", () => {
  const { box, sent } = outbox();
  box.put(ack(1), 1);
  box.put(ack(2), 2);
  box.release(1);
  expect(sent).toEqual([ack(1)]);
});

test.each([
  ["another peer", { to: "n3" }],
  ["another term", { term: 4 }],
  ["a lower index", { index: 1 }],
  ["an older read round", { round: 0 }],
  ["a rejection", { rejected: true }],
])("an acknowledgement isn't replaced by one of %s", (_what, fields) => {
  const { box, sent } = outbox();
  const first = ack(2, { round: 1 });
  box.put(first, 1);
  box.put(ack(3, { round: 1, ...fields }), 1);
  box.release(1);
  expect(sent[0]).toEqual(first);
  expect(sent).toHaveLength(2);
});

test("rejections and votes are always sent", () => {
  const { box, sent } = outbox();
  const vote = { type: "voteResponse", from: "n1", to: "n2", term: 3 } as const;
  box.put(ack(1, { rejected: true }), 1);
  box.put({ ...vote, granted: true, preVote: false }, 1);
  box.put(ack(9), 1);
  box.release(1);
  expect(sent).toHaveLength(3);
});

test("a heartbeat that isn't urgent waits for the tick, unless a newer message replaces it", () => {
  const { box, sent } = outbox();
  const commits = (): number[] =>
    sent.splice(0).map((message) => (message.type === "appendRequest" ? message.commitIndex : -1));
  box.put(heartbeat(1), 0);
  for (const commitIndex of [2, 3]) box.put(heartbeat(commitIndex), 0);
  expect(commits()).toEqual([1]);
  box.tick();
  box.tick();
  expect(commits()).toEqual([3]);
  box.put(heartbeat(4), 0);
  box.put(heartbeat(5, { entries: [{ index: 9, term: 3, kind: "noop", data: noData }] }), 0);
  box.tick();
  expect(commits()).toEqual([5]);
  // Neither heartbeat may wait: a read needs the first, and the second is from a new leader.
  box.put(heartbeat(6, { round: 1 }), 0);
  box.put(heartbeat(7, { round: 1, term: 4 }), 0);
  expect(commits()).toEqual([6, 7]);
});

test("nothing that was held leaves after a failure", () => {
  const { box, sent } = outbox();
  box.put(heartbeat(1), 0);
  box.put(heartbeat(2), 0);
  box.put(ack(1), 1);
  box.clear();
  box.release(1);
  box.tick();
  expect(sent).toEqual([heartbeat(1)]);
});

test("refuses a durable token lower than the last", () => {
  const { box } = outbox();
  box.release(3);
  expect(() => {
    box.release(2);
  }).toThrow("durability only grows");
});

test("each peer's heartbeat waits for the tick, whatever is sent to other peers", () => {
  const { box, sent } = outbox();
  for (const to of ["n2", "n3", "n4"]) box.put(heartbeat(1, { to }), 0);
  expect(sent.splice(0)).toHaveLength(3);
  for (const to of ["n2", "n3", "n4"]) box.put(heartbeat(2, { to }), 0);
  box.put(heartbeat(2, { to: "n3", round: 1 }), 0);
  box.tick();
  expect(sent.map(({ to }) => to)).toEqual(["n3", "n2", "n4"]);
});

test("a heartbeat that announces a commit waits only for a moment", () => {
  const { box, sent, timers } = outbox();
  box.put(heartbeat(7), 0);
  box.put(heartbeat(7), 0);
  expect(timers.size).toBe(0);
  box.put(heartbeat(8), 0);
  expect([...timers.values()]).toEqual([2]);
  for (const fire of timers.keys()) fire();
  expect(sent).toEqual([heartbeat(7), heartbeat(8)]);
  box.put(heartbeat(8), 0);
  expect(timers.size).toBe(0);
});

test("an append replaces the announcement of a commit, and so does a stop", () => {
  const { box, sent, timers } = outbox();
  const append = heartbeat(8, { entries: [{ index: 9, term: 3, kind: "noop", data: noData }] });
  for (const message of [heartbeat(7), heartbeat(8), append]) box.put(message, 0);
  expect([sent, timers.size]).toEqual([[heartbeat(7), append], 0]);
  box.put(heartbeat(9), 0);
  box.clear();
  expect(timers.size).toBe(0);
});
