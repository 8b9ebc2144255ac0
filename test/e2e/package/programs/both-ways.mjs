/**
 * Loads the package with `import` and with `require`, and uses what one gives with the other. It
 * prints how many copies of the library that makes.
 */
import assert from "node:assert/strict";
import { createRequire } from "node:module";

import * as imported from "proglog";
import * as importedTesting from "proglog/testing";

const require = createRequire(import.meta.url);
const ways = [
  { ...imported, ...importedTesting },
  { ...require("proglog"), ...require("proglog/testing") },
];

for (const [one, other] of [ways, ways.toReversed()]) {
  await one.TestCluster.run({ nodes: 1 }, async (cluster) => {
    const client = cluster.client();
    await client.produce(other.json({ order: 7 }));
    assert.deepEqual((await client.read(0)).json(), { order: 7 });
    await assert.rejects(client.read(9), other.ProglogError);
  });
  await assert.rejects(one.startNode({ unknown: 1 }), other.UsageError);
  await assert.rejects(one.TestCluster.start({ nodes: 0 }), other.TestClusterError);
  assert.ok(new one.StartError("") instanceof other.StartError);
  assert.ok(!(new one.StartError("") instanceof other.ProglogError));
}
process.stdout.write(`${new Set(ways.map(({ Client }) => Client)).size}\n`);
