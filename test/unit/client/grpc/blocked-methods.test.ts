/** What a client does if a proxy refuses a method. */
import { Metadata } from "@grpc/grpc-js";
import { expect, test, vi } from "vitest";

import { readKey } from "../../../../src/client/grpc/keys/reads.ts";
import { resolveClientOptions } from "../../../../src/client/grpc/options.ts";
import { GrpcTransport } from "../../../../src/client/grpc/transport.ts";
import { Features } from "../../../../src/common/api/features.ts";
import { fromServiceError, statusOfPage } from "../../../../src/wire/call-errors.ts";
import { ManualClock } from "../manual-clock.ts";

const limits = { signal: new AbortController().signal, deadlineMs: 60_000, timeoutMs: 1000 };

function behindProxy(httpStatus: number) {
  const clock = new ManualClock();
  const asked: string[] = [];
  const call = async (name: string) => {
    if (name === "status") return { clusterId: null, term: 1, members: [], leader: null };
    asked.push(name);
    throw fromServiceError(
      Object.assign(new Error(), statusOfPage(httpStatus), { metadata: new Metadata() }),
    );
  };
  const channels = { to: () => ({ call }), keepOnly: vi.fn() } as never;
  const transport = new GrpcTransport(
    { ...resolveClientOptions({ servers: ["proxy.test:1"] }), clock },
    channels,
  );
  return { clock, asked, transport };
}

test.each([200, 401, 403, 404])(
  "after a page with %i, loops read keys for a while",
  async (status) => {
    const { clock, asked, transport } = behindProxy(status);
    const keys = { transport, features: new Features(clock) };
    for (const count of [1, 1, 2]) {
      const { isWhole = false } = (await readKey(keys, { key: "k" }, limits)) ?? {};
      expect([isWhole, asked.length]).toEqual([false, count]);
      await clock.advance(6000);
    }
  },
);

test.each([
  [403, "permission-denied"],
  [404, "not-found"],
])("a write whose method gets a page with %i isn't applied", (status, code) => {
  const page = Object.assign(new Error(), statusOfPage(status), { metadata: new Metadata() });
  expect(fromServiceError(page, "write")).toMatchObject({
    code,
    outcome: "not_applied",
    retryable: false,
    message: `A proxy has answered with the HTTP status ${status}`,
  });
});
