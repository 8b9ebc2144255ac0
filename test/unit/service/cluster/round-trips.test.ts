/**
 * How long members take to confirm what a leader sends, measured from its messages and their
 * answers.
 */
import { expect, test } from "vitest";

import type { AppendEntriesRequest, Entry, Message } from "../../../../src/raft/message.ts";
import type { Transport } from "../../../../src/replica/transport.ts";
import { RoundTrips } from "../../../../src/service/cluster/round-trips.ts";
import { manualClock } from "../../storage/simulated.ts";

/** A leader's transport to n2, with a clock that the test moves. */
function world() {
  const clock = manualClock();
  let deliver: (message: Message) => void = () => undefined;
  const trips = new RoundTrips(clock);
  const transport: Transport = trips.over({
    send: () => true,
    setPeers: () => undefined,
    onMessage: (receive) => (deliver = receive),
    onUnreachable: () => undefined,
    lastContact: () => undefined,
    close: async () => Promise.resolve(),
  });
  transport.onMessage(() => undefined);
  const common = { from: "n1", to: "n2", term: 1, round: 0 };
  return {
    trips,
    transport,
    pass: clock.advance,
    /** Sends the entries after `prevIndex`, or a heartbeat. */
    send: (prevIndex: number, count = 0) => {
      const entry: Entry = { index: 1, term: 1, kind: "noop", data: Buffer.alloc(0) };
      const entries = Array.from({ length: count }, () => entry);
      const rest = { prevIndex, prevTerm: 1, entries, commitIndex: 0 };
      const request: AppendEntriesRequest = { ...common, type: "appendRequest", ...rest };
      transport.send(request);
    },
    confirm: (index: number, rejected = false) => {
      const rest = { index, rejected, conflictTerm: 0, conflictIndex: 0 };
      deliver({ ...common, from: "n2", to: "n1", type: "appendResponse", ...rest });
    },
  };
}

test("times one message until the member has confirmed all of its entries", () => {
  const { trips, pass, send, confirm } = world();
  expect(trips.of("n2")).toBeUndefined();
  send(0, 5);
  pass(1);
  send(5, 5);
  pass(2);
  confirm(3);
  expect(trips.of("n2")).toBeUndefined();
  pass(1);
  confirm(5);
  expect(trips.of("n2")).toBe(4);
});

test("times heartbeats while nothing is appended", () => {
  const { trips, pass, send, confirm } = world();
  send(7);
  pass(2);
  confirm(7);
  expect(trips.of("n2")).toBe(2);
  send(7);
  pass(3);
  confirm(7);
  expect(trips.of("n2")).toBe(3);
});

test("times another message if the member never confirms the first", () => {
  const { trips, pass, send, confirm } = world();
  send(0, 5);
  pass(5);
  confirm(0, true);
  pass(10_000);
  send(0, 2);
  pass(1);
  confirm(2);
  expect(trips.of("n2")).toBe(1);
});

test("forgets members that have left", () => {
  const { trips, transport, send, confirm } = world();
  send(0, 1);
  confirm(1);
  transport.setPeers([]);
  expect(trips.of("n2")).toBeUndefined();
});
