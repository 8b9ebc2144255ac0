/** A key's newest record in memory answers only the reads that it's right for. */
import { expect, test, vi } from "vitest";

import { tunedCluster } from "../../../support/tuned-cluster.ts";

async function start(nodes: number) {
  const cluster = await tunedCluster(nodes);
  const log = cluster.client().log("prices", { create: { keys: true } });
  await log.produceBatch(["first", "second"].map((value) => ({ key: "a", value })));
  await cluster.settle();
  const node = cluster.followers()[0] ?? cluster.leader() ?? expect.unreachable();
  const { logs, replica } = node.life?.core ?? expect.unreachable();
  const records = logs.records(logs.idOf("prices") ?? expect.unreachable());
  /** Returns the node's answer or its error. */
  const findKey = async (last: number): Promise<unknown> => {
    const ends: unknown[] = [];
    const keep = (end: unknown): void => void ends.push(end);
    void records.findKey?.({ key: "a", last }, {}).then(keep, keep);
    await cluster.until(() => ends.length > 0);
    return ends[0];
  };
  expect(await findKey(1)).toMatchObject({ batches: [{ offset: 1 }] });
  return { cluster, log, node, replica, findKey };
}

test("a node that is cut off from its peers doesn't answer from memory", async () => {
  const { cluster, log, node, findKey } = await start(3);
  cluster.partition([node]);
  await log.produce("third", { key: "a" });
  expect(await findKey(1)).toMatchObject({ code: "cannot-confirm" });
});

test("a read whose confirmation is too late fails", async () => {
  const { replica, findKey } = await start(1);
  vi.spyOn(replica, "confirm").mockReturnValueOnce(Promise.withResolvers<undefined>().promise);
  expect(await findKey(1)).toMatchObject({ code: "cannot-confirm" });
});

test("a read of a key's last two records isn't answered with the newest alone", async () => {
  const { findKey } = await start(1);
  expect(await findKey(2)).toBeTypeOf("function");
});
