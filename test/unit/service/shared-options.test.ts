/** Members whose options differ: the most cautious voter counts, and a finding names the odd one. */
import { expect, test } from "vitest";

import type { NodeOptions } from "../../../src/agent/options/options.ts";
import { simulatedOf, tunedCluster } from "../../support/tuned-cluster.ts";

type Options = Partial<NodeOptions>;

async function clusterOf(leader: Options, others: Options) {
  const optionsOf = (name: string) => ({
    segmentBytes: 1024,
    ...(name === "n1" ? leader : others),
  });
  const cluster = await tunedCluster(3, optionsOf);
  const client = cluster.client();
  /** Appends several segments, and says whether the first is gone some seconds later. */
  const trims = async (): Promise<boolean> => {
    const { offset } = await client.produce("x");
    for (let nth = 0; nth < 6; nth += 1) await client.produce("x".repeat(900));
    await cluster.advance(4000);
    return (await client.cluster.status()).startOffset > offset;
  };
  const findings = async (code: string) =>
    (await client.cluster.explain()).findings.filter((one) => one.code === code);
  return { cluster, client, trims, findings };
}

test.each<[Options, Options]>([
  [{ retentionMs: 1000 }, { retentionMs: 0 }],
  [{ retentionMs: 1000 }, { retentionMs: 60_000 }],
  [{ retentionBytes: 1024 }, { retentionBytes: 0 }],
])("a leader with %j keeps what voters with %j keep, in new logs too", async (odd, usual) => {
  const { client, trims, findings } = await clusterOf(odd, usual);
  expect(await trims()).toBe(false);
  expect(await client.createLog("orders")).toMatchObject(usual);
  expect(simulatedOf({ name: "n1" }).life?.core.topics.defaults).toMatchObject(usual);
  const finding = { severity: "warning", member: { name: "n1" } };
  expect(await findings("options-differ")).toMatchObject([finding]);
});

test("a voter that the leader has never heard holds back the options, but not a setting", async () => {
  const limit = { retentionBytes: 1024 };
  const { cluster, client, trims, findings } = await clusterOf(limit, limit);
  expect(await findings("options-differ")).toEqual([]);
  cluster.node("n3").crash();
  expect(await trims()).toBe(true);

  for (const name of ["n1", "n2"]) cluster.node(name).crash();
  for (const name of ["n1", "n2"]) await cluster.node(name).restart();
  expect(await trims()).toBe(false);
  const [finding] = await findings("retention-waits");
  expect(finding?.member?.name).toBe("n3");
  expect(finding?.action).toContain("proglog logs set default --retention-bytes");
  expect(await client.createLog("orders")).toMatchObject(limit);

  await client.createLog("default", limit);
  expect(await trims()).toBe(true);
  expect(await findings("retention-waits")).toEqual([]);
});

test("names the other options that differ, without a password", async () => {
  const odd = { kafkaPartitions: 4, bucketEndpoint: "http://me:secret@store:9000" };
  const found = await (await clusterOf(odd, {})).findings("options-differ");
  expect(found.map(({ detail }) => detail.replace("n3 and n2", "n2 and n3"))).toEqual([
    "--kafka-partitions is 4 on n1, but 1 on n2 and n3.",
    "--bucket-endpoint is store:9000 on n1, but unset on n2 and n3.",
  ]);
});
