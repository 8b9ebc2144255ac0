/** Deadlines that don't fit the 32 bits in which grpc-js computes them. */
import { once } from "node:events";
import { connect } from "node:http2";

import { status } from "@grpc/grpc-js";
import { expect, onTestFinished, test } from "vitest";

import { startLoopback } from "../loopback.ts";

const longTimeouts = ["720H", "27000H", "43200M", "2592000S", "4294968S"];

test("calls with timeouts of a month or more outlast one with a short timeout", async () => {
  const { address } = await startLoopback();
  const session = connect(`http://${address}`);
  onTestFinished(() => session.destroy());
  const watch = async (grpcTimeout: string): Promise<number> => {
    const stream = session.request({
      ":method": "POST",
      ":path": "/grpc.health.v1.Health/Watch",
      "content-type": "application/grpc",
      te: "trailers",
      "grpc-timeout": grpcTimeout,
    });
    stream.end(Buffer.alloc(5)).resume();
    let code: unknown;
    for (const event of ["response", "trailers"])
      stream.on(event, (headers: Record<string, unknown>) => (code ??= headers["grpc-status"]));
    await once(stream, "close");
    return Number(code);
  };
  const long = Promise.race(
    longTimeouts.map(async (timeout) =>
      watch(timeout).then(() => `the call with ${timeout} has ended`),
    ),
  );
  long.catch(() => undefined);
  expect(await Promise.race([long, watch("800m")])).toBe(status.DEADLINE_EXCEEDED);
});
