/** `proglog cursors` with times and shared cursors, and values that look like the flag `-h`. */
import { PassThrough } from "node:stream";

import { expect, test } from "vitest";

import { runProglog } from "../../../../../src/cli/proglog/command-line.ts";
import { groupWorld } from "../../../client/cursors/group-world.ts";
import { surroundingsOf } from "../run-with.ts";

async function start() {
  const world = await groupWorld();
  const run = async (line: string) => {
    const complaints: string[] = [];
    const stdout = new PassThrough();
    const context = surroundingsOf(world.cluster.client(), complaints, stdout);
    const { timestampMs } = await world.admin.produce("What time is it?");
    const clock = { ...context.clock, wallNow: () => timestampMs };
    const code = await runProglog(`${line} --log positions`.split(" "), { ...context, clock });
    return { code, complaints, printed: String(stdout.read() ?? "") };
  };
  return { ...world, run };
}

test("set takes a time, the start, the end and a count", async () => {
  const { cluster, produce, run } = await start();
  await produce(10);
  await cluster.advance(2 * 3_600_000);
  await produce(10);
  const printed = [];
  for (const to of ["latest", "-1h --reset", "--reset -1.5h", "-3", "earliest --reset"])
    printed.push(/\d+/.exec((await run(`cursors set trips ${to}`)).printed)?.[0]);
  expect(printed).toEqual(["20", "10", "10", "17", "0"]);
});

test("set says why nothing has changed", async () => {
  const { log, produce, run } = await start();
  await produce(10);
  await log.setCursor("trips", 5);
  expect((await run("cursors set trips -1h")).complaints.join()).toContain("Add --reset");
  expect((await run("cursors set trips latest")).complaints).toEqual([]);
  expect((await run("cursors set trips latest")).complaints.join()).toContain("already there");
});

test.each(["consume -1h", "cursors -1h", "cursors set trips -1hour"])(
  "%s is no request for help",
  async (line) => {
    const { run } = await start();
    expect(await run(line)).toMatchObject({ code: 2, printed: "" });
  },
);

test("the list has each cursor's lag in time, and the consumers of a shared one", async () => {
  const { cluster, produce, join, hang, run } = await start();
  hang(join({ holder: "worker-1" }));
  await produce(10);
  await cluster.advance(600_000);
  const lines = (await run("cursors")).printed.replace(/ +/g, " ").trimEnd().split("\n");
  expect(lines).toEqual([
    "NAME OFFSET LAG HOLDER MOVED BEHIND",
    expect.stringMatching(/^trips 0 10 \(shared\) \S+ 10m$/),
    "",
    "CURSOR CONSUMER SHARDS LAG",
    "trips worker-1 256 10",
  ]);
});
