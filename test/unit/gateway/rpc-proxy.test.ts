/** A gateway's gRPC port, with real sockets, members that echo, and a clock that the test moves. */
import { once } from "node:events";
import { connect, createServer, Socket } from "node:net";
import type { AddressInfo } from "node:net";

import { describe, expect, onTestFinished, test } from "vitest";

import type { Upstream } from "../../../src/gateway/members.ts";
import { RpcProxy } from "../../../src/gateway/rpc-proxy.ts";
import type { RpcProxyParts } from "../../../src/gateway/rpc-proxy.ts";
import type { Protection } from "../../../src/wire/anonymous-probe.ts";
import { ManualClock } from "../client/manual-clock.ts";
import { eventually } from "../http/harness.ts";

/** A member that sends its name, then echoes, and never closes a connection by itself. */
async function startMember(name: string) {
  const sockets: Socket[] = [];
  const server = createServer({ allowHalfOpen: true }, (socket) => {
    sockets.push(socket.on("error", () => undefined));
    socket.write(name);
    socket.pipe(socket, { end: false });
  });
  await once(server.listen(0, "127.0.0.1"), "listening");
  onTestFinished(() => {
    server.close();
    for (const socket of sockets) socket.destroy();
  });
  const { port } = server.address() as AddressInfo;
  const rpcAddr = `127.0.0.1:${port}`;
  const as = (role: Upstream["role"], isFit = true): Upstream => ({ rpcAddr, role, isFit });
  // A restart ends the connections of earlier probes.
  const probed = { answer: "open" as Protection, count: 0, restartCount: 0 };
  return { server, sockets, as, rpcAddr, probed };
}

async function begin(parts: Partial<RpcProxyParts> = {}) {
  const [a, b] = [await startMember("a"), await startMember("b")];
  const members = { upstreams: [a.as("leader"), b.as("follower")] };
  const clock = new ManualClock();
  const events: string[] = [];
  const note = (_: object, event: string): void => void events.push(event);
  const proxy = new RpcProxy({
    members: () => members,
    admit: async () => true,
    logger: { warn: note, error: note },
    isProtected: () => false,
    probe: (rpcAddr) => {
      const { probed } = rpcAddr === a.rpcAddr ? a : b;
      const { answer, restartCount } = probed;
      let isClosed = false;
      probed.count += 1;
      const isConnected = () => !isClosed && probed.restartCount === restartCount;
      return { answer: Promise.resolve(answer), isConnected, close: () => (isClosed = true) };
    },
    connect,
    clock,
    ...parts,
  });
  const address = await proxy.listen("127.0.0.1", 0);
  onTestFinished(async () => proxy.close());
  const dial = () => {
    const socket = connect({ ...address, allowHalfOpen: true }).on("error", () => undefined);
    onTestFinished(() => void socket.destroy());
    let text = "";
    socket.on("data", (data) => (text += String(data)));
    return {
      socket,
      gets: async (all: string) => eventually(() => text === all, "the client gets the bytes"),
      ends: async () => eventually(() => !socket.readable, "the connection ends"),
    };
  };
  const isEmpty = async () => eventually(() => proxy.connectionCount === 0, "none is left");
  return { a, b, members, clock, events, proxy, dial, isEmpty };
}

test("passes all bytes to the first member and back, even after the client has ended its side", async () => {
  const { dial, b } = await begin();
  const client = dial();
  const text = "0123456789".repeat(200_000);
  client.socket.end(text);
  await client.gets(`a${text}`);
  expect(b.sockets).toEqual([]);
});

test("tries the next member if one refuses the connection", async () => {
  const { dial, a } = await begin();
  a.server.close();
  const client = dial();
  client.socket.write("early");
  await client.gets("bearly");
});

test("tries the next member if one doesn't accept the connection in time", async () => {
  const stuck = new Socket();
  let count = 0;
  const { dial, clock } = await begin({ connect: (to) => (count++ === 0 ? stuck : connect(to)) });
  const client = dial();
  await eventually(() => count === 1, "the proxy dials");
  await clock.advance(2000);
  await client.gets("b");
  expect(stuck.destroyed).toBe(true);
});

test.each(["no member answers", "the limit is reached"])(
  "closes new connections if %s, and logs that once",
  async (why) => {
    const { dial, members, events, a } = await begin({ admit: async () => !why.includes("limit") });
    if (why.includes("member")) members.upstreams = [];
    await dial().ends();
    await dial().ends();
    expect([events, a.sockets]).toEqual([["rpc-proxy-refused"], []]);
  },
);

test.each(["client", "member"])("closes a connection that the %s leaves half-open", async (who) => {
  const { dial, a, clock, isEmpty } = await begin();
  const client = dial();
  await client.gets("a");
  const sides = [client.socket, ...a.sockets];
  const [staying, ending] = who === "client" ? sides : sides.reverse();
  ending?.end();
  await eventually(() => staying?.readableEnded === true, "the end is passed on");
  await clock.advance(6000);
  await isEmpty();
});

test.each(["client", "member"])("closes the other side after a reset by the %s", async (who) => {
  const { dial, a, isEmpty } = await begin();
  const client = dial();
  await client.gets("a");
  const sides = [client.socket, ...a.sockets];
  const [resetting, other] = who === "client" ? sides : sides.reverse();
  resetting?.resetAndDestroy();
  await eventually(() => other?.readable === false, "the other side ends");
  await isEmpty();
});

test.each(["silent", "cut off", "stuck"])(
  "moves the clients of a %s member to the leader",
  async (how) => {
    const { dial, a, b, members, clock, events } = await begin();
    const client = dial();
    await client.gets("a");
    const former = how === "stuck" ? a.as("follower", false) : a.as("leaderless");
    members.upstreams = [b.as("leader"), ...(how === "silent" ? [] : [former])];
    await clock.advance(2000);
    await client.ends();
    await dial().gets("b");
    expect(events).toEqual(["rpc-proxy-disconnected"]);
  },
);

test("keeps a connection through a slow leader, a lost quorum, an election and short silences", async () => {
  const { dial, a, b, members, clock } = await begin();
  const client = dial();
  await client.gets("a");
  const elected = [b.as("leader"), a.as("follower")];
  for (const lasting of [[], [b.as("follower")], [a.as("leaderless")], elected]) {
    members.upstreams = lasting;
    await clock.advance(10_000);
    members.upstreams = [b.as("leader")];
    await clock.advance(1000);
  }
  client.socket.write("!");
  await client.gets("a!");
});

test("keeps a connection while all members are slow, even if the leader is fit at times", async () => {
  const { dial, a, b, members, clock } = await begin();
  const client = dial();
  await client.gets("a");
  for (let round = 0; round < 5; round += 1) {
    members.upstreams = [b.as("leader", false), a.as("follower", false)];
    await clock.advance(5000);
    members.upstreams = [b.as("leader"), a.as("follower", false)];
    await clock.advance(1000);
  }
  client.socket.write("!");
  await client.gets("a!");
});

test("a gateway that lets anybody in doesn't probe its members", async () => {
  const { dial, a, clock, events } = await begin();
  await clock.advance(10_000);
  await dial().gets("a");
  expect([a.probed.count, events]).toEqual([0, []]);
});

describe("a gateway that refuses anonymous callers", () => {
  /** The gateway becomes protected after its start, so that the first probes get these answers. */
  async function beginWith(ofLeader: Protection, ofFollower = ofLeader) {
    const gateway = { isProtected: false };
    const scene = await begin({ isProtected: () => gateway.isProtected });
    scene.a.probed.answer = ofLeader;
    scene.b.probed.answer = ofFollower;
    gateway.isProtected = true;
    return { ...scene, gateway };
  }

  test("passes no byte to or from open members, not even before its first check", async () => {
    const { dial, a, b, events } = await beginWith("open");
    const client = dial();
    client.socket.write("secret");
    await client.ends();
    await client.gets("");
    await eventually(() => b.sockets[0]?.readable === false, "the last member's side ends");
    expect([...a.sockets, ...b.sockets].map(({ bytesRead }) => bytesRead)).toEqual([0, 0]);
    expect(events).toEqual(["rpc-proxy-member-open", "rpc-proxy-member-open", "rpc-proxy-refused"]);
  });

  test("reports an open member before any client connects, and once a minute", async () => {
    const { clock, events } = await beginWith("open", "protected");
    await clock.advance(50_000);
    expect(events).toEqual(["rpc-proxy-member-open"]);
    await clock.advance(30_000);
    expect(events).toHaveLength(2);
  });

  test("uses a protected follower instead of an open leader, even if it's unfit", async () => {
    const { dial, a, b, members, clock } = await beginWith("open", "protected");
    members.upstreams = [a.as("leader"), b.as("follower", false)];
    const client = dial();
    await client.gets("b");
    await clock.advance(10_000);
    client.socket.write("!");
    await client.gets("b!");
  });

  test("probes each protected member once, and logs nothing", async () => {
    const { dial, a, b, clock, events } = await beginWith("protected");
    await Promise.all([dial().gets("a"), dial().gets("a")]);
    await clock.advance(100_000);
    await dial().gets("a");
    expect([a.probed.count, b.probed.count, events]).toEqual([1, 1, []]);
  });

  test.each(["restart", "silence"])("notices a member that is open after a %s", async (how) => {
    const { dial, a, b, members, clock } = await beginWith("protected");
    await dial().gets("a");
    a.probed.answer = "open";
    if (how === "restart") a.probed.restartCount += 1;
    else {
      members.upstreams = [b.as("follower")];
      await clock.advance(500);
      members.upstreams = [a.as("leader"), b.as("follower")];
    }
    await dial().gets("b");
  });

  test("uses a member as soon as it's protected", async () => {
    const { dial, a } = await beginWith("open");
    await dial().ends();
    a.probed.answer = "protected";
    await dial().gets("a");
  });

  test("passes connections on if it can't tell, and warns once", async () => {
    const { dial, clock, events } = await beginWith("unknown");
    await dial().gets("a");
    await clock.advance(100_000);
    await dial().gets("a");
    expect(events).toEqual(["rpc-proxy-unchecked"]);
  });

  test("still avoids open members after they were silent", async () => {
    const { dial, a, b, members, clock } = await beginWith("open");
    await clock.advance(1000);
    const { upstreams } = members;
    members.upstreams = [];
    await clock.advance(2000);
    members.upstreams = upstreams;
    a.probed.answer = b.probed.answer = "unknown";
    await dial().ends();
  });

  test("waits for a late answer, and refuses the connection if none comes", async () => {
    const { dial, a, b } = await beginWith("late");
    await dial().ends();
    expect([a.probed.count, b.probed.count]).toEqual([5, 1]);
    a.probed.answer = "protected";
    await dial().gets("a");
  });

  test("still avoids an open member if a later probe fails", async () => {
    const { dial, a, clock } = await beginWith("open");
    await clock.advance(1000);
    a.probed.answer = "unknown";
    await clock.advance(5000);
    await dial().ends();
  });

  test.each(["open", "protected"] as const)(
    "that was open before keeps a connection only if its member is protected soon: %s",
    async (later) => {
      const { dial, a, b, gateway, clock, events } = await beginWith("open");
      gateway.isProtected = false;
      const client = dial();
      await client.gets("a");
      gateway.isProtected = true;
      await clock.advance(2000);
      a.probed.answer = b.probed.answer = later;
      await clock.advance(5000);
      client.socket.write("!");
      await (later === "open" ? client.ends() : client.gets("a!"));
      expect(events).toHaveLength(later === "open" ? 2 : 0);
    },
  );
});

test("closes both sides of its connections when it stops", async () => {
  const { dial, a, proxy } = await begin();
  const client = dial();
  await client.gets("a");
  await proxy.close();
  await client.ends();
  await eventually(() => a.sockets[0]?.readable === false, "the member's side ends");
});

test.each([
  ["three members at most", false, 3],
  ["no further member once its client has gone", true, 1],
])("offers a connection to %s", async (_, isGone, expected) => {
  let count = 0;
  const neverAccept = (): Socket => {
    count += 1;
    return new Socket();
  };
  const { dial, a, members, clock, proxy, isEmpty } = await begin({ connect: neverAccept });
  members.upstreams = Array.from({ length: 5 }, () => a.as("follower"));
  dial();
  await eventually(() => count === 1, "the proxy dials");
  if (isGone) await proxy.close();
  for (let nth = 0; nth < 5; nth += 1) await clock.advance(2000);
  await isEmpty();
  expect(count).toBe(expected);
});
