/** The streams that peers open to a transport, without a network. */
import { EventEmitter } from "node:events";

import { status } from "@grpc/grpc-js";
import { expect, onTestFinished, test } from "vitest";

import type { NodeInfo } from "../../../../src/replica/transport.ts";
import { handshakeMetadata } from "../../../../src/rpc/peer/peer-handshake.ts";
import type { PeerStreamKind } from "../../../../src/rpc/peer/peer-handshake.ts";
import { PeerTransport } from "../../../../src/rpc/peer/peer-transport.ts";
import { encodeMessage } from "../../../../src/rpc/peer/raft-codec.ts";
import { ManualClock } from "../../client/manual-clock.ts";
import { testClusterId } from "./peer-net.ts";

function memberOf(digit: number): NodeInfo {
  const id = `00000000-0000-4000-8000-00000000000${digit}`;
  const rpcAddr = `127.0.0.1:840${digit}`;
  return { id, name: `n${digit}`, rpcAddr, httpAddr: "", tags: {}, format: 12 };
}

const [self, peer, other] = [memberOf(1), memberOf(2), memberOf(3)];
/** The peer at an address that a transport never dials. */
const undialled = { ...peer, rpcAddr: "127.0.0.1:0" };

/** A stream from a peer. */
class Call extends EventEmitter {
  /** The status with which the transport has ended the stream. */
  code: status | undefined;
  isAccepted = false;

  constructor() {
    super();
    this.on("error", ({ code }: { readonly code: status }) => (this.code = code));
  }

  getPeer(): string {
    return "somewhere";
  }

  sendMetadata(): void {
    this.isAccepted = true;
  }

  end(): void {
    this.code ??= status.OK;
  }

  say(term: number): void {
    this.emit("data", encodeMessage({ type: "timeoutNow", from: "", to: "", term }));
  }
}

function world(inboundCountMax = 8) {
  const clock = new ManualClock();
  const transport = new PeerTransport({
    self: () => self,
    clusterId: () => testClusterId,
    clock,
    random: { next: () => 0, uuid: () => "" },
    logger: { info: () => undefined, warn: () => undefined },
    options: { inboundCountMax },
  });
  onTestFinished(async () => transport.close());
  const terms: number[] = [];
  transport.onMessage(({ term }) => terms.push(term));
  const open = (from = peer, lane: PeerStreamKind = "control"): Call => {
    const metadata = handshakeMetadata({ clusterId: testClusterId, from, to: self.id, lane });
    const call = Object.assign(new Call(), { metadata });
    transport.accept(call as never);
    return call;
  };
  return { clock, transport, terms, open };
}

test("a stream that was replaced delivers nothing, and its end doesn't affect the newer one", () => {
  const { transport, terms, open } = world();
  const [older, newer] = [open(), open()];
  older.say(1);
  for (const event of ["end", "cancelled", "close"]) older.emit(event);
  newer.say(2);
  expect([terms, newer.code]).toEqual([[2], undefined]);
  expect(transport.lastContact(peer.id)).toBeDefined();
});

test.each(["end", "cancelled", "close", "data"])(
  "a stream that ends with the event %s frees its place",
  (event) => {
    const { transport, terms, open } = world(1);
    const call = open();
    // As data, these bytes are a malformed message.
    call.emit(event, Buffer.from([0xff]));
    call.say(1);
    expect([terms, transport.lastContact(peer.id)]).toEqual([[], undefined]);
    expect(open(other).isAccepted).toBe(true);
  },
);

test("a stream that its peer ends is ended by this node, too", () => {
  const call = world().open();
  call.emit("end");
  expect(call.code).toBe(status.OK);
});

test("a handshake counts as contact, which is kept while the node is a peer or has a stream", async () => {
  const { clock, transport, open } = world();
  const heardMs = clock.now();
  const [control, bulk] = [open(), open(peer, "bulk")];
  await clock.advance(10);
  control.emit("close");
  expect(transport.lastContact(peer.id)).toBe(heardMs);
  transport.setPeers([undialled]);
  bulk.emit("close");
  expect(transport.lastContact(peer.id)).toBe(heardMs);
  transport.setPeers([{ ...undialled, rpcAddr: "127.0.0.2:0" }]);
  expect(transport.lastContact(peer.id)).toBe(heardMs);
  transport.setPeers([]);
  expect(transport.lastContact(peer.id)).toBeUndefined();
});

test("a transport has two lanes for each peer, none for itself, and none for former peers", () => {
  const { clock, transport } = world();
  // Each lane has one timer, for its pause.
  transport.setPeers([{ ...self, rpcAddr: undialled.rpcAddr }, undialled]);
  expect(clock.timerCount).toBe(2);
  transport.setPeers([{ ...undialled, rpcAddr: "127.0.0.2:0" }]);
  expect(clock.timerCount).toBe(2);
  transport.setPeers([]);
  expect(clock.timerCount).toBe(0);
});

test("a handshake reports the caller's disk format", () => {
  const { transport, open } = world();
  const heard: NodeInfo[] = [];
  transport.onPeerAddress((member) => heard.push(member));
  open({ ...peer, format: 13 });
  expect(heard).toEqual([{ ...peer, format: 13, kafkaAddr: "", leaderZone: "", options: {} }]);
});

test("a handshake reports the caller's Kafka address", () => {
  const { transport, open } = world();
  const heard: NodeInfo[] = [];
  transport.onPeerAddress((member) => heard.push(member));
  open({ ...peer, kafkaAddr: "broker.test:9092" });
  expect(heard.map(({ kafkaAddr }) => kafkaAddr)).toEqual(["broker.test:9092"]);
});

test("a handshake with an invalid HTTP address is refused", () => {
  expect(world().open({ ...peer, httpAddr: "nonsense" }).code).toBe(status.INVALID_ARGUMENT);
});

test("a closed transport ends its streams, refuses new ones, and leaves no timer", async () => {
  const { clock, transport, terms, open } = world();
  transport.setPeers([undialled]);
  const calls = [open(), open(other)];
  await transport.close();
  calls.push(open(peer, "bulk"));
  for (const call of calls) call.say(1);
  transport.setPeers([undialled]);
  expect(calls.map(({ code }) => code)).toEqual(calls.map(() => status.UNAVAILABLE));
  expect([terms, clock.timerCount]).toEqual([[], 0]);
});
