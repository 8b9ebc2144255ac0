/**
 * Both clients cross holes of a billion offsets in a real segment, which a restore has written.
 * Any work for each offset would take far longer than a test may.
 */
import { mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";

import { afterAll, beforeAll, expect, test } from "vitest";

import { restore } from "../../../../src/cli/proglog/backup/restore.ts";
import { HttpClient } from "../../../../src/client/http.ts";
import { holeOf } from "../../../../src/common/holes.ts";
import { encodeRecords } from "../../../../src/common/record.ts";
import { systemClock, systemRandom } from "../../../../src/common/system.ts";
import { startNode } from "../../../../src/index.ts";
import type { Client, ConsumeOptions, EmbeddedNode } from "../../../../src/index.ts";
import { BackupWriter } from "../../../../src/storage/backup-file.ts";
import { all } from "../queues/cluster.ts";

const billion = 1_000_000_000;
const [first, second, end] = [billion, 2 * billion, 3 * billion];
let directory: string;
let node: EmbeddedNode;
let http: HttpClient;

async function backup(): Promise<Buffer> {
  const chunks: Buffer[] = [];
  const writer = new BackupWriter(
    async (bytes) => Promise.resolve(void chunks.push(Buffer.from(bytes))),
    systemRandom,
    { clusterId: systemRandom.uuid(), startOffset: 0, takenMs: 1 },
    { kind: "log", log: { name: "default", retentionBytes: 0, retentionMs: 0, keys: true } },
  );
  for (const [offset, key, timestampMs] of [
    [first, "a", 10],
    [second, "b", 20],
  ] as const) {
    await writer.add(holeOf(writer.endOffset, offset - writer.endOffset, timestampMs - 1));
    const records = encodeRecords([{ key, value: Buffer.from(key) }]);
    await writer.add({ offset, count: 1, timestampMs, records });
  }
  await writer.add(holeOf(second + 1, end - second - 1, 20));
  await writer.finish();
  return Buffer.concat(chunks);
}

beforeAll(async () => {
  directory = await mkdtemp(join(tmpdir(), "proglog-hole-"));
  const [file, dataDir] = [join(directory, "backup"), join(directory, "data")];
  await writeFile(file, await backup());
  await restore(
    { file, dataDir },
    {
      ...{ clock: systemClock, random: systemRandom, signal: new AbortController().signal },
      ...{ hostname: "host", print: () => undefined, note: () => undefined },
      openInput: () => expect.unreachable("the backup is a file"),
    },
  );
  node = await startNode({ dataDir, httpAddr: "127.0.0.1:0", rpcAddr: "127.0.0.1:0" });
  http = new HttpClient({ servers: [`http://${node.httpAddr}`] });
});

afterAll(async () => {
  void http.close();
  await node.close();
  await rm(directory, { recursive: true, force: true });
});

test.each(["Client", "HttpClient"])("%s crosses the holes in every kind of read", async (kind) => {
  const log = kind === "Client" ? node.client : (http as unknown as Client);
  const offsets = async (options: ConsumeOptions): Promise<number[]> =>
    (await all(log.consume(options))).map(({ offset }) => offset);
  expect(await offsets({})).toEqual([first, second]);
  expect(await offsets({ from: 5, to: end, follow: true })).toEqual([first, second]);
  expect(await offsets({ from: new Date(11) })).toEqual([second]);
  expect(await offsets({ to: new Date(11) })).toEqual([first]);
  expect(await offsets({ from: -billion })).toEqual([second]);
  expect(await offsets({ key: "b" })).toEqual([second]);
  expect(await offsets({ contains: "a" })).toEqual([first]);
  expect(await log.read(first + 77)).toMatchObject({ offset: first + 77, isRemoved: true });
  for await (const record of log.consume({ cursor: kind })) await record.commit();
  expect(await log.cursor(kind)).toMatchObject({ offset: end, lag: 0 });
  const table = await log.table();
  await table.waitFor(end - 1);
  await table.close();
  expect(table.size).toBe(2);
});
