/** A node or gateway passes on a change only if the leader can keep it from arriving too late. */
import { expect, onTestFinished, test, vi } from "vitest";

import { systemClock } from "../../../../src/common/system.ts";
import { GrpcPeerCalls } from "../../../../src/rpc/peer/peer-calls.ts";
import { startLoopback } from "../loopback.ts";

async function start() {
  const { address, world } = await startLoopback();
  const calls = new GrpcPeerCalls({ clock: systemClock });
  onTestFinished(async () => calls.close());
  const change = vi.spyOn(world.cluster, "change").mockResolvedValue(undefined);
  return { address, calls, change, world };
}

test("a ticket reaches the leader", async () => {
  const { address, calls, change } = await start();
  const { ticket } = await calls.call(address, "takeTicket", {});
  await calls.call(address, "promoteMember", { id: "b" });
  await expect(calls.call(address, "demoteMember", { id: "b", ticket })).rejects.toMatchObject({
    code: "ticket-outdated",
  });
  expect(change).toHaveBeenCalledOnce();
});

test("a change without a ticket isn't sent if its caller turns out to have gone", async () => {
  const { address, calls, change, world } = await start();
  const caller = new AbortController();
  const status = world.cluster.localStatus();
  vi.spyOn(world.cluster, "localStatus").mockImplementation(() => {
    caller.abort("gone");
    return status;
  });
  const { signal } = caller;
  await expect(calls.call(address, "demoteMember", { id: "b" }, { signal })).rejects.toBe("gone");
  expect(change).not.toHaveBeenCalled();
});
