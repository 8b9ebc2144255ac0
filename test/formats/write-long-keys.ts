/**
 * Lets a release write keys of all lengths into a run, a segment and an object's key blocks. It
 * needs Garage: `node test/formats/write-long-keys.ts CHECKOUT > format-FORMAT-long-keys.json`.
 * Never write the file of a released format again.
 */
import { setTimeout } from "node:timers/promises";

import { ReleaseNode, settleMs } from "./release-node.ts";

const [checkout = "."] = process.argv.slice(2);
const release = await ReleaseNode.prepare(checkout, []);
const { must } = release;
const keys = [10, 64, 65, 100, 254, 255, 300].flatMap((bytes) =>
  ["c", "a", "b"].map((end) => end.padStart(bytes, "k")),
);

try {
  await release.start();
  for (const [log, settings] of Object.entries({ cold: { localMs: 1 }, local: {} })) {
    await must(`PUT /logs/${log}`, { keys: true, ...settings });
    for (const key of [...keys, "gone"]) await must(`POST /logs/${log}/data`, { key, message: 1 });
    // An erasure seals the segment, and makes the index write a run.
    await must(`POST /logs/${log}/erasures`, { key: "gone" });
  }
  await release.untilLogged("segment-evicted");
  await setTimeout(2 * settleMs);
  await release.save({ keys });
  release.print();
} finally {
  await release.close();
}
// Node.js can spin at its exit after the bucket's proxy has reset a socket that was closing.
process.exit();
