/** This version opens the topics, groups and delayed jobs of format 3 (write-topics.ts). */
import { mkdtemp, readFile, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";

import kafkajs from "kafkajs";
import { expect, onTestFinished, test } from "vitest";

import { startNode } from "../../src/index.ts";
import { kafkaJs } from "../e2e/kafka/kafka-cluster.ts";
import { freePort } from "../support/cluster/ports.ts";
import { ask, everything } from "./answers.ts";
import type { LogAnswers } from "./answers.ts";
import { unpackFormat } from "./packed.ts";
import { restoreInto } from "./unpacked.ts";

test.each(["data", "restored"])("the directory %s has everything", async (name) => {
  const directory = await mkdtemp(join(tmpdir(), "proglog-format-"));
  onTestFinished(async () => rm(directory, { recursive: true, force: true }));
  unpackFormat("3-topics", directory);
  const dataDir = join(directory, name);
  if (name === "restored") {
    await restoreInto(dataDir, join(directory, "all.backup"));
  }
  const text = await readFile(join(directory, "answers.json"), "utf8");
  const answers = JSON.parse(text) as Record<string, LogAnswers>;
  const kafkaAddr = `127.0.0.1:${await freePort()}`;
  const anywhere = { httpAddr: "127.0.0.1:0", rpcAddr: "127.0.0.1:0" };
  const node = await startNode({ ...anywhere, kafkaAddr, dataDir });
  onTestFinished(async () => node.close());
  await node.client.endOffset();

  const found = await everything(node.httpAddr);
  expect(Object.keys(found)).toEqual(Object.keys(answers));
  for (const [log, { records, cursors }] of Object.entries(answers)) {
    expect(found[log]).toMatchObject({ records, cursors });
  }

  const admin = kafkaJs([kafkaAddr]).admin();
  await admin.connect();
  onTestFinished(async () => admin.disconnect());
  for (const topic of ["before", "after"]) {
    const record = { keyBytes: "/w==", isNull: true, producedAtMs: 1000, headerList: [{}, {}] };
    expect(found[`${topic}~2`]).toMatchObject({ records: [record], cursors: [{ offset: 1 }] });
    const [offsets] = await admin.fetchOffsets({ groupId: "my group", topics: [topic] });
    expect(offsets?.partitions.find(({ partition }) => partition === 2)?.offset).toBe("9");
    const wanted = {
      type: kafkajs.ConfigResourceTypes.TOPIC,
      name: topic,
      configNames: ["cleanup.policy"],
    };
    const described = await admin.describeConfigs({ includeSynonyms: false, resources: [wanted] });
    expect(described.resources[0]?.configEntries).toMatchObject([{ configValue: "compact" }]);
    // The job becomes due a year after the data was written.
    const queue = await ask(node.httpAddr, `GET /logs/${topic}~0/queues/senders`);
    expect(Number(queue["waiting"]) + Number(queue["delayed"])).toBe(1);
  }
});
