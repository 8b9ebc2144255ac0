/** What programs and operators see while the disks of followers are full. */
import { expect, test } from "vitest";

import { simulatedOf, tunedCluster } from "../../support/tuned-cluster.ts";

async function withFull(...names: string[]) {
  const cluster = await tunedCluster(3, () => ({ diskFreeBytesMin: 1 << 24 }));
  for (const name of names) cluster.node(name).fillDisk({ leaveBytes: 1 << 23 });
  await cluster.advance(2000);
  expect(cluster.leader()?.name).toBe("n1");
  return { cluster, client: cluster.client() };
}

test("appends are refused until a majority has disk space, and a finding names the others", async () => {
  const { cluster, client } = await withFull("n2", "n3");
  const refusal = { code: "disk-full", outcome: "not_applied" };
  await expect(client.produce("x", { timeoutMs: 1000 })).rejects.toMatchObject(refusal);
  expect((await client.cluster.status()).readOnly).toBe(true);
  const [finding] = (await client.cluster.explain()).findings;
  expect(finding?.code).toBe("voters-full");
  expect(finding?.detail).toMatch(/n2 and n3|n3 and n2/);
  cluster.node("n3").healDisk();
  expect(await client.produce("x")).toMatchObject({ offset: 0 });
});

test("a full leader hands over by itself, but only once a majority has disk space", async () => {
  const { cluster, client } = await withFull("n1", "n2");
  await cluster.advance(6000);
  expect(cluster.leader()?.name).toBe("n1");
  cluster.node("n2").healDisk();
  await cluster.advance(4000);
  expect(await client.produce("x", { timeoutMs: 1000 })).toMatchObject({ offset: 0 });
});

test("a rewrite may use the reserve of full voters, but no more", async () => {
  const { cluster } = await withFull("n2", "n3");
  const disk = simulatedOf({ name: "n1" }).life?.core.replica.disk;
  const answers = Promise.all([disk?.makeRoomFor(1 << 20), disk?.makeRoomFor(1 << 24)]);
  await cluster.advance(100);
  expect(await answers).toEqual([true, false]);
});

test.each([
  ["n2", "n3"],
  ["n3", "n2"],
])("if %s is full, a leader that stops hands over to %s", async (full, other) => {
  const { cluster } = await withFull(full);
  await cluster.node("n1").stop();
  await cluster.until(() => cluster.leader() !== undefined);
  expect(cluster.leader()?.name).toBe(other);
});
