/** Cursors as a gateway serves them: members answer, and only the leader changes a cursor. */
import { expect, onTestFinished, test } from "vitest";

import { ProglogError } from "../../../src/common/errors.js";
import { systemClock, systemRandom } from "../../../src/common/system.js";
import type { CursorDescription, CursorsService } from "../../../src/service/api.js";
import { GatewayCursors } from "../../../src/gateway/cursors.js";
import { GatewayLogs } from "../../../src/gateway/logs.js";
import { GatewayMembers } from "../../../src/gateway/members.js";
import type { PeerCalls } from "../../../src/service/peer-calls.js";
import { GatewayWorld } from "./gateway-world.js";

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

/** A gateway to three members. `change` is what a member does when it is asked for a change. */
async function begin(
  change: PeerCalls["changeCursor"],
): Promise<{ readonly world: GatewayWorld; readonly cursors: CursorsService }> {
  const world = new GatewayWorld(3);
  const common = { channels: world, clock: systemClock, random: systemRandom };
  const logger = { info: () => undefined, warn: () => undefined };
  const options = { askMs: 20, urgentAskMs: 5, joinMs: 40 };
  const members = new GatewayMembers({ ...common, join: ["cluster:1"], logger, options });
  members.start();
  onTestFinished(() => members.close());
  await expect.poll(() => members.answeringCount).toBe(3);
  const parts = { ...common, members, nodeName: "gw", requestTimeoutMs: 500 };
  const logs = new GatewayLogs({ ...parts, peers: world });
  return { world, cursors: new GatewayCursors({ logs, members, peers: { changeCursor: change } }) };
}

test("the leader learns that the caller of a waiting claim has left", async () => {
  const leaving = new AbortController();
  const heard: unknown[] = [];
  const { cursors } = await begin(async (_, request, signal) => {
    expect(request).toEqual(claim);
    leaving.abort();
    heard.push(signal?.aborted);
    return described;
  });
  await cursors.change(claim, leaving.signal);
  expect(heard).toEqual([true]);
});

test.each(["outcome-unknown", "unavailable"] as const)(
  "a change follows the leader, and isn't sent again if it may have been made (%s)",
  async (code) => {
    const asked: string[] = [];
    const { world, cursors } = await begin(async ({ id }) => {
      asked.push(id);
      if (id === "id-2") {
        world.elect(world.member(2));
        throw new ProglogError(code, "The connection broke.", { outcome: "unknown" });
      }
      world.kill(world.member(0));
      world.elect(world.member(1));
      throw new ProglogError("unavailable", "The node stops.", { outcome: "not_applied" });
    });
    await expect(cursors.change(claim)).rejects.toMatchObject({ code, outcome: "unknown" });
    expect(asked).toEqual(["id-1", "id-2"]);
  },
);

test("a member without a leader still says where cursors stand", async () => {
  const { world, cursors } = await begin(async () => described);
  const to = world.to.bind(world);
  world.to = (address) =>
    Object.assign(to(address), {
      listCursors: async () => [described],
      findCursor: async (log: string, name: string) => ({ ...described, log, name }),
    });
  world.kill(world.member(0));
  expect(await cursors.list("default")).toEqual([described]);
  expect(await cursors.find("orders", "pipe")).toMatchObject({ log: "orders", name: "pipe" });
});
