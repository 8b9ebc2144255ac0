/**
 * `proglog` on a simulated cluster: files as people save them, and commands that change nothing.
 */
import { PassThrough, Readable } from "node:stream";
import { gzipSync, zstdCompressSync } from "node:zlib";

import { afterAll, beforeAll, expect, onTestFinished, test, vi } from "vitest";

import { runProglog } from "../../../../src/cli/proglog/command-line.ts";
import { exitCodes } from "../../../../src/cli/proglog/exit-codes.ts";
import { TestCluster } from "../../../../src/testing/index.ts";
import { drained } from "../../../support/drained.ts";
import { runWith, surroundingsOf } from "./run-with.ts";
import type { Ended } from "./run-with.ts";

let cluster: TestCluster;
let logCount = 0;

beforeAll(async () => {
  cluster = await TestCluster.start();
});
afterAll(async () => cluster.close());

async function run(line: string, input: string | Buffer = ""): Promise<Ended> {
  const complaints: string[] = [];
  const stdout = new PassThrough();
  const code = await runProglog(line.split(" "), {
    ...surroundingsOf(cluster.client(), complaints, stdout),
    stdin: Readable.from([Buffer.from(input)]),
  });
  return { code, complaints, printed: drained(stdout) };
}

/** Appends the input to a new log. */
async function produce(flags: string, input: string | Buffer): Promise<Ended & { stored: string }> {
  logCount += 1;
  const name = `log${String(logCount)}`;
  await run(`logs create ${name}`);
  const ended = await run(`produce --log ${name} ${flags}`, input);
  return { ...ended, stored: (await run(`consume --log ${name}`)).printed };
}

test.each([
  ["a blank line at the end", "[1]\n[2]\n\n"],
  ["blank lines everywhere", "\n[1]\n \t\n\n[2]\n "],
  ["the marks and line ends of Windows", "\ufeff[1]\r\n\r\n\ufeff[2]\r\n\r\n"],
])("JSON Lines may have %s", async (_what, input) => {
  const ended = await produce("--value-json --expected-offset 0", input);
  expect(ended).toMatchObject({ code: exitCodes.done, stored: "[1]\n[2]\n" });
});

const utf16 = (text: string): Buffer[] => [
  Buffer.from(text, "utf16le"),
  Buffer.from(text, "utf16le").swap16(),
];

test.each([
  ["--key k", "\ufeffa\r\nb\r\n", "a\nb\n"],
  ["--key k", "\ufeff日本上", "日本上\n"],
  ["--value-json", '\ufeff["é"]\r\n[2]\r\n', '["é"]\n[2]\n'],
])("produce %s reads %j in UTF-16", async (flags, text, stored) => {
  for (const input of utf16(text))
    expect(await produce(flags, input)).toMatchObject({ code: exitCodes.done, stored });
});

test.each(["first\n", "Köln", "日本\r\n東京\r\n", "да\n1\n"])(
  "%j in UTF-16 without a mark is refused",
  async (text) => {
    for (const input of utf16(text)) {
      const { code, stored, complaints } = await produce("--key k", input);
      expect(code).not.toBe(exitCodes.done);
      expect([stored, complaints]).toEqual(["", [expect.stringContaining("UTF-16")]]);
    }
  },
);

test.each(["ff0001", "610062", "000000006100", "4be96c6e", "610d62"])(
  "a line with the bytes %s is stored as it is",
  async (hex) => {
    const ended = await run("produce --json", Buffer.from(`${hex}0a`, "hex"));
    const { offset } = JSON.parse(ended.printed) as { offset: number };
    expect((await cluster.client().read(offset)).value.toString("hex")).toBe(hex);
  },
);

test("text with CR line ends is refused", async () => {
  const { code, stored, complaints } = await produce("--key k", "a\rb\r");
  expect(code).not.toBe(exitCodes.done);
  expect([stored, complaints]).toEqual(["", [expect.stringContaining("not CR")]]);
});

test.each([
  ["gzip", gzipSync("a\nb\n")],
  ["zstd", zstdCompressSync("a\nb\n")],
  ["xz", Buffer.from("fd377a585a000004e6d6b446", "hex")],
  ["bzip2", Buffer.from("BZh91AY&SY\n")],
  ["lz4", Buffer.from("04224d186440a7", "hex")],
  ["zip", Buffer.from("504b03040a000000", "hex")],
])("a file that is compressed with %s is refused", async (format, input) => {
  const { code, stored, complaints } = await produce("--key k", input);
  expect(code).not.toBe(exitCodes.done);
  expect([stored, complaints]).toEqual(["", [expect.stringContaining(`with ${format}.`)]]);
});

test("a compressed file that follows a plain one ends the input", async () => {
  const input = Buffer.concat([Buffer.from("a\n"), gzipSync("b\n")]);
  const complaints = [expect.stringMatching(/^Line 2: .*gzip/) as string];
  expect(await produce("--key k", input)).toMatchObject({ stored: "a\n", complaints });
});

test("a blank line of text is a record", async () => {
  expect(await produce("--header h=1", "a\n\nb\n")).toHaveProperty("stored", "a\n\nb\n");
});

test.each(["on\n\n", "\r\non\r\n\r\n", "on\n \t\n", "on\n\r"])(
  "with --key, the blank lines of %j are skipped",
  async (input) => {
    expect(await produce("--key k", input)).toMatchObject({ code: exitCodes.done, stored: "on\n" });
  },
);

test.each([
  ["-", "x\n"],
  ["--key - a", "a\n"],
  ["-- a -", "a\n-\n"],
])("produce %s has a dash that is understood", async (words, stored) => {
  expect(await produce(words, "x\n")).toMatchObject({ code: exitCodes.done, stored });
});

test("a key is deleted by an empty argument, but not by a blank line", async () => {
  const complaints = [expect.stringContaining("To delete the key") as string];
  const refused = { code: exitCodes.usage, stored: "", complaints };
  expect(await produce("--key k", "\n")).toMatchObject(refused);
  expect(await produce("--key k ", "")).toMatchObject({ code: exitCodes.done, stored: "\n" });
});

test.each([
  [Buffer.from('[1]\n\n"\xe9"\n[2]', "latin1"), /^Line 3: .*UTF-8/, "[1]\n"],
  [Buffer.from("\ufeff[1]\n[2]", "utf16le").subarray(0, -1), /^Line 2: .*UTF-8/, "[1]\n"],
  [Buffer.from("[1]\n", "utf16le"), /^Line 1: .*UTF-8/, ""],
  ["[1]\r[2]\r", /^Line 1: .*not CR/, ""],
  ["\n[1]\n\n[\n2\n]", /^Line 4: .*one whole value/, "[1]\n"],
])(
  "a line that isn't JSON ends the input, with its number and cause: %#",
  async (input, why, stored) => {
    const { code, ...ended } = await produce("--value-json", input);
    expect(code).not.toBe(exitCodes.done);
    expect(ended).toMatchObject({ stored, complaints: [expect.stringMatching(why)] });
  },
);

test.each([
  ["--json", "a\n{}\n[1]\n", 1],
  ["--json {}", "", 1],
  ["--json", "7\n[x]\n", 0],
  ["--json --value-json", "{}\n", 0],
])("produce %s with %j mentions --value-json %d times", async (flags, input, count) => {
  const { complaints } = await produce(flags, input);
  expect(complaints.filter((line) => line.includes("--value-json"))).toHaveLength(count);
});

const nothing = [expect.stringMatching(/^Nothing changed/) as string];

test.each([
  ["logs create twice", "logs create twice"],
  ["logs create kept --retention-ms 1d", "logs set kept --retention-ms 24h --no-keys"],
  ["logs create same --keys --retention-ms 1d", "logs create same --retention-ms 24h --no-compact"],
  ["cursors set first earliest", "cursors set first earliest"],
  ["cursors set same 1", "cursors set same 1 --json"],
])("after %s, %s says that nothing changed", async (first, second) => {
  await run("produce a");
  expect(await run(first)).toMatchObject({ code: exitCodes.done, complaints: [] });
  expect(await run(second)).toMatchObject({ code: exitCodes.done, complaints: nothing });
});

test("adding a member again says that nothing changed", async () => {
  expect(await run("members add n2:8400")).toMatchObject({ code: 0, complaints: nothing });
});

test.each([
  ["members promote n2", "already a voter"],
  ["transfer-leader LEADER", "already the leader"],
  ["cursors delete none", "unknown-cursor"],
])("%s fails, and says why", async (line, why) => {
  const ended = await run(line.replace("LEADER", cluster.leader()?.name ?? ""));
  expect(ended.complaints).toEqual([expect.stringContaining(why)]);
  expect(ended.code).not.toBe(exitCodes.done);
});

test.each([
  ["logs ", ["list", "show", "create", "set", "compact", "trim", "accept-damage", "delete"]],
  ["cursors s", ["set"]],
  ["--server a:1 members de", ["demote"]],
  ["--server a : 1 cursors --log = x d", ["delete"]],
  ["cursors --log orders d", ["delete"]],
  ["cursors set d", []],
])("the shell completes %j", async (line, words) => {
  const printed = vi.spyOn(console, "log").mockReturnValue();
  onTestFinished(() => printed.mockRestore());
  await runWith({}, ["--get-yargs-completions", "proglog", ...line.split(" ")]);
  const offered = printed.mock.calls.map(([word]) => String(word));
  expect(offered.filter((word) => !word.startsWith("-"))).toEqual(words);
});
