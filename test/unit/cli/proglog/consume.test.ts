/**
 * `proglog consume`: which records it asks for, how long it waits for them, and how it moves a
 * cursor past exactly those that its reader took.
 */
import { Writable } from "node:stream";

import { expect, test } from "vitest";

import { exitCodes } from "../../../../src/cli/proglog/exit-codes.ts";
import type { ProglogContext } from "../../../../src/cli/proglog/process-context.ts";
import type { CursorLoop } from "../../../../src/client/core/cursors/cursor-loop.ts";
import { CursorRecord } from "../../../../src/client/grpc/cursors/cursor-record.ts";
import type { ConsumeOptions } from "../../../../src/client/grpc/client-log.ts";
import { ConsumedRecord } from "../../../../src/client/grpc/record.ts";
import { sleep } from "../../../../src/common/clock.ts";
import { ProglogError } from "../../../../src/common/errors.ts";
import { ManualClock } from "../../client/manual-clock.ts";
import { runWith } from "./run-with.ts";
import type { Ended } from "./run-with.ts";

/** A log with three records, and where its cursor was moved. */
class Jobs {
  readonly moves: number[] = [];
  /** Each move waits for this. */
  moved: Promise<void> = Promise.resolve();

  async endOffset(): Promise<number> {
    return Promise.resolve(3);
  }

  async *consume(): AsyncGenerator<CursorRecord> {
    const commit = async (offset: number): Promise<void> => {
      this.moves.push(offset);
      await this.moved;
    };
    const loop = { commit } as unknown as CursorLoop;
    for (const [offset, text] of ["a", "b", "c"].entries()) {
      const record = { offset, timestampMs: 0, value: Buffer.from(text) };
      yield new CursorRecord(record, loop);
    }
  }
}

/** A fake log's `batches`, in which each record arrives alone. */
function oneByOne(consume: (options: ConsumeOptions) => AsyncGenerator<ConsumedRecord>) {
  return async function* ({ max: _max, waitMs: _waitMs, ...options }: Record<string, unknown>) {
    for await (const record of consume(options)) yield [record];
  };
}

async function runOn(
  jobs: Jobs,
  args: readonly string[] = [],
  parts: Partial<ProglogContext> = {},
): Promise<Ended> {
  const client = { endOffset: jobs.endOffset.bind(jobs), batches: oneByOne(() => jobs.consume()) };
  return runWith(client, ["consume", "--cursor", "x", ...args], parts);
}

test.each([
  ["EPIPE", exitCodes.done],
  ["ENOSPC", exitCodes.couldNot],
])("the cursor stays before a record whose output fails with %s", async (code, exit) => {
  for (const takenCount of [0, 1, 2]) {
    const jobs = new Jobs();
    let text = "";
    const stdout = new Writable({
      write: (chunk: Buffer, _encoding, done) => {
        if (text.length === 2 * takenCount) done(Object.assign(new Error("failed"), { code }));
        else done(void (text += chunk.toString()));
      },
    });
    const ended = await runOn(jobs, [], { stdout });
    expect(ended.code).toBe(exit);
    expect(text).toBe("a\nb\nc\n".slice(0, 2 * takenCount));
    expect(jobs.moves.at(-1) ?? 0).toBe(takenCount);
  }
});

test.each([
  [[], "a\nb\nc\n", 3],
  [["--raw"], "abc", 3],
  [["--limit", "2"], "a\nb\n", 2],
])("the cursor moves past the printed records with %j", async (args, printed, offset) => {
  const jobs = new Jobs();
  expect(await runOn(jobs, args)).toEqual({ code: exitCodes.done, complaints: [], printed });
  expect(jobs.moves.at(-1)).toBe(offset);
});

test("the command ends only after its cursor has been moved, and fails if that fails", async () => {
  const jobs = new Jobs();
  let fail = (_: Error): void => undefined;
  jobs.moved = new Promise((_, reject) => (fail = reject));
  let hasEnded = false;
  const ending = runOn(jobs).finally(() => (hasEnded = true));
  await expect.poll(() => jobs.moves).toEqual([1, 2, 3]);
  await new Promise((resolve) => setImmediate(resolve));
  expect(hasEnded).toBe(false);
  fail(new ProglogError("cursor-taken", "Another reader has the cursor."));
  const { code, complaints } = await ending;
  expect(code).toBe(exitCodes.couldNot);
  expect(complaints).toEqual([expect.stringContaining("(cursor-taken)")]);
});

/** How a command ends whose log is read by this function. */
async function readingWith(
  consume: (options: ConsumeOptions) => AsyncGenerator<ConsumedRecord>,
  args: readonly string[],
  parts: Partial<ProglogContext> = {},
): Promise<Ended> {
  const client = { endOffset: async () => 3, consume, batches: oneByOne(consume) };
  return runWith(client, ["consume", ...args], parts);
}

const searching = { scan: true, onProgress: expect.any(Function) as unknown };

test.each([
  [[], { from: "earliest" }],
  [["--from", "42"], { from: 42 }],
  [["--from", "-10"], { from: -10 }],
  [["--from", "-0"], { from: "latest" }],
  [["--from", "2026-01-31T12:00:00Z"], { from: new Date("2026-01-31T12:00:00Z") }],
  [["--key", "k"], { from: "earliest", key: "k", ...searching }],
  [["--key-prefix", "k", "--from", "5"], { from: 5, keyPrefix: "k", ...searching }],
  [["--local"], { from: "earliest", consistency: "local" }],
  [["-f"], { from: "earliest", follow: true }],
  [
    ["--cursor", "x", "--key", "k"],
    { cursor: "x", exclusive: true, shared: false, key: "k", ...searching },
  ],
  [["--cursor", "x", "--no-exclusive"], { cursor: "x", exclusive: false, shared: false }],
  [["--cursor", "x", "--exclusive"], { cursor: "x", exclusive: true, shared: false }],
  [
    ["--cursor", "x", "--shared", "-f"],
    { cursor: "x", exclusive: false, shared: true, follow: true },
  ],
])("consume with %j asks for exactly these records", async (args, asked) => {
  const requests: ConsumeOptions[] = [];
  const consume = async function* (options: ConsumeOptions): AsyncGenerator<ConsumedRecord> {
    await Promise.resolve();
    // Before a search, a read without `follow` finds out where the log starts.
    if ("follow" in options) requests.push(options);
    yield* [];
  };
  await readingWith(consume, args);
  const signal = expect.any(AbortSignal) as AbortSignal;
  const usual = {
    follow: false,
    consistency: "linearizable",
  };
  expect(requests).toEqual([{ ...usual, ...asked, signal }]);
});

test("records are printed as lines, as bare bytes or as JSON with all their fields", async () => {
  const consume = async function* (): AsyncGenerator<ConsumedRecord> {
    await Promise.resolve();
    const json = { json: true, key: "k", headers: { a: "1" } };
    yield new ConsumedRecord({ offset: 5, timestampMs: 0, value: Buffer.from("[1]"), ...json });
    yield new ConsumedRecord({ offset: 6, timestampMs: 0, value: Buffer.from("[1]") });
  };
  const timestamp = '"timestamp":"1970-01-01T00:00:00.000Z"';
  for (const [flag, printed] of [
    ["--no-follow", "[1]\n[1]\n"],
    ["--raw", "[1][1]"],
    [
      "--json",
      `{"offset":5,"message":[1],${timestamp},"key":"k","headers":{"a":"1"}}\n` +
        `{"offset":6,"message":"[1]",${timestamp}}\n`,
    ],
  ] as const) {
    expect(await readingWith(consume, [flag])).toMatchObject({ code: exitCodes.done, printed });
  }
});

/** Yields one record, and then waits until the command no longer wants others. */
async function* oneRecord({ signal }: ConsumeOptions): AsyncGenerator<ConsumedRecord> {
  // The output is written at once if it's large.
  yield new ConsumedRecord({ offset: 0, timestampMs: 0, value: Buffer.alloc(100_000) });
  await new Promise((resolve) => signal?.addEventListener("abort", resolve));
  signal?.throwIfAborted();
}

test("a command without --follow fails if nothing arrives for as long as --timeout", async () => {
  const clock = new ManualClock();
  let take = (): void => undefined;
  const stdout = new Writable({ write: (_chunk, _encoding, done) => void (take = done) });
  let ended: Ended | undefined;
  const ending = readingWith(oneRecord, ["--timeout", "10s"], { clock, stdout }).then(
    (end) => (ended = end),
  );
  // While the reader is slow, the time doesn't count.
  await clock.advance(60_000);
  expect(ended).toBeUndefined();
  take();
  await clock.advance(9900);
  expect(ended).toBeUndefined();
  await clock.advance(200);
  const complaints = [expect.stringMatching(/^Nothing arrived for 10000 ms \(unavailable\)/)];
  expect(await ending).toMatchObject({ code: exitCodes.couldNot, complaints });
});

test("a long search shows how far it has come, and that keeps it from timing out", async () => {
  const clock = new ManualClock();
  const consume = async function* (options: ConsumeOptions): AsyncGenerator<ConsumedRecord> {
    for (const offset of [1, 2, 3]) {
      await sleep(clock, 8000, options.signal);
      options.onProgress?.(offset);
    }
    yield* [];
  };
  const shown = new Set<string>();
  const ending = readingWith(consume, ["--contains", "x", "--from", "0"], {
    clock,
    terminals: { stdin: false, stderr: true },
    writeError: (text) => void shown.add(text.replace("\r\u001b[K", "")),
  });
  await clock.advance(25_000);
  const complaints = ["None of 3 records matches."];
  expect(await ending).toEqual({ code: exitCodes.done, complaints, printed: "" });
  expect([...shown]).toEqual([
    ...[0, 1, 2].map((at) => `${at} of 3 records searched, 0 found`),
    "",
  ]);
});

test("the wait for a cursor that another reader has isn't limited by --timeout", async () => {
  const clock = new ManualClock();
  let claim = (): void => undefined;
  const claimed = new Promise<void>((resolve) => (claim = resolve));
  const consume = async function* ({ signal }: ConsumeOptions): AsyncGenerator<ConsumedRecord> {
    await claimed;
    signal?.throwIfAborted();
    yield* new Jobs().consume();
  };
  const ending = readingWith(consume, ["--cursor", "x", "--exclusive"], { clock });
  await clock.advance(60_000);
  claim();
  expect(await ending).toEqual({ code: exitCodes.done, complaints: [], printed: "a\nb\nc\n" });
});

test("with a cursor, the wait for a slow reader isn't limited by --timeout", async () => {
  const clock = new ManualClock();
  const stdout = new Writable({
    write: (_chunk, _encoding, done) => void clock.setTimer(20_000, done),
  });
  const ending = runOn(new Jobs(), ["--timeout", "10s"], { clock, stdout });
  await clock.advance(100_000);
  expect(await ending).toMatchObject({ code: exitCodes.done, complaints: [] });
});
