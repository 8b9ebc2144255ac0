/**
 * What a user's test does with the three entry points. package.test.ts runs it in an installed
 * project, with each test runner. The runner loads the package and passes it in.
 */
const assert = require("node:assert/strict");
const { mkdtempSync } = require("node:fs");

async function useTestCluster({ Client, ProglogError, json }, { TestCluster }) {
  await TestCluster.run({ seed: 1 }, async (cluster) => {
    const client = cluster.client();
    assert.ok(client instanceof Client);
    await client.produce(json({ order: 7 }));
    cluster.leader().crash();
    assert.equal((await client.produce(Buffer.from("second"))).offset, 1);
    assert.equal((await client.read(0)).json().order, 7);
    await assert.rejects(client.read(9), ProglogError);
  });
}

async function useRealNode({ ProglogError, StartError, json, startNode }, { HttpClient }) {
  const addresses = { httpAddr: "127.0.0.1:0", rpcAddr: "127.0.0.1:0" };
  const options = { dataDir: mkdtempSync("data-"), ...addresses };
  const node = await startNode(options);
  try {
    await node.client.produce("over gRPC");
    const http = new HttpClient({ servers: [`http://${node.httpAddr}`] });
    assert.equal((await http.produce(json({ order: 8 }))).offset, 1);
    assert.equal((await http.read(0)).message, "over gRPC");
    assert.equal((await node.client.read(1)).json().order, 8);
    await assert.rejects(http.read(9), ProglogError);
    await assert.rejects(startNode(options), StartError);
  } finally {
    await node.close();
  }
}

module.exports = async (proglog, http, testing) => {
  await useTestCluster(proglog, testing);
  await useRealNode(proglog, http);
};
