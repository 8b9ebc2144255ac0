/** Compaction and erasure from the command line, and reading the logs that they leave. */
import { PassThrough, Readable } from "node:stream";

import { afterAll, beforeAll, expect, test, vi } from "vitest";

import { runProglog } from "../../../../../src/cli/proglog/command-line.ts";
import { exitCodes } from "../../../../../src/cli/proglog/exit-codes.ts";
import { TestCluster } from "../../../../../src/testing/index.ts";
import { drained } from "../../../../support/drained.ts";
import { surroundingsOf } from "../run-with.ts";
import type { Ended } from "../run-with.ts";

let cluster: TestCluster;

/** The log `prices` keeps the offsets 0 to 2, and 500 to 502. */
beforeAll(async () => {
  cluster = await TestCluster.start({ nodes: 1, seed: 1 });
  await run("logs create prices --compact");
  const keys = ["a", "b", "c", ...Array.from({ length: 498 }, () => "d"), "e", "f"];
  const records = keys.map((key, at) => ({ key, value: `v${at}` }));
  await cluster.client().log("prices").produceBatch(records);
  const { printed } = await run("logs compact prices");
  const [, before, after] =
    /^compacted prices \(1\) from (\d+) to (\d+) bytes\n$/.exec(printed) ?? [];
  expect(Number(after)).toBeLessThan(Number(before) / 5);
});
afterAll(async () => cluster.close());

/** `''` stands for an empty word. */
async function run(line: string, input = ""): Promise<Ended> {
  const complaints: string[] = [];
  const stdout = new PassThrough();
  const words = line.split(" ").map((word) => word.replace("''", ""));
  const usual = surroundingsOf(cluster.client(), complaints, stdout);
  const code = await runProglog(words, { ...usual, stdin: Readable.from([Buffer.from(input)]) });
  return { code, complaints, printed: drained(stdout) };
}

test.each([
  ["", "v0 v1 v2 v500 v501 v502"],
  [" --from -5", "v1 v2 v500 v501 v502"],
  [" --from -100", "v0 v1 v2 v500 v501 v502"],
  [" --from -5 --to -4", "v1"],
  [" --from 100 --to 200", ""],
  [" --contains v50", "v500 v501 v502"],
])("consume%s crosses the hole", async (flags, values) => {
  for (const source of ["--log", "--topic"]) {
    const { code, printed } = await run(`consume ${source} prices${flags}`);
    const expected = flags.includes("--to 200") ? exitCodes.couldNot : exitCodes.done;
    expect([code, printed.trim().replaceAll("\n", " ")]).toEqual([expected, values]);
  }
});

test("a removed record isn't silently replaced by the next one", async () => {
  expect(await run("consume --log prices --from 7 --limit 1")).toMatchObject({
    printed: "v500\n",
    complaints: ["The record at offset 7 was removed. This is the next one, at 500."],
  });
});

test("numbers of records say that they are upper limits", async () => {
  expect((await run("logs show prices")).printed).toMatch(
    /^records +at most 503$[^]*^compact +yes$[^]*^tombstones stay +1d$[^]*^compacted +up to 503$/m,
  );
  expect((await run("logs --prefix prices")).printed).toMatch(/COMPACTED\n.* up to 503\n$/);
  expect((await run("topics --prefix prices")).printed).toContain("at most 503");
  expect((await run("status")).printed).toMatch(/named logs?: at most \d+ records/);
  expect((await run("consume --log prices --contains x")).complaints).toEqual([
    "No record in 503 offsets matches.",
  ]);
});

test("compaction and erasure are refused with the reason", async () => {
  expect((await run("logs compact default")).complaints).toEqual([
    expect.stringMatching(/compact.*\(unsafe-change\)/),
  ]);
  expect(await run("erase ann")).toMatchObject({
    code: exitCodes.couldNot,
    complaints: [expect.stringContaining("(keys-not-kept)")],
  });
});

test.each([
  "erase",
  "erase a b",
  "erase a --key b",
  "erase ''",
  "erase \ufffd",
  "erase --base64 a",
  "erase --key-prefix",
  "erase --key-prefix ''",
  "erase a --key-prefix b",
  "erase --key-prefix a --key-prefix b",
  "erase --base64 --key-prefix YQ==",
])("%s is wrong usage", async (line) => {
  expect((await run(line)).code).toBe(exitCodes.usage);
});

test("a key is erased as it was typed, and the output doesn't repeat it", async () => {
  await run("logs create typed --keys");
  const typed = ["007", "-- -x", "--json true", "help", '"q"', "1e3", "--base64 w6Q=", "null"];
  for (const words of typed) {
    expect((await run(`erase --log typed ${words}`)).code, words).toBe(exitCodes.done);
  }
  const keys: unknown[] = [];
  for await (const { key } of cluster.client().log("typed").consume()) keys.push(key);
  expect(keys).toEqual(["007", "-x", "true", "help", '"q"', "1e3", "ä", "null"]);
  await run("produce --log typed --key secret a");
  expect(await run("erase secret --log typed")).toEqual({
    code: exitCodes.done,
    printed: "erasure 9 in typed: pending\n",
    complaints: [
      "The tombstone contains the key, and stays for 1d (--tombstone-ms). The erasure isn't done before then.",
      "To see its state, run proglog erasures --log typed",
    ],
  });
});

test("erase says that a key has no records, and --key-prefix erases a tenant", async () => {
  await run("logs create runs --keys --tombstone-ms 1s");
  for (const key of ["007/a", "007/b", "7/a"]) await run(`produce --log runs --key ${key} v`);
  const starred = await run("erase 007/* --log runs");
  expect(starred.printed).toBe("erasure 3 in runs: pending (no records)\n");
  expect(starred.complaints[0]).toMatch(/no records.*--key-prefix/);
  expect((await run("erase --key-prefix x* --log runs")).printed).toMatch(/^no keys/);
  expect((await run("erasures")).printed).toMatch(/^LOG +OFFSET[^]*^runs +3 /m);
  expect((await run("erasures --json")).printed).toContain('{"log":"runs","offset":3,');
  const { printed } = await run("erase --key-prefix 007 --log runs --wait");
  expect(printed).toBe("3 keys, up to the erasure 5 in runs: done\n");
  expect((await run("consume --log runs")).printed).toBe("v\n");
});

test("erase --wait ends when it is done, and its stub never becomes a record", async () => {
  await run("logs create users --keys --tombstone-ms 5s");
  await run("produce --log users --key bob b");
  await run("produce --log users --key ann a");
  const { code, printed, complaints } = await run("erase ann --log users --wait");
  expect([code, printed]).toEqual([exitCodes.done, "erasure 2 in users: done\n"]);
  expect(complaints.join("\n")).toMatch(/state pending\.[^]*state values-removed\. It waits for/);
  expect((await run("erasures --log users")).printed).toMatch(/^OFFSET.*\n2 +done +\S+ +-\n$/);
  expect((await run("consume --log users --from -1")).printed).toBe("b\n");
  expect((await run("consume --log users --cursor c")).printed).toBe("b\n");
  expect((await run("cursors --log users --json")).printed).toContain('"lag":0');

  const exported = (await run("consume --log users --json")).printed;
  const stub = { message: "", headers: { "proglog-removed": "true" }, isNull: true };
  const stubs = [stub, { ...stub, isRemoved: true }].map((one) => `${JSON.stringify(one)}\n`);
  await run("logs create copy");
  expect((await run("produce --log copy --records", exported + stubs.join(""))).complaints).toEqual(
    ["1 record is in the log, at offset 0."],
  );
});

test.each(["--topic stock", "--log stock --contains v", "--log stock --to latest"])(
  "consume %s has a key whose record is replaced after the command has found the end",
  async (flags) => {
    const client = cluster.client();
    const log = client.log("stock", { create: { compact: true } });
    await log.produceBatch(["a", "b"].map((key) => ({ key, value: `v-${key}` })));
    await log.compact();
    const consume = log.consume.bind(log);
    vi.spyOn(client, "log").mockReturnValue(log as never);
    vi.spyOn(log, "consume").mockImplementation(async function* (options) {
      await log.produce("v-new", { key: "b" });
      await log.compact();
      yield* consume(options);
    });
    const stdout = new PassThrough();
    await runProglog(["consume", ...flags.split(" ")], surroundingsOf(client, [], stdout));
    expect(drained(stdout)).toBe("v-a\nv-new\n");
  },
);

test("a range that ends early says that it may lack keys", async () => {
  expect((await run("consume --log prices --to 100")).complaints).toEqual([
    expect.stringContaining("may lack keys"),
  ]);
});

test("an imported tombstone of an erasure hides no record", async () => {
  const [source, copy] = ["source", "mirror"].map((name) =>
    cluster.client().log(name, { create: { keys: true } }),
  );
  await source?.produce("there", { key: "bob" });
  await source?.erase("ann");
  await copy?.produce("here", { key: "ann" });
  await run("produce --log mirror --records", (await run("consume --log source --json")).printed);
  expect((await copy?.stream("ann").read())?.records).toMatchObject([
    { offset: 0 },
    { isNull: true, headers: { "proglog-erased": "copy" } },
  ]);
});
