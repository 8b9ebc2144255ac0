/**
 * Hands out ports that no other test gets, even in another process or another run of the tests.
 *
 * A process claims a block of ports by listening on the block's first port until it ends. All
 * blocks are below the range that the kernel uses for outgoing connections. Otherwise, a client of
 * another node could take the port of a node that is restarting.
 */
import { createServer } from "node:net";
import type { Server } from "node:net";

const firstPort = 20_000;
const blockLength = 50;
const blockCount = 250;

/** The ports of this process's newest block that haven't been handed out. */
let spare: number[] = [];

/** A free port of 127.0.0.1. */
export async function freePort(): Promise<number> {
  return freePorts(1);
}

/** The first of `count` free ports in a row, for a command that takes a base port. */
export async function freePorts(count: number): Promise<number> {
  for (let attempt = 0; attempt < 1000; attempt += 1) {
    if (spare.length < count) await claimBlock();
    const ports = spare.splice(0, count);
    const free = await Promise.all(ports.map(isFree));
    if (ports[0] !== undefined && ports.length === count && free.every(Boolean)) return ports[0];
  }
  throw new Error(`found no ${count} free ports in a row`);
}

/** Claims a random block, unless another process has it. */
async function claimBlock(): Promise<void> {
  const first = firstPort + blockLength * Math.floor(Math.random() * blockCount);
  const claim = await listenOn(first);
  if (claim === undefined) return;
  claim.unref();
  spare = Array.from({ length: blockLength - 1 }, (_, at) => first + 1 + at);
}

/** A program that isn't a test may listen anywhere. */
async function isFree(port: number): Promise<boolean> {
  const server = await listenOn(port);
  if (server !== undefined) await new Promise((resolve) => server.close(resolve));
  return server !== undefined;
}

async function listenOn(port: number): Promise<Server | undefined> {
  return new Promise((resolve) => {
    const server = createServer((socket) => socket.destroy());
    server.once("error", () => {
      resolve(undefined);
    });
    server.listen(port, "127.0.0.1", () => {
      resolve(server);
    });
  });
}
