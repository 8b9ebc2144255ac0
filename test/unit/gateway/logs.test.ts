/** How a gateway finds named logs, and what it tells the members about them. */
import { expect, onTestFinished, test } from "vitest";

import type { WhichLog } from "../../../src/client/grpc/node-calls.ts";
import { ProglogError } from "../../../src/common/errors.ts";
import { systemBudget, systemClock, systemRandom } from "../../../src/common/system.ts";
import { GatewayLogs } from "../../../src/gateway/logs.ts";
import { GatewayMembers } from "../../../src/gateway/members.ts";
import type { LogDescription } from "../../../src/service/api.ts";
import { recordsOf } from "../rpc/loopback.ts";
import { GatewayWorld } from "./gateway-world.ts";

const places = { startOffset: 0, endOffset: 0, bytes: 0, retentionBytes: 0, retentionMs: 0 };
const orders: LogDescription = { name: "orders", id: 7, ...places };

/** A gateway to one member. `named` has the logs that its requests have named. */
async function begin(findLog: () => Promise<LogDescription>) {
  const world = new GatewayWorld(1);
  const named: WhichLog[] = [];
  const [to, produce] = [world.to.bind(world), world.produce.bind(world)];
  world.answers.findLog = findLog;
  world.to = (address) => ({
    ...to(address),
    read: async (request, limits) => {
      named.push(request);
      return to(address).read(request, limits);
    },
  });
  world.produce = async (leader, request) => {
    named.push(request);
    return produce(leader, request);
  };
  const common = { channels: world, clock: systemClock, random: systemRandom };
  const logger = { info: () => undefined, warn: () => undefined };
  const members = new GatewayMembers({ ...common, join: ["cluster:1"], logger });
  members.start();
  onTestFinished(() => members.close());
  await expect.poll(() => members.answeringCount, { timeout: 10_000 }).toBe(1);
  const parts = {
    budget: systemBudget,
    ...common,
    members,
    nodeName: "gw",
    requestTimeoutMs: 5000,
    peers: world,
  };
  return { logs: new GatewayLogs(parts), named };
}

test("reads and appends carry the name that the gateway was asked for", async () => {
  const { logs, named } = await begin(async () => Promise.resolve(orders));
  const { id } = await logs.find("orders");
  await logs.records(id).read(0);
  await logs.records(id).produce({ records: recordsOf("a") });
  await logs.records(id, "audit").read(0);
  expect(named).toMatchObject(
    ["orders", "orders", "audit"].map((logName) => ({ log: 7, logName })),
  );
});

test("a caller isn't told that its log is missing by a look-up that began before its call", async () => {
  const answers = [undefined, orders];
  const { logs } = await begin(async () => {
    const log = answers.shift();
    return log ?? Promise.reject(new ProglogError("unknown-log", "There is no such log."));
  });
  const found = await Promise.allSettled([1, 2, 3].map(async () => logs.find("orders")));
  expect(found).toMatchObject([
    { reason: { code: "unknown-log" } },
    { value: orders },
    { value: orders },
  ]);
});
