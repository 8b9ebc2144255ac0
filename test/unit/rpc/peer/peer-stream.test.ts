/** One outgoing stream to a peer, with a connection and a clock that the test controls. */
import { EventEmitter } from "node:events";

import { Metadata } from "@grpc/grpc-js";
import { expect, test } from "vitest";

import type { Message } from "../../../../src/raft/message.ts";
import { PeerStream } from "../../../../src/rpc/peer/peer-stream.ts";
import type { PeerStreamPort } from "../../../../src/rpc/peer/peer-stream.ts";
import type { ManagedChannel } from "../../../../src/wire/managed-channel.ts";
import { ManualClock, turns } from "../../client/manual-clock.ts";

/** A stream to the peer. It holds messages until the test takes them. */
class Link extends EventEmitter {
  readonly writable = true;
  readonly taken: (() => void)[] = [];
  isCancelled = false;
  isDropped = false;

  write(_wire: Buffer, done: () => void): boolean {
    this.taken.push(done);
    return true;
  }

  cancel(): void {
    this.isCancelled = true;
  }

  resume(): void {
    // Nothing arrives on this stream.
  }
}

const message: Message = { type: "timeoutNow", from: "a", to: "b", term: 1 };

class Dialled {
  readonly clock = new ManualClock();
  readonly links: Link[] = [];
  broken = 0;
  readonly lane: PeerStream;

  constructor(host = "10.0.0.1", changed: Partial<PeerStreamPort> = {}) {
    const port: PeerStreamPort = {
      clock: this.clock,
      random: { next: () => 1, uuid: () => "" },
      logger: { info: () => undefined, warn: () => undefined },
      limits: {
        queueBytesMax: 100,
        messageBytesMax: 100,
        backoffMsMin: 50,
        backoffMsMax: 500,
        handshakeMsMax: 3000,
      },
      greeting: () => new Metadata(),
      openChannel: () => this.#open(),
      isFound: async () => Promise.resolve(true),
      encode: () => Buffer.alloc(40),
      onBroken: () => (this.broken += 1),
      onRefused: () => undefined,
      ...changed,
    };
    const peer = { id: "b", name: "b", rpcAddr: `${host}:8400`, httpAddr: "" };
    this.lane = new PeerStream(port, peer, "control");
  }

  #open(): ManagedChannel {
    const link = new Link();
    this.links.push(link);
    const client = { makeBidiStreamRequest: () => link } as unknown as ManagedChannel["client"];
    const drop = async (): Promise<void> => {
      link.isDropped = true;
      return Promise.resolve();
    };
    return { client, drop, capacity: () => 1, receivedBytes: () => 0 };
  }

  /** The newest stream. */
  get link(): Link {
    const link = this.links.at(-1);
    if (link === undefined) throw new Error("Nothing is dialled.");
    return link;
  }

  /** How long the lane waits before it dials again. */
  async pauseMs(): Promise<number> {
    const { length } = this.links;
    for (let waitedMs = 0; waitedMs <= 1000; waitedMs += 50) {
      if (this.links.length > length) return waitedMs;
      await this.clock.advance(50);
    }
    throw new Error("It isn't dialled again.");
  }
}

test("a stream that the peer has answered stays open, and takes any number of messages", async () => {
  const { lane, link, links, clock } = new Dialled();
  expect(lane.send(message)).toBe(false);
  link.emit("metadata");
  await clock.advance(600_000);
  for (let count = 0; count < 20; count += 1) {
    expect([lane.send(message), lane.send(message), lane.send(message)]).toEqual([
      ...[true, true, false],
    ]);
    for (const done of link.taken.splice(0)) done();
  }
  expect([links.length, link.isCancelled]).toEqual([1, false]);
});

test("a peer that doesn't answer is dialled again, one stream at a time", async () => {
  const dialled = new Dialled();
  dialled.lane.hurry();
  await dialled.clock.advance(2999);
  expect(dialled.links).toHaveLength(1);
  await dialled.clock.advance(1);
  expect(dialled.link.isCancelled).toBe(true);
  expect(await dialled.pauseMs()).toBeGreaterThan(0);
  expect(dialled.links.map(({ isCancelled }) => isCancelled)).toEqual([true, false]);
  expect(dialled.broken).toBe(0);
});

test("pauses grow while a peer fails, and are short again after a stable stream", async () => {
  const dialled = new Dialled();
  const fail = async (): Promise<number> => {
    dialled.link.emit("error", new Error("refused"));
    return dialled.pauseMs();
  };
  const pauses = [await fail(), await fail(), await fail(), await fail(), await fail()];
  expect(pauses).toEqual([100, 200, 400, 500, 500]);
  dialled.link.emit("metadata");
  expect(await fail()).toBe(500);
  dialled.link.emit("metadata");
  await dialled.clock.advance(1000);
  const stable = dialled.link;
  stable.emit("error", new Error("reset"));
  expect(dialled.link, "the probe needs no pause").not.toBe(stable);
  expect([await fail(), await fail()]).toEqual([50, 200]);
  expect(dialled.broken).toBe(2);
});

test("the reason of a broken stream is logged again only after the stream was up", async () => {
  const events: string[] = [];
  const note = (_: object, event: string): void => void events.push(event);
  const dialled = new Dialled("10.0.0.1", { logger: { info: note, warn: note } });
  for (const isAnswered of [false, false, true, false]) {
    if (isAnswered) dialled.link.emit("metadata");
    dialled.link.emit("error", new Error("refused"));
    await dialled.pauseMs();
  }
  expect(events).toEqual(["peer-stream-down", "peer-stream-up", "peer-stream-down"]);
});

test("warns about a new peer after ten seconds, and about a broken stream at once", async () => {
  const warnings: string[] = [];
  const warn = (_: object, event: string): void => void warnings.push(event);
  const logger = { info: () => undefined, warn };
  const { clock } = new Dialled("10.0.0.1", { logger });
  await clock.advance(9999);
  expect(warnings).toEqual([]);
  await clock.advance(60_000);
  expect(warnings.splice(0)).toEqual(["peer-stream-down"]);
  const { link } = new Dialled("10.0.0.1", { logger });
  link.emit("metadata");
  link.emit("error", new Error("reset"));
  expect(warnings).toEqual(["peer-stream-down"]);
});

test("a call from the peer ends a pause, and otherwise changes nothing", async () => {
  const { lane, link, links, clock } = new Dialled();
  link.emit("end");
  expect(links).toHaveLength(1);
  lane.hurry();
  lane.hurry();
  expect(links).toHaveLength(2);
  links[1]?.emit("metadata");
  await clock.advance(10_000);
  lane.hurry();
  expect(links).toHaveLength(2);
  // A late event of the first stream doesn't affect the second.
  link.emit("error", new Error("cancelled"));
  expect(lane.send(message)).toBe(true);
});

test("a call from the peer starts no second stream while its name is looked up", async () => {
  const finds: ((isFound: boolean) => void)[] = [];
  const isFound = async (): Promise<boolean> => new Promise((resolve) => finds.push(resolve));
  const { lane, links } = new Dialled("peer.example", { isFound });
  lane.hurry();
  lane.hurry();
  for (const find of finds) find(true);
  await turns();
  expect([finds.length, links.length]).toEqual([1, 1]);
});

test("a lane that was closed dials no more", async () => {
  let find = (_isFound: boolean): void => undefined;
  const isFound = async (): Promise<boolean> => new Promise((resolve) => (find = resolve));
  const looking = new Dialled("peer.example", { isFound });
  looking.lane.hurry();
  await looking.lane.close();
  find(true);
  const paused = new Dialled();
  paused.link.emit("end");
  await paused.lane.close();
  const open = new Dialled();
  await open.lane.close();
  expect(open.link.isCancelled).toBe(true);
  open.link.emit("error", new Error("cancelled"));
  await turns();
  for (const { lane, clock } of [looking, paused, open]) {
    lane.hurry();
    await clock.advance(10_000);
    expect(clock.timerCount).toBe(0);
  }
  expect([looking, paused, open].map(({ links }) => links.length)).toEqual([0, 1, 1]);
});

test("a lane tries again until the name resolves and the node has a cluster", async () => {
  const world = { isFound: false, hasCluster: false };
  const { lane, links, clock } = new Dialled("peer.example", {
    isFound: async () => Promise.resolve(world.isFound),
    greeting: () => (world.hasCluster ? new Metadata() : undefined),
  });
  await clock.advance(2000);
  world.isFound = true;
  await clock.advance(2000);
  expect(links).toHaveLength(0);
  world.hasCluster = true;
  await clock.advance(500);
  expect(links).toHaveLength(1);
  // A call from the peer ends a pause for a name, too.
  links[0]?.emit("end");
  lane.hurry();
  await turns();
  expect(links).toHaveLength(2);
});

test("a broken stream leaves no connection, timer or bytes that affect the next stream", async () => {
  const dialled = new Dialled();
  const { lane, link: old, clock } = dialled;
  const sendThree = (): boolean[] => [lane.send(message), lane.send(message), lane.send(message)];
  old.emit("metadata");
  sendThree();
  old.emit("error", new Error("reset"));
  old.emit("end");
  expect([old.isDropped, dialled.broken, clock.timerCount]).toEqual([true, 1, 1]);
  await dialled.pauseMs();
  old.emit("metadata");
  expect(clock.timerCount, "the new handshake still has its time limit").toBe(1);
  dialled.link.emit("metadata");
  expect(sendThree()).toEqual([true, true, false]);
  for (const done of old.taken) done();
  expect(lane.send(message)).toBe(false);
  await lane.close();
  expect(dialled.link.isDropped).toBe(true);
});

test("a stream that fails before its handshake leaves only the timer of its pause", () => {
  const { link, clock } = new Dialled();
  link.emit("error", new Error("refused"));
  expect(clock.timerCount).toBe(1);
});

test("a message of exactly the largest size is sent, and fills the queue", () => {
  const { lane, link } = new Dialled("10.0.0.1", { encode: () => Buffer.alloc(100) });
  link.emit("metadata");
  expect([lane.send(message), lane.send(message)]).toEqual([true, false]);
});

test("a refusal is reported, but a reset, a slow handshake or a closed lane isn't", async () => {
  let refusals = 0;
  const dialled = new Dialled("10.0.0.1", { onRefused: () => (refusals += 1) });
  const { link: slow, clock, lane } = dialled;
  await clock.advance(3000);
  slow.emit("error", new Error("cancelled"));
  await dialled.pauseMs();
  dialled.link.emit("metadata");
  dialled.link.emit("error", new Error("reset"));
  expect(refusals).toBe(0);
  await dialled.pauseMs();
  dialled.link.emit("error", new Error("refused"));
  expect(refusals).toBe(1);
  await dialled.pauseMs();
  await lane.close();
  dialled.link.emit("error", new Error("cancelled"));
  expect(refusals).toBe(1);
});

test.each([
  ["succeeds", 0],
  ["gets no answer", 1],
])("if the attempt after a refused probe %s, there are %i reports", async (next, expected) => {
  let refusals = 0;
  const dialled = new Dialled("10.0.0.1", { onRefused: () => (refusals += 1) });
  dialled.link.emit("metadata");
  await dialled.clock.advance(1000);
  for (const why of ["reset", "refused"]) dialled.link.emit("error", new Error(why));
  await dialled.clock.advance(90);
  if (next === "succeeds") dialled.link.emit("metadata");
  await dialled.clock.advance(20);
  expect(refusals).toBe(expected);
});
