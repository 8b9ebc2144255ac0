/** Members with different access files and options. */
import { mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";

import { expect, onTestFinished, test } from "vitest";

import { shopContent } from "../../support/security/provider.ts";
import { startGuarded } from "./guarded-cluster.ts";

test("findings name the member that differs, and follow a change of its file", async () => {
  const directory = await mkdtemp(join(tmpdir(), "proglog-access-"));
  onTestFinished(async () => rm(directory, { recursive: true }));
  const accessFile = join(directory, "access.json");
  const revoked = { name: "revoked", right: "write", token: "a-revoked-token-for-tests" };
  const tokens = [...shopContent.tokens, revoked];
  await writeFile(accessFile, JSON.stringify({ ...shopContent, tokens }));
  const { leader, admin, start, close } = await startGuarded(shopContent);
  onTestFinished(close);
  const odd = await start("odd", { join: [leader.rpcAddr], accessFile, kafkaPartitions: 3 });
  onTestFinished(async () => odd.close());
  const details = async () => {
    const { findings } = await admin.cluster.explain();
    return findings.filter(({ code }) => code === "options-differ").map(({ detail }) => detail);
  };
  const option = "--kafka-partitions is 3 on odd, but 1 on leader and follower.";
  const file = "The access file of odd differs from that of leader and follower.";
  await expect.poll(details, { timeout: 30_000 }).toEqual([file, option]);
  await writeFile(accessFile, JSON.stringify(shopContent));
  await expect.poll(details, { timeout: 30_000 }).toEqual([option]);
});
