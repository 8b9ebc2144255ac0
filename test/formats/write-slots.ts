/**
 * Lets a release move the node of format-8.json into a slot, as an upgrade under Compose does:
 * `node test/formats/write-slots.ts CHECKOUT > test/formats/format-FORMAT-slots.json`.
 *
 * The node appends one more record, and is killed. `slots/` is the named volume, `data/` is what
 * stays in the replica's own volume, and `answers.json` has what the node answered last.
 */
import { rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";

import { TestCluster } from "../support/cluster/harness.ts";
import { ask, everything } from "./answers.ts";
import { pack, unpackFormat } from "./packed.ts";
import { sizes } from "./release-node.ts";

const [checkout = "."] = process.argv.slice(2);
const cluster = new TestCluster();
const directory = join(cluster.directory, "packed");

try {
  unpackFormat(8, directory);
  for (const name of ["log", "orders", "all"]) rmSync(join(directory, `${name}.backup`));
  const node = await cluster.prepare([...sizes, "--slots-dir", join(directory, "slots")], {
    launch: { checkout },
    dataDir: join(directory, "data"),
  });
  node.start(["--join", node.rpcAddr]);
  const { node: self, clusterId } = await cluster.untilVoters(1);
  const nodeId = self.id;
  const { status } = await ask(node.httpAddr, "POST /Data", { message: "in a slot" });
  if (Number(status) >= 300) throw new Error(`The append failed with status ${String(status)}.`);
  const answers = await everything(node.httpAddr);
  await node.kill9();
  const saved = { writtenMs: Date.now(), nodeId, clusterId, rpcAddr: node.rpcAddr, answers };
  writeFileSync(join(directory, "answers.json"), JSON.stringify(saved));
  writeFileSync(process.stdout.fd, `${JSON.stringify(pack(directory))}\n`);
} finally {
  await cluster.close();
}
