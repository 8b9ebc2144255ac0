/** `proglog consume --cursor` on a simulated cluster: its writes, and where the cursor ends. */
import { PassThrough, Writable } from "node:stream";

import { expect, onTestFinished, test } from "vitest";

import { runProglog } from "../../../../../src/cli/proglog/command-line.ts";
import { exitCodes } from "../../../../../src/cli/proglog/exit-codes.ts";
import { TestCluster } from "../../../../../src/testing/index.ts";
import { surroundingsOf } from "../run-with.ts";

/** With its line break, each has 64 bytes. So 64 of them fill a write. */
const values = Array.from({ length: 1000 }, (_, at) => String(at).padStart(63));

/** @param trouble What happens at the third write. */
async function consume(flags: string[], trouble?: "signal" | "EPIPE", records = values) {
  const cluster = await TestCluster.start({ nodes: 1, seed: 1 });
  onTestFinished(async () => cluster.close());
  const client = cluster.client();
  await client.produceBatch(records);
  const writes: string[] = [];
  let stop = (_name: string): void => undefined;
  const asked = new Promise<string>((resolve) => (stop = resolve));
  const stdout = new Writable({
    write(chunk: Buffer, _encoding, done) {
      const now = writes.length === 2 ? trouble : undefined;
      if (now === "signal") stop("SIGINT");
      if (now === "EPIPE") done(Object.assign(new Error("failed"), { code: now }));
      else done(void writes.push(chunk.toString()));
    },
  });
  const code = await runProglog(["consume", "--cursor", "c", ...flags], {
    ...surroundingsOf(cluster.client(), [], new PassThrough()),
    stdout,
    listenForStop: () => ({ asked, forced: new Promise<never>(() => undefined) }),
  });
  const [cursor] = await client.log("default").cursors();
  return { code, writes, lines: writes.join("").split("\n").slice(0, -1), offset: cursor?.offset };
}

test("a backlog takes few writes, each of which a pipe takes whole", async () => {
  const { writes, lines, offset } = await consume([]);
  expect({ lines, offset }).toEqual({ lines: values, offset: 1000 });
  expect(writes.length).toBeLessThan(30);
  expect(Math.max(...writes.map(({ length }) => length))).toBe(4096);
});

test.each([1, 64, 256, 300])("--limit %i leaves the cursor at that offset", async (limit) => {
  const expected = { code: exitCodes.done, lines: values.slice(0, limit), offset: limit };
  expect(await consume(["--limit", `${limit}`, "--follow"])).toMatchObject(expected);
});

test("--limit with a filter leaves the cursor right behind the last match", async () => {
  const expected = { lines: [values[77], values[177]], offset: 178 };
  expect(await consume(["--limit", "2", "--contains", "77"])).toMatchObject(expected);
});

test.each([
  ["signal", exitCodes.interrupted, 192],
  ["EPIPE", exitCodes.done, 128],
] as const)("%s within a batch commits what was printed", async (trouble, code, offset) => {
  const expected = { code, lines: values.slice(0, offset), offset };
  expect(await consume([], trouble)).toMatchObject(expected);
});

test("with a filter, the cursor doesn't skip the unprinted rest of a batch", async () => {
  const { lines, offset } = await consume(["--contains", "1"], "EPIPE");
  const unprinted = values.filter((value) => value.includes("1"))[lines.length];
  expect(offset).toBeGreaterThan(Number(lines.at(-1)));
  expect(offset).toBeLessThanOrEqual(Number(unprinted));
});

test("--to leaves the cursor at that offset", async () => {
  expect(await consume(["--to", "300"])).toMatchObject({
    lines: values.slice(0, 300),
    offset: 300,
  });
});

test("a write has at most 256 records, however small they are", async () => {
  const empty = values.map(() => "");
  const { writes } = await consume([], undefined, empty);
  expect(Math.max(...writes.map(({ length }) => length))).toBe(256);
});

test("with --follow, a commit that fails during an outage is repeated", async () => {
  const cluster = await TestCluster.start({ nodes: 1, seed: 1 });
  onTestFinished(async () => cluster.close());
  const [admin, client] = [cluster.client(), cluster.client({ onWarning: () => undefined })];
  await admin.produce("last");
  const stdout = new PassThrough().on("data", () => {
    for (const node of cluster.nodes) cluster.cut(client, node);
  });
  let stop = (_name: string): void => undefined;
  const asked = new Promise<string>((resolve) => (stop = resolve));
  const ended = runProglog(["consume", "--cursor", "c", "--follow"], {
    ...surroundingsOf(client, [], stdout),
    listenForStop: () => ({ asked, forced: new Promise<never>(() => undefined) }),
  });
  await cluster.advance(60_000);
  expect((await admin.cursor("c")).offset).toBe(0);
  cluster.heal();
  await expect
    .poll(async () => cluster.advance(1000).then(async () => admin.cursor("c")), {
      timeout: 20_000,
    })
    .toMatchObject({ offset: 1 });
  stop("SIGTERM");
  expect(await ended).toBe(exitCodes.done);
});
