/**
 * `proglog bucket` on a simulated bucket: what it lists, finds and deletes.
 */
import { PassThrough, Readable } from "node:stream";

import { describe, expect, test } from "vitest";

import { timeText } from "../../../../src/restore/bucket/backup-catalog.ts";
import type { BucketOptions } from "../../../../src/cli/proglog/bucket/bucket-options.ts";
import { runBucket } from "../../../../src/cli/proglog/bucket/bucket.ts";
import { Output } from "../../../../src/cli/proglog/output.ts";
import type { Client } from "../../../../src/client/client.ts";
import { systemClock } from "../../../../src/common/system.ts";
import { drained } from "../../../support/drained.ts";
import { runWith, surroundingsOf } from "../../cli/proglog/run-with.ts";
import { recoverNode, restart } from "../../service/bucket/operator.ts";
import { startSource } from "./source.ts";
import type { Source } from "./source.ts";

const withBases = { bucketLimits: { baseMs: 60_000 } };

/** @param typed What somebody types on a terminal. */
async function run({ time, bucket }: Source, given: Partial<BucketOptions>, typed?: string) {
  const [stdout, notes] = [new PassThrough(), [] as string[]];
  const context = {
    ...surroundingsOf({} as Client, notes, stdout),
    writeError: (text: string) => void notes.push(text),
    stdin: Readable.from([`${typed}\n`]),
    terminals: { stdin: typed !== undefined, stderr: false },
  };
  const output = new Output(stdout, systemClock);
  const stopping = new AbortController().signal;
  const usual = { place: bucket, clusterId: undefined, isConfirmed: false, json: false };
  const session = { clock: time.clock, output, stopping, context, timeoutMs: 10_000 };
  const code = await time.wait(runBucket({ ...usual, action: "list", ...given }, session, bucket));
  await output.flush();
  return { code, printed: drained(stdout), notes: notes.join("") };
}

/** A stopped cluster with three bases and evicted segments. */
async function stopped(): Promise<Source> {
  const source = await startSource({ localBytes: 4000 }, withBases);
  for (let round = 0; round < 2; round += 1) {
    await source.fill(9);
    await source.nextBase();
  }
  await source.fill(12);
  await source.cluster.node("n1").stop();
  return source;
}

test("list shows times that can be restored, and the gap between them", async () => {
  const source = await startSource();
  await source.fill(3);
  await source.inGap();
  await source.fill(1);

  const { printed } = await run(source, { json: true });
  const [listed] = JSON.parse(printed) as { times: { from: string; to: string }[] }[];
  const { clusterId } = source;
  expect(listed).toMatchObject({ clusterId, baseCount: 2, objectCount: source.keys().length });
  const times = listed?.times ?? [];
  expect(times.map(({ from }) => from)).toEqual(source.bases().map(({ atMs }) => timeText(atMs)));
  for (const { to } of times) {
    expect(timeText((await source.restore({ untilMs: Date.parse(to) })).atMs)).toBe(to);
  }
  expect((await run(source, {})).printed).toContain(
    `gap      ${times[0]?.to} to ${times[1]?.from}`,
  );
  const checked = await run(source, { action: "check" });
  expect(checked.code).toBe(0);
  expect(checked.printed).toContain("intact; 1 gap");
});

test("a bucket that never answers fails the command after --timeout", async () => {
  const source = await startSource();
  source.store.faults.set("test", "down");
  const startMs = source.cluster.nowMs;

  await expect(run(source, { action: "check" })).rejects.toMatchObject({ fault: "unavailable" });
  expect(source.cluster.nowMs - startMs).toBeLessThan(16_000);
});

describe("check", () => {
  test("finds a flipped byte in every object, at its start or its end", async () => {
    const source = await stopped();
    const keys = source.keys();
    for (const [at, key] of keys.entries()) {
      source.store.flip(key, at % 2 === 0 ? 0 : (source.store.bytesOf(key)?.length ?? 0) - 1);
    }

    const { code, printed } = await run(source, { action: "check" });
    expect(code).toBe(1);
    expect(keys.filter((key) => !printed.includes(`${key}: the object's checksum`))).toEqual([]);
  });

  test.each([
    ["a part of a base", "bases/", -2],
    ["the end of a base", "bases/", -1],
    ["a segment of a base", "segments/", 0],
    ["a segment that was evicted since the last base", "segments/", -2],
    ["an object of the journal", "journal/", -2],
  ])("misses %s", async (_what, folder, at) => {
    const source = await stopped();
    expect(await run(source, { action: "check" })).toMatchObject({ code: 0 });
    source.store.lose(source.keys(folder).at(at) ?? "");

    const { code, printed } = await run(source, { action: "check" });
    expect(code).toBe(1);
    expect(printed).toMatch(new RegExp(`^\\S+/${folder}.* missing\n.*1 fault\n$`));
  });

  test("sees no fault in what a living cluster deletes meanwhile", async () => {
    const options = { backupKeepMs: 5000 };
    const source = await startSource({ localBytes: 4000, retentionMs: 4000 }, { options });
    source.store.faults.set("test", { delayMs: 900 });
    const before = source.store.counts.remove;

    for (let round = 0; round < 5; round += 1) {
      await source.fill(15);
      const { printed } = await run(source, { action: "check" });
      expect(printed).toContain("intact");
    }
    expect(source.store.counts.remove - before).toBeGreaterThan(10);
  });
});

describe("forget", () => {
  test("asks first, and deletes the end markers, then the rest, and nothing else", async () => {
    const source = await stopped();
    const { store, clusterId } = source;
    store.plant(`${clusterId}-copy/bases/x`, Buffer.of(1));
    const forget = { action: "forget", clusterId } as const;
    const removed: (readonly string[])[] = [];
    store.onRequest = ({ operation, keys }) => {
      if (operation === "remove") removed.push(keys);
      return undefined;
    };

    await expect(run(source, forget)).rejects.toThrow("--yes");
    await expect(run(source, forget, "yes")).rejects.toThrow("Nothing was deleted");
    expect(removed).toEqual([]);
    const { code, notes } = await run(source, forget, clusterId);
    expect(code).toBe(0);
    expect(notes).toMatch(/may still be running.*can't see a restore/s);
    expect(removed[0]?.map((key) => key.slice(-4))).toEqual(["/end", "/end", "/end"]);
    expect(store.keys()).toEqual([`${clusterId}-copy/bases/x`]);
  });

  test("takes only the id of a cluster that is there", async () => {
    const source = await startSource();
    const { clusterId: id } = source;
    for (const clusterId of ["", "..", id.slice(0, 8), `${id}/bases`, id.replace(/\w/g, "0")]) {
      const forgetting = run(source, { action: "forget", clusterId, isConfirmed: true });
      await expect(forgetting).rejects.toThrow(/isn't the id|has no cluster/);
    }
  });
});

test.each([
  ["bucket list", "needs one address"],
  ["bucket list s3://one --bucket s3://two", "needs one address"],
  ["bucket expire --force", "only for bucket forget"],
  ["bucket forget s3://name", "the id of one cluster"],
  ["bucket s3://key:secret@name", "use list, check, forget, base or expire"],
  ["bucket expire s3://name", "takes no address or id"],
  ["bucket check s3://key:secret@name", "isn't the address of a bucket"],
  ["restore s3://name --data-dir x --until 01/02/2026", "--until can't be"],
  ["restore s3://name --data-dir x --log orders", "without --log"],
  ["restore file --data-dir x --until -1h", "only for a restore from a bucket"],
])("`proglog %s` is wrong usage", async (line, why) => {
  const { code, complaints } = await runWith({}, line.split(" "));
  expect(code).toBe(2);
  expect(complaints.join()).toContain(why);
  expect(complaints.join()).not.toContain("secret");
});

test("check says how far the backup reaches, and fails short of --to-entry", async () => {
  const source = await stopped();
  const { index: toEntry } = await source.restore({ isLocal: true });
  expect(await run(source, { action: "check", toEntry })).toMatchObject({ code: 0 });
  source.store.lose(source.keys("journal/").at(-1) ?? "");
  const { index, atMs } = await source.restore({ isLocal: true });
  const plain = await run(source, { action: "check" });
  expect(plain.printed).toContain(`reaches entry ${index}, written at ${timeText(atMs)}`);
  const { code, printed } = await run(source, { action: "check", toEntry });
  expect([code, printed]).toEqual([1, expect.stringContaining(`entry ${index}, not ${toEntry}`)]);
});

test.each([
  [3_600_000, true],
  [0, false],
])("forget keeps what a recovered cluster needs, with a backup of %i ms", async (ms, isForced) => {
  let backupKeepMs = 3_600_000;
  const source = await startSource({ localBytes: 1 }, { optionsOf: () => ({ backupKeepMs }) });
  await source.fill(4);
  const heir = await recoverNode(source);
  backupKeepMs = ms;
  source.store.onRequest = ({ operation }) => (operation === "copy" ? "down" : undefined);
  await restart(source);
  const forget = { action: "forget", clusterId: source.clusterId, isConfirmed: true } as const;
  await expect(run(source, forget)).rejects.toThrow(`${heir} still needs`);
  if (!isForced) source.store.onRequest = undefined;
  await source.mark();
  await run(source, { ...forget, isForced });
  expect(source.keys()).toEqual([]);
});
