/** An erasure names the cursors whose typed consumers have skipped its tombstone. */
import { expect, onTestFinished, test } from "vitest";

import { TestCluster } from "../../../../src/testing/index.ts";

test("unseenBy names them in every kind of consumer, until the cursor is set back", async () => {
  const cluster = await TestCluster.start({ nodes: 1, seed: 1 });
  onTestFinished(async () => cluster.close());
  const client = cluster.client();
  const people = client.log<number>("people", { create: { keys: true }, json: true });
  const copies = client.log("copies", { create: true });
  await people.produce(1, { key: "ann" });
  await people.erase("bob");
  await people.produce(2, { key: "cy" });
  const onErased = (): void => undefined;
  const read = async (options: {
    cursor: string;
    onErased?: () => void;
    onInvalid?: () => void;
  }) => {
    for await (const record of people.consume(options)) await record.commit();
  };
  const unseen = async () => (await people.erasures()).map((one) => one.unseenBy?.toSorted());

  await read({ cursor: "plain" });
  for await (const record of people.consume({ cursor: "shared", shared: true, follow: true })) {
    await record.commit();
    if (record.key === "cy") break;
  }
  await read({ cursor: "validating", onInvalid: () => undefined });
  await read({ cursor: "hearing", onErased });
  for await (const batch of people.batches({ cursor: "batches" })) await batch.at(-1)?.commit();
  for await (const record of people.consume({ cursor: "piping" }))
    await copies.produce("copy", { after: record });
  // This one has read the tombstone, but its cursor hasn't passed it.
  for await (const record of people.consume({ cursor: "crashed" })) expect(record).toBeDefined();
  await read({ cursor: "crashed", onErased });
  const names = ["batches", "piping", "plain", "shared", "validating"];
  expect(await unseen()).toEqual([names]);

  await people.erase("cy");
  for (const cursor of [...names, "hearing", "crashed"]) await read({ cursor, onErased });
  await cluster.nodes[0]?.restart();
  expect(await unseen()).toEqual([names, undefined]);
  await people.setCursor("plain", 0, { reset: true });
  await read({ cursor: "plain", onErased });
  expect(await unseen()).toEqual([names.filter((name) => name !== "plain"), undefined]);

  // A later skip doesn't make the cursor forget the first one.
  await people.erase("dan");
  await people.produce(3, { key: "eve" });
  await read({ cursor: "validating" });
  expect((await unseen())[0]).toContain("validating");
});
