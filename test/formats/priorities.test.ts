/** This version works with the data that release 0.6.0 has added (write-priorities.ts). */
import { readdir, readFile } from "node:fs/promises";
import { crc32 } from "node:zlib";

import { expect, onTestFinished, test } from "vitest";

import { HttpClient } from "../../src/client/http.ts";
import { entryOfMarker } from "../../src/storage/bucket/objects.ts";
import { PieceFile } from "../../src/storage/commit-log/pieces/piece-file.ts";
import { NodeDisk } from "../../src/storage/disk/node-disk.ts";
import { inspectDirectory } from "../../src/storage/inspect/inspect.ts";
import { ask, queuesOf } from "./answers.ts";
import type { Answer } from "./answers.ts";
import { serveBucket } from "./memory-store.ts";
import { checkpointOf, pathOf, restore, unpackForEach, withNode, without } from "./unpacked.ts";
import type { Addresses } from "./unpacked.ts";
import type { Saved } from "./write-priorities.ts";

const levelFloors = [10_001, 10_002, 0, 10_000, 10_002];

let answers: Saved;

unpackForEach("6-priorities", (given) => (answers = given as Saved));

async function expectEverything({ httpAddr }: Addresses): Promise<void> {
  for (const sample of answers.samples) {
    const record = await ask(httpAddr, `GET /logs/large/data?offset=${Number(sample["offset"])}`);
    expect(record).toMatchObject(sample);
  }
  const queues = await queuesOf(httpAddr);
  for (const [path, { queue, dead, delayed }] of Object.entries(answers.queues)) {
    const stored = without(queue, "oldestMs", "workers", "counting");
    expect(queues[path]).toMatchObject({ queue: stored, dead, delayed });
  }
  const client = new HttpClient({ servers: [`http://${httpAddr}`] });
  const sums = client.log("sums").queue("adders", { results: client.log("results") });
  const { record } = await sums.result(0).finally(async () => client.close());
  expect(record?.text()).toBe("3");
}

async function take(httpAddr: string, path: string): Promise<Answer> {
  const { jobs } = await ask(httpAddr, `POST ${path}/take`, { worker: "w", max: 1, waitMs: 9000 });
  return (jobs as Answer[])[0] ?? expect.unreachable();
}

/** Jobs keep their ids, their priorities and their own limits. This uses them up. */
async function expectJobsRun({ httpAddr }: Addresses): Promise<void> {
  for (const log of ["/logs/jobs-before", "/logs/jobs-after"]) {
    const path = `${log}/queues/ranked`;
    const again = { key: "first", message: "", unique: { queue: "ranked" } };
    expect(await ask(httpAddr, `POST ${log}/data`, again)).toMatchObject({
      taken: [{ offset: 3 }],
    });
    expect(await ask(httpAddr, `POST ${path}/delayed/run`, {})).toMatchObject({ count: 3 });
    expect(await ask(httpAddr, `POST ${path}/dead/retry`, {})).toMatchObject({ count: 1 });
    const failed: Answer[] = [];
    for (const key of ["first", "urgent", "retry", "plain", "dead", "last"]) {
      const job = await take(httpAddr, path);
      expect(job).toMatchObject({ key });
      failed.push({ lease: job["lease"] });
    }
    await ask(httpAddr, `POST ${path}/settle`, { worker: "w", failed });
    const { jobs } = await ask(httpAddr, `GET ${path}/dead`);
    expect(jobs).toMatchObject([
      { key: "retry", attempt: 2 },
      { key: "dead", attempt: 1 },
    ]);
  }
}

/** The sealed segment of the log `large`, and the path of its files without their extension. */
async function sealedSegment() {
  const { row, state } = (await checkpointOf("data")).named?.logs[0] ?? expect.unreachable();
  const stem = `logs/${String(row.log).padStart(10, "0")}/${"0".repeat(20)}`;
  return { stem, segment: state.segments[0] ?? expect.unreachable() };
}

async function floorsOf(name: string): Promise<unknown[]> {
  return (await checkpointOf(name)).queues.map((row) => row.levelFloors).filter(Boolean);
}

async function recoveriesOf({ httpAddr }: Addresses): Promise<unknown> {
  return (await ask(httpAddr, "GET /cluster"))["recoveredFrom"];
}

async function expectRestored(node: Addresses): Promise<void> {
  expect(await recoveriesOf(node)).toBeUndefined();
  await expectEverything(node);
  await expectJobsRun(node);
}

test("the directory is sound, and has what release 0.6.0 has added", async () => {
  expect((await inspectDirectory(pathOf("data"))).faults).toEqual([]);
  const saved = await checkpointOf("data");
  expect(saved).toMatchObject({ format: 6, restored: { recoveredFrom: answers.recoveredFrom } });
  expect(saved.named?.logs.filter(({ row }) => row.name.includes("after"))).toEqual([]);
  expect(await floorsOf("data")).toEqual([levelFloors]);
  expect(saved.jobPages.flatMap(({ parked }) => parked)).toMatchObject([
    { state: "retry", level: -1, attemptsMax: 2 },
    { state: "dead", level: 1 },
  ]);
  expect(saved.jobPages.flatMap(({ delayed = [] }) => delayed)).toHaveLength(2 * 3);
  const { stem } = await sealedSegment();
  const compressed = await readFile(pathOf(`data/${stem}.log`));
  expect(compressed.toString("latin1", 0, 8)).toBe("PLBROTLI");
  expect(compressed.readUInt32BE(12)).toBe(32 * 1024);
  const names = await readdir(pathOf(`bucket/${answers.clusterId}`), { recursive: true });
  expect(names.some((name) => entryOfMarker(name) !== undefined)).toBe(true);
});

// A node would hide a table that it can't read, because it then reads whole frames.
test("the table of pieces leads to the records of its segment", async () => {
  const { stem, segment } = await sealedSegment();
  const disk = new NodeDisk(pathOf("data"));
  const file = new PieceFile(disk, `${stem}.pieces`, segment, undefined);
  onTestFinished(async () => file.close());
  const { start, end } = (await file.find(1000)) ?? expect.unreachable();
  expect(start.offset).toBeLessThanOrEqual(1000);
  expect(end.offset).toBeGreaterThan(1000);
  // Each record has its size, no attributes, and 40 bytes.
  let records = "";
  for (let nth = start.offset; nth < end.offset; nth += 1)
    records += `\0\0\0\x29\0${`${nth ** 3}`.padEnd(40)}`;
  expect(start.position).toBe(64 + 45 * start.offset);
  expect(crc32(records, start.crc)).toBe(end.crc);
});

test("the directory has everything, and goes on with its bucket", async () => {
  const bucket = await serveBucket(pathOf("bucket"));
  await withNode("data", expectEverything, bucket);
  expect(await floorsOf("data")).toEqual([levelFloors, levelFloors]);
  // The second start reads the checkpoint that this version has saved.
  const expectGoesOn = async (node: Addresses): Promise<void> => {
    expect(await recoveriesOf(node)).toEqual(answers.recoveredFrom);
    await expectEverything(node);
    await expectJobsRun(node);
    for (const offset of [10_001, 0])
      expect(await take(node.httpAddr, "/logs/backlog/queues/after")).toMatchObject({ offset });
  };
  await withNode("data", expectGoesOn, bucket);
});

test("the backup has everything, and needs no bucket", async () => {
  await restore(pathOf("all.backup"));
  expect(await floorsOf("new")).toEqual([levelFloors, levelFloors]);
  await withNode("new", expectRestored);
});

test("the bucket has everything", async () => {
  const options = await serveBucket(pathOf("bucket"));
  const { bucket, bucketEndpoint } = options;
  await restore(bucket, "--bucket-endpoint", bucketEndpoint, "--cluster", answers.clusterId);
  expect(await floorsOf("new")).toEqual([levelFloors, levelFloors]);
  await withNode("new", expectRestored, options);
});
