/**
 * Lets a release write shared cursors, whose shards stand at different offsets.
 * It needs Garage: `node test/formats/write-shares.ts CHECKOUT > format-11-shares.json`.
 * Never write the file of a released format again.
 *
 * The log `after` is only in the node's Raft log.
 */
import { setTimeout } from "node:timers/promises";

import { ReleaseNode, settleMs } from "./release-node.ts";

const [checkout = "."] = process.argv.slice(2);
const release = await ReleaseNode.prepare(checkout, []);
const { must } = release;

/** Leaves the lower half of the shards at offset 30, and the upper half at 10. */
async function writeGroup(log: string): Promise<void> {
  const path = `/logs/${log}/cursors/trips`;
  const take = async (consumer: string, epoch?: unknown) =>
    (await must(`POST ${path}/share`, { action: "take", consumer, epoch }))["epoch"];
  await must(`PUT /logs/${log}`, {});
  for (let nth = 0; nth < 40; nth += 1)
    await must(`POST /logs/${log}/data`, { key: `vehicle-${nth}`, message: "moved" });
  const { id } = await must(`PUT ${path}`, { offset: 0 });
  const [first, second] = [await take("first"), await take("second")];
  await must(`PUT ${path}`, { id, offset: 30, epoch: await take("first", first) });
  await take("second", second);
  await must(`PUT ${path}`, { offset: 10 });
}

try {
  await release.start();
  await writeGroup("before");
  await release.restart();
  await setTimeout(settleMs);
  await writeGroup("after");
  await setTimeout(settleMs);
  await release.save({});
  release.print();
} finally {
  await release.close();
}
// Node.js can hang here, although everything is closed.
process.exit();
