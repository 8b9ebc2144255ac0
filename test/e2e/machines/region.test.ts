/** The steps of docs/operate/lost-majority.md for the loss of a region. */
import { expect, onTestFinished, test } from "vitest";

import { Client } from "../../../src/index.js";
import { TestCluster } from "../../support/cluster/harness.js";
import { longLink } from "../../support/cluster/long-link.js";
import { proglogNode } from "../commands/proglog-node.js";

test("a distant learner delays no append, and founds a cluster after the voters are lost", async () => {
  const cluster = new TestCluster();
  onTestFinished(async () => cluster.close());
  for (const zone of ["eu-1", "eu-2", "eu-3"])
    (await cluster.prepare(["--tag", `zone=${zone}`])).start();
  const { clusterId } = await cluster.untilVoters(3);
  const voters = [...cluster.nodes];
  const far = await cluster.prepare([]);
  const shape = { roundTripMs: 80 };
  const link = await longLink(far.rpcAddr, shape);
  onTestFinished(link.close);
  far.start(["--advertise-rpc-addr", link.address]);
  await cluster.untilVoters(3);
  const client = new Client({ servers: voters.map(({ rpcAddr }) => rpcAddr) });
  onTestFinished(async () => client.close());
  await client.cluster.demoteMember((await far.status()).node.id);

  await client.produce("copied");
  await client.produce("confirmed", { w: "all" });
  shape.roundTripMs = 600_000;
  await client.produce("lost");
  await Promise.all(voters.map(async (node) => node.kill9()));

  await far.terminate();
  const recover = ["recover", "--data-dir", far.dataDir];
  expect(await proglogNode([...recover, "--dry-run"])).toMatchObject({ code: 0 });
  expect(await proglogNode([...recover, "--yes-i-lose-data", clusterId])).toMatchObject({
    code: 0,
  });
  // New nodes join the first ones of the list.
  cluster.nodes.reverse();
  far.restart();
  await cluster.untilVoters(1);
  for (const zone of ["us-2", "us-3"]) (await cluster.prepare(["--tag", `zone=${zone}`])).start();
  await cluster.untilVoters(3);

  const moved = new Client({ servers: [far.rpcAddr] });
  onTestFinished(async () => moved.close());
  await moved.produce("new");
  const texts = [];
  for await (const record of moved.consume()) texts.push(record.text());
  expect(texts).toEqual(["copied", "confirmed", "new"]);
});
