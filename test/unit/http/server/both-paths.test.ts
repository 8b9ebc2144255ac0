/**
 * The fast path and node:http get the same bytes, cut at the same places. They must give the same
 * answers, close at the same moment, and store the same records (ADR-0034).
 *
 * PROGLOG_FUZZ_SECONDS makes the test run that long, from the seed PROGLOG_FUZZ_SEED on.
 */
import { subscribe, unsubscribe } from "node:diagnostics_channel";
import { once } from "node:events";
import { connect } from "node:net";
import type { Socket } from "node:net";
import { setImmediate as nextTurn } from "node:timers/promises";
import { connect as connectSecurely } from "node:tls";

import { afterAll, beforeAll, expect, test } from "vitest";

import { systemClock } from "../../../../src/common/system.js";
import { Access } from "../../../../src/security/access.js";
import { SeededRandom } from "../../../../src/testing/seeded-random.js";
import { TlsFiles } from "../../../../src/wire/tls-files.js";
import { TestAuthority } from "../../../support/security/certificates.js";
import type { TlsParts } from "../../../support/security/certificates.js";
import { accessContent } from "../../../support/security/tokens.js";
import { startGateway } from "../harness.js";
import type { Gateway } from "../harness.js";
import { MemoryNode } from "../memory-services.js";
import { AppendBytes } from "./append-bytes.js";

const fuzzMs = Number(process.env["PROGLOG_FUZZ_SECONDS"] ?? 0) * 1000;
const firstSeed = Number(process.env["PROGLOG_FUZZ_SEED"] ?? 1);
const seedCount = 12;
const connectionsPerSeed = 25;

let tls: TlsParts;
/** The server's end of each connection, by the client's port. */
const accepted = new Map<number | undefined, Socket>();
/** The number of requests that node:http has read. */
let parsedCount = 0;

const channels = Object.entries({
  "net.server.socket": (message: unknown): void => {
    const { socket } = message as { socket: Socket };
    accepted.set(socket.remotePort, socket);
  },
  "http.server.request.start": (): void => void (parsedCount += 1),
});

beforeAll(async () => {
  tls = await (await TestAuthority.make()).node();
  for (const [name, listener] of channels) subscribe(name, listener);
});

afterAll(() => {
  for (const [name, listener] of channels) unsubscribe(name, listener);
});

interface Way {
  readonly isSecure: boolean;
  readonly oddness: number;
  readonly isFast: boolean;
}

/** Waits until each end has read all that the other has written, and nothing more happens. */
async function settle(client: Socket, server: Socket): Promise<void> {
  for (let calm = 0; calm < 8;) {
    await nextTurn();
    const isRead = server.bytesRead === client.bytesWritten;
    const isAnswered = client.bytesRead === server.bytesWritten;
    calm = client.destroyed || (server.writable && isRead && isAnswered) ? calm + 1 : 0;
  }
}

/** Sends the pieces one by one, and returns what came back after each. */
async function talk({ port }: Gateway, pieces: readonly string[], way: Way): Promise<string[]> {
  const raw = connect({ port, host: "127.0.0.1", noDelay: true }).on("error", () => undefined);
  await once(raw, "connect");
  const { localPort } = raw;
  while (!accepted.has(localPort)) await nextTurn();
  const server = accepted.get(localPort) as Socket;
  accepted.delete(localPort);
  const secure = { socket: raw, servername: "localhost", ca: tls.ca };
  const client = way.isSecure ? connectSecurely(secure) : raw;
  if (way.isSecure) await once(client, "secureConnect");
  let received = "";
  client
    .on("error", () => undefined)
    .on("data", (bytes: Buffer) => (received += bytes.toString("latin1")));
  const send = async (piece: string): Promise<string> => {
    // The timing of refused and pipelined requests depends on whether node:http reads the socket
    // directly, or through its events, as just after the fast path. A listener makes it use events.
    if (way.oddness > 0 && "parser" in server) server.once("data", () => undefined);
    received = "";
    client.write(piece, "latin1");
    await settle(raw, server);
    const timeless = received.replace(/(?<=Date: ).{25} GMT|(?<="timestamp":").{23}Z/g, "TIME");
    return client.destroyed ? `${timeless}CLOSED` : timeless;
  };
  // After any other request, the connection stays with node:http.
  if (!way.isFast) await send("GET /livez HTTP/1.1\r\nHost: a\r\n\r\n");
  const answers: string[] = [];
  for (const piece of pieces) if (!client.destroyed) answers.push(await send(piece));
  client.destroy();
  return answers;
}

/** Compares the paths on some connections. @returns How many answers the fast path gave. */
async function compare(seed: number): Promise<{ fast: number; all: number }> {
  const random = new SeededRandom(seed);
  const oddness = [0, 0.03, 0.1, 0.2][seed % 4] ?? 0;
  const isSecure = seed % 8 === 0;
  const allowedOrigins = [[], ["*"], ["https://page.example"]][seed % 3] ?? [];
  const limits = oddness > 0 && random.chance(0.3) ? { recordBytesMax: 1024 } : {};
  const access = random.chance(0.7) ? new Access(accessContent) : undefined;
  const files = isSecure || random.chance(0.3) ? new TlsFiles(tls, systemClock) : undefined;
  const start = async (): Promise<Gateway> =>
    startGateway({ allowedOrigins, ...limits }, new MemoryNode(), access, systemClock, files);
  const [fast, normal] = [await start(), await start()];
  const leader = { id: "2", name: "two", rpcAddr: "127.0.0.1:2", httpAddr: "127.0.0.1:3" };
  const counts = { fast: 0, all: 0 };
  for (let nth = 0; nth < connectionsPerSeed; nth += 1) {
    const pieces = new AppendBytes(random).pieces(oddness);
    const state = random.chance(oddness) ? random.integer(1, 2) : 0;
    for (const { node } of [fast, normal]) {
      if (state === 1) node.follow(leader);
      else node.lead();
      if (state === 2) node.state = "no-quorum";
    }
    const wanted = await talk(normal, pieces, { isSecure, oddness, isFast: false });
    parsedCount = 0;
    const answers = await talk(fast, pieces, { isSecure, oddness, isFast: true });
    const what = `seed ${seed}: ${JSON.stringify(pieces.map((piece) => piece.slice(0, 500)))}`;
    expect(answers, what).toEqual(wanted);
    expect(storedIn(fast), what).toEqual(storedIn(normal));
    const answerCount = answers.join("").split("X-Proglog-Node:").length - 1;
    counts.all += answerCount;
    counts.fast += Math.max(0, answerCount - parsedCount);
  }
  expect([...fast.errors, ...normal.errors]).toEqual([]);
  await Promise.all([fast.gateway.close(), normal.gateway.close()]);
  // The harness keeps each node until the test ends.
  for (const { node } of [fast, normal]) node.batches.length = 0;
  return counts;
}

/** The appends that reached the log since the last call, and where the log ends. */
function storedIn({ node }: Gateway): object {
  const appends = node.requests.splice(0).map((request) => {
    return { ...request, records: request.records.toString("latin1") };
  });
  return { appends, endOffset: node.endOffset };
}

test(
  "both paths give the same answers and store the same records",
  { timeout: fuzzMs + 120_000 },
  async () => {
    const endMs = performance.now() + fuzzMs;
    const counts = { seeds: 0, fast: 0, all: 0 };
    for (; counts.seeds < seedCount || performance.now() < endMs; counts.seeds += 1) {
      const { fast, all } = await compare(firstSeed + counts.seeds);
      counts.fast += fast;
      counts.all += all;
    }
    if (fuzzMs > 0) console.log(counts);
    // Both the fast path and the change to node:http have had their share.
    expect(counts.fast).toBeGreaterThan(counts.all / 5);
    expect(counts.fast).toBeLessThan(counts.all * 0.9);
  },
);
