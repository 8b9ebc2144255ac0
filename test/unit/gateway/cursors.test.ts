/** Cursors as a gateway serves them: members answer, and only the leader changes a cursor. */
import { expect, onTestFinished, test } from "vitest";

import { ProglogError } from "../../../src/common/errors.ts";
import { systemBudget, systemClock, systemRandom } from "../../../src/common/system.ts";
import { gatewayCall } from "../../../src/gateway/call.ts";
import { GatewayLogs } from "../../../src/gateway/logs.ts";
import { GatewayMembers } from "../../../src/gateway/members.ts";
import type { ClusterService, CursorDescription } from "../../../src/service/api.ts";
import { anybody } from "../service/calls.ts";
import type { Answers } from "../service/calls.ts";
import { GatewayWorld } from "./gateway-world.ts";

const billing = { log: "default", name: "billing" } as const;
const claim = { ...billing, type: "claim", holder: "one", waitMs: 60_000 } as const;
const described: CursorDescription = {
  ...billing,
  id: 1,
  offset: 3,
  lag: 7,
  holder: null,
  epoch: 0,
  movedAt: "",
};

/**
 * A gateway to three members. `changeCursor` is what a member does when it is asked for a change.
 */
async function begin(changeCursor: NonNullable<Answers["changeCursor"]>) {
  const world = new GatewayWorld(3);
  const common = { channels: world, clock: systemClock, random: systemRandom };
  const logger = { info: () => undefined, warn: () => undefined };
  const options = { askMs: 20, urgentAskMs: 5, joinMs: 40 };
  const members = new GatewayMembers({ ...common, join: ["cluster:1"], logger, options });
  members.start();
  onTestFinished(() => members.close());
  await expect.poll(() => members.answeringCount).toBe(3);
  const parts = { ...common, members, nodeName: "gw", requestTimeoutMs: 500 };
  const logs = new GatewayLogs({ budget: systemBudget, ...parts, peers: world });
  world.answers.changeCursor = changeCursor;
  const cluster = {} as ClusterService;
  return { world, call: gatewayCall({ logs, cluster, members, peers: world }) };
}

test("the leader learns that the caller of a waiting claim has left", async () => {
  const leaving = new AbortController();
  const heard: unknown[] = [];
  const { call } = await begin(async (request, _, terms) => {
    expect(request).toEqual(claim);
    leaving.abort();
    heard.push(terms?.signal?.aborted, terms?.isForwarded);
    return described;
  });
  await call("changeCursor", claim, { ...anybody, signal: leaving.signal });
  expect(heard).toEqual([true, true]);
});

test.each(["outcome-unknown", "unavailable"] as const)(
  "a change follows the leader, and isn't sent again if it may have been made (%s)",
  async (code) => {
    const asked: string[] = [];
    const { world, call } = await begin(async (_, rpcAddr) => {
      const id = world.members.find((member) => member.rpcAddr === rpcAddr)?.id ?? "";
      asked.push(id);
      if (id === "id-2") {
        world.elect(world.member(2));
        throw new ProglogError(code, "The connection broke.", { outcome: "unknown" });
      }
      world.kill(world.member(0));
      world.elect(world.member(1));
      throw new ProglogError("unavailable", "The node stops.", { outcome: "not_applied" });
    });
    await expect(call("changeCursor", claim, anybody)).rejects.toMatchObject({
      code,
      outcome: "unknown",
    });
    expect(asked).toEqual(["id-1", "id-2"]);
  },
);

test("a member without a leader still says where cursors stand", async () => {
  const { world, call } = await begin(async () => described);
  world.answers.listCursors = async () => [described];
  world.answers.findCursor = async ({ log, name }) => ({ ...described, log, name });
  world.kill(world.member(0));
  expect(await call("listCursors", { log: "default" }, anybody)).toEqual([described]);
  expect(await call("findCursor", { log: "orders", name: "pipe" }, anybody)).toMatchObject({
    log: "orders",
    name: "pipe",
  });
});
