/**
 * A TCP proxy on 127.0.0.1 that simulates high latency or low bandwidth. Unlike tcp-proxy.ts, it
 * holds any number of bytes, so only the windows of its users limit what is in flight.
 */
import { once } from "node:events";
import { connect, createServer } from "node:net";
import type { AddressInfo, Socket } from "node:net";

/** May be changed while the link is in use. The rate applies to each direction of a connection. */
export interface LinkShape {
  roundTripMs: number;
  bytesPerSecond?: number;
}

export interface LongLink {
  readonly address: string;
  /** The bytes that were sent: in all, and at most within the time of one round trip. */
  readonly bytes: { readonly total: number; readonly roundTripMax: number };
  close(): void;
}

/** Timers are late by this much on average. */
const earlyMs = 0.4;

function carry(from: Socket, to: Socket, shape: LinkShape): void {
  const queue: { readonly dueMs: number; readonly part: Buffer | undefined }[] = [];
  let freeMs = 0;
  const deliver = (): void => {
    for (let [next] = queue; next !== undefined && !to.destroyed; [next] = queue) {
      const waitMs = next.dueMs - performance.now();
      if (waitMs > earlyMs) {
        setTimeout(deliver, waitMs);
        return;
      }
      queue.shift();
      if (next.part === undefined) to.destroySoon();
      else to.write(next.part);
    }
  };
  const put = (part?: Buffer): void => {
    const sendMs = (1000 * (part?.length ?? 0)) / (shape.bytesPerSecond ?? Infinity);
    freeMs = Math.max(freeMs, performance.now()) + sendMs;
    if (queue.push({ part, dueMs: freeMs + shape.roundTripMs / 2 }) === 1) deliver();
  };
  from.on("data", (chunk: Buffer) => {
    const partBytes = Math.ceil((shape.bytesPerSecond ?? Infinity) / 20);
    for (let at = 0; at < chunk.length; at += partBytes) put(chunk.subarray(at, at + partBytes));
  });
  // An error is followed by `close`.
  from.on("error", () => undefined).on("close", () => put());
}

/** @param target `127.0.0.1:port` */
export async function longLink(target: string, shape: LinkShape): Promise<LongLink> {
  const sockets = new Set<Socket>();
  const bytes = { total: 0, roundTripMax: 0 };
  let round = { sinceMs: 0, total: 0 };
  const count = ({ length }: Buffer): void => {
    const nowMs = performance.now();
    if (nowMs - round.sinceMs > shape.roundTripMs) round = { sinceMs: nowMs, total: bytes.total };
    bytes.total += length;
    bytes.roundTripMax = Math.max(bytes.roundTripMax, bytes.total - round.total);
  };
  const server = createServer({ noDelay: true }, (near) => {
    const far = connect({ host: "127.0.0.1", port: Number(target.split(":")[1]), noDelay: true });
    carry(near, far, shape);
    carry(far, near, shape);
    for (const socket of [near, far]) {
      sockets.add(socket);
      socket.on("data", count).on("close", () => sockets.delete(socket));
    }
  });
  await once(server.listen(0, "127.0.0.1"), "listening");
  return {
    address: `127.0.0.1:${(server.address() as AddressInfo).port}`,
    bytes,
    close() {
      server.close();
      for (const socket of sockets) socket.destroy();
    },
  };
}
