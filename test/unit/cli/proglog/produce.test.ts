/** `proglog produce`: what it says, and its exit code, if some records fail. */
import { PassThrough, Readable } from "node:stream";

import { expect, test } from "vitest";

import { exitCodes } from "../../../../src/cli/proglog/exit-codes.ts";
import { JsonValue } from "../../../../src/client/grpc/record.ts";
import type { RecordInput } from "../../../../src/client/grpc/record.ts";
import { ProglogError } from "../../../../src/common/errors.ts";
import { runWith } from "./run-with.ts";

/** What happens to a batch with one of these values. The first of them decides. */
const failures: Readonly<Record<string, ProglogError>> = {
  refused: new ProglogError("disk-full", "The disk is full."),
  large: new ProglogError("record-too-large", "The record is too large."),
  unknown: new ProglogError("outcome-unknown", "No answer came."),
  doubted: new ProglogError("invalid-request", "A retry was refused.", { outcome: "unknown" }),
  moved: new ProglogError("expected-offset-mismatch", "The log has moved on."),
};

function clientFor(): object {
  let next = 7;
  return {
    endOffset: async () => Promise.resolve(next),
    produceBatch: async (records: readonly { value: string | Buffer }[]) => {
      const [failure] = records.flatMap(({ value }) => failures[value.toString()] ?? []);
      if (failure !== undefined) throw failure;
      next += records.length;
      return { offset: next - records.length, timestampMs: 0, duplicate: false };
    },
  };
}

const { done, couldNot, outcomeUnknown, offsetDiffers } = exitCodes;

test.each([
  ["ok", done, 1, []],
  ["ok ok", done, 2, []],
  ["refused", couldNot, 0, [/^The disk is full \(disk-full\)/]],
  ["unknown", outcomeUnknown, 0, [/^No answer came \(outcome-unknown\)/]],
  ["moved", offsetDiffers, 0, [/^The log has moved on/]],
  ["refused refused", couldNot, 0, [/No record was acknowledged; .* Continue at value 1\.$/]],
  ["moved refused", offsetDiffers, 0, [/nothing from value 1 on was stored/]],
  ["ok unknown", outcomeUnknown, 0, [/values 1-2 may be .* at value 3, and otherwise at value 1/]],
  ["ok doubted", outcomeUnknown, 0, [/values 1-2 may be in the log/]],
  ["ok large ok", couldNot, 1, [/^Value 2: .* 1 record is in the log, at offset 7; .* value 2\.$/]],
  [
    "ok ok large unknown",
    couldNot,
    2,
    [/^Value 3: .* 2 records are in the log, at offsets 7 to 8/],
  ],
])("%s: the exit code is %d", async (values, code, count, complaints) => {
  const fromArguments = await runWith(clientFor(), ["produce", ...values.split(" ")]);
  const told = complaints.map((line) => expect.stringMatching(line) as string);
  expect(fromArguments).toMatchObject({ code, complaints: told });
  expect(fromArguments.printed).toBe(["7\n", "8\n"].slice(0, count).join(""));
  const stdin = Readable.from([Buffer.from(values.replaceAll(" ", "\n"))]);
  const fromInput = await runWith(clientFor(), ["produce"], { stdin });
  expect(fromInput.code).toBe(code);
});

test("a batch has at most 1 MiB", async () => {
  const stdin = Readable.from([Buffer.from(`${"x".repeat(600_000)}\n`.repeat(2) + "unknown\n")]);
  const { complaints } = await runWith(clientFor(), ["produce"], { stdin });
  expect(complaints).toEqual([expect.stringContaining("lines 2-3 may be in the log")]);
});

test("a failed batch is reported instead of a bad line after it", async () => {
  const client = clientNoting([], async () => Promise.reject(new ProglogError("disk-full", "")));
  const stdin = Readable.from([Buffer.from("1\n{\n")]);
  const { complaints } = await runWith(client, ["produce", "--value-json"], { stdin });
  expect(complaints).toEqual([expect.stringMatching(/Continue at line 1\.$/)]);
});

interface Asked {
  readonly log: string;
  readonly value: unknown;
  readonly options: object;
}

/** A client that notes what it appends, and answers when `answer` resolves. */
function clientNoting(asked: Asked[], answer: () => Promise<void> = async () => undefined): object {
  return {
    log: (log: string) => ({
      endOffset: async () => Promise.resolve(0),
      produceBatch: async (records: readonly RecordInput[], options: object) => {
        for (const { value, ...rest } of records)
          asked.push({ log, value, options: { ...rest, ...options } });
        await answer();
        return { offset: asked.length, timestampMs: 0, duplicate: false };
      },
    }),
  };
}

test("each record has the flags' key, headers and log, and its own expected offset", async () => {
  const asked: Asked[] = [];
  const flags = ["--key", "k", "--header", "a=1", "--log", "orders", "--expected-offset", "41"];
  await runWith(clientNoting(asked), ["produce", ...flags, "x", "y"]);
  const shared = { key: "k", headers: { a: "1" } };
  expect(asked).toEqual([
    { log: "orders", value: "x", options: { ...shared, expectedOffset: 41 } },
    { log: "orders", value: "y", options: { ...shared, expectedOffset: 42 } },
  ]);
});

test("values are stored as JSON only if asked to, whether they are arguments or lines", async () => {
  const asked: Asked[] = [];
  const stdin = (): Readable => Readable.from([Buffer.from('{"n": 7}\n')]);
  await runWith(clientNoting(asked), ["produce", '{"n": 7}']);
  await runWith(clientNoting(asked), ["produce", "--value-json", '{"n": 7}']);
  await runWith(clientNoting(asked), ["produce"], { stdin: stdin() });
  await runWith(clientNoting(asked), ["produce", "--value-json"], { stdin: stdin() });
  const json = new JsonValue('{"n": 7}');
  expect(asked.map(({ value }) => value)).toEqual([
    '{"n": 7}',
    json,
    Buffer.from('{"n": 7}'),
    json,
  ]);
});

test("a line that isn't JSON ends the command, after the lines before it", async () => {
  const asked: Asked[] = [];
  const stdin = Readable.from([Buffer.from("1\n{\n")]);
  const ended = await runWith(clientNoting(asked), ["produce", "--value-json"], { stdin });
  expect(asked.map(({ value }) => value)).toEqual([new JsonValue("1")]);
  expect(ended.code).toBe(exitCodes.couldNot);
  expect(ended.complaints).toEqual([expect.stringMatching(/^Line 2: The value isn't JSON/)]);
});

test.each([
  [[], 4096],
  [["--expected-offset", "0"], 1],
])("with %j, at most %i lines wait for an answer", async (flags, countMax) => {
  const asked: Asked[] = [];
  let answer = (): void => undefined;
  const answered = new Promise<void>((resolve) => (answer = resolve));
  const stdin = Readable.from([Buffer.from("x\n".repeat(countMax + 10))]);
  const client = clientNoting(asked, async () => answered);
  const ending = runWith(client, ["produce", ...flags], { stdin });
  await expect.poll(() => asked.length).toBe(countMax);
  await new Promise((resolve) => setImmediate(resolve));
  expect(asked).toHaveLength(countMax);
  answer();
  expect((await ending).code).toBe(exitCodes.done);
  expect(asked).toHaveLength(countMax + 10);
});

test("after a signal, the command still waits for the answers to what it has sent", async () => {
  const asked: Asked[] = [];
  let answer = (): void => undefined;
  const answered = new Promise<void>((resolve) => (answer = resolve));
  let stop = (_name: string): void => undefined;
  const stopped = new Promise<string>((resolve) => (stop = resolve));
  const forced = new Promise<never>(() => undefined);
  const stdin = new PassThrough();
  stdin.write("x\ny\n");
  const client = clientNoting(asked, async () => answered);
  let hasEnded = false;
  const ending = runWith(client, ["produce"], {
    stdin,
    listenForStop: () => ({ asked: stopped, forced }),
  }).finally(() => (hasEnded = true));
  await expect.poll(() => asked.length).toBe(2);
  stop("SIGINT");
  await new Promise((resolve) => setTimeout(resolve, 10));
  expect(hasEnded).toBe(false);
  answer();
  const { code, complaints } = await ending;
  expect(code).toBe(exitCodes.interrupted);
  expect(complaints).toEqual([
    expect.stringMatching(/2 records are in the log.* Continue at line 3\.$/),
  ]);
});

test.each(["", "later\n"])(
  "after a line that fails, the command ends at once and sends nothing more (then comes %j)",
  async (later) => {
    const asked: Asked[] = [];
    const full = new ProglogError("disk-full", "");
    const client = clientNoting(asked, async () => Promise.reject(full));
    const stdin = new PassThrough();
    stdin.write("refused\n");
    const ending = runWith(client, ["produce"], { stdin });
    await expect.poll(() => asked.length).toBe(1);
    // The input stays open, like a terminal.
    stdin.write(later);
    const { code, complaints } = await ending;
    expect(asked).toHaveLength(1);
    expect(code).toBe(exitCodes.couldNot);
    expect(complaints).toEqual([expect.stringContaining("nothing from line 1 on was stored")]);
  },
);
