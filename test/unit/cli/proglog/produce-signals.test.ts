/** How signals end `proglog produce` at the end of a pipe. */
import { PassThrough } from "node:stream";

import { expect, test } from "vitest";

import { runProglog } from "../../../../src/cli/proglog/command-line.ts";
import type { Client } from "../../../../src/client/client.ts";
import { ManualClock } from "../../client/manual-clock.ts";
import { surroundingsOf } from "./run-with.ts";

/** A batch with the line "outage" is never answered. */
async function start({ isPiped = true, isReachable = true } = {}) {
  const stored: string[] = [];
  const complaints: string[] = [];
  const client = {
    status: ({ signal }: { signal: AbortSignal }) =>
      new Promise((resolve, reject) => {
        if (isReachable) resolve({});
        signal.addEventListener("abort", () => reject(signal.reason as Error));
      }),
    logs: async () => [],
    close: async () => undefined,
    log: (): object => client,
    async produceBatch(records: readonly { value: Buffer }[]) {
      const values = records.map(({ value }) => value.toString());
      if (values.includes("outage")) await new Promise(() => undefined);
      return { offset: stored.push(...values) - values.length, timestampMs: 0 };
    },
  };
  const signals: (() => void)[] = [];
  const asked = new Promise<string>((resolve) => signals.push(() => resolve("SIGINT")));
  const forced = new Promise<void>((resolve) => signals.push(resolve));
  const clock = new ManualClock();
  const stdin = new PassThrough();
  let isListening = false;
  const ended = new Promise<number>((exit) => {
    const usual = surroundingsOf(client as unknown as Client, complaints, new PassThrough());
    const listenForStop = () => {
      isListening = true;
      return { asked, forced };
    };
    const own = { clock, stdin, exit, listenForStop, isInputPiped: () => isPiped };
    void runProglog(["produce"], { ...usual, ...own }).then(exit);
  });
  await expect.poll(() => isListening).toBe(true);
  const pass = async (ms: number): Promise<void> => {
    await new Promise((resolve) => setImmediate(resolve));
    await clock.advance(ms);
  };
  await pass(0);
  return { stdin, stored, complaints, ended, pass, signal: () => signals.shift()?.() };
}

test.each(["a\nhal", "a\n"])(
  "a signal just after the end of %j stores only whole lines",
  async (text) => {
    const { stdin, stored, complaints, ended, pass, signal } = await start();
    stdin.end(text);
    await pass(50);
    signal();
    await pass(100);
    expect([await ended, stored]).toEqual([130, ["a"]]);
    expect(complaints).toEqual([expect.stringMatching(/Continue at line 2\.$/)]);
  },
);

test("without a signal, a last line needs no line end", async () => {
  const { stdin, stored, ended, pass } = await start();
  stdin.end("a\nb");
  await pass(200);
  expect([await ended, stored]).toEqual([0, ["a", "b"]]);
});

test.each([true, false])("a writer's shutdown is stored (the writer ends: %s)", async (ends) => {
  const { stdin, stored, complaints, ended, pass, signal } = await start();
  stdin.write("a\nclo");
  await pass(0);
  signal();
  await pass(2000);
  stdin.write("sing\nhal");
  if (ends) stdin.end();
  await pass(ends ? 0 : 1000);
  expect([await ended, stored]).toEqual([130, ["a", "closing"]]);
  expect(complaints.at(-1)).toMatch(/Continue at line 3\.$/);
});

test("a file isn't read any further after a signal", async () => {
  const { stdin, stored, ended, pass, signal } = await start({ isPiped: false });
  stdin.write("a\nhal");
  await pass(0);
  signal();
  expect([await ended, stored]).toEqual([130, ["a"]]);
});

test.each([
  [
    "outage\nb\n",
    /1 record is in the log.* lines 2-3 may be .* line 4, and otherwise at line 2\.$/,
  ],
  ["hal", /1 record is in the log.* Continue at line 2\.$/],
])("a second signal after %j says where to continue", async (text, message) => {
  const { stdin, complaints, ended, pass, signal } = await start();
  for (const chunk of ["a\n", text]) {
    stdin.write(chunk);
    await pass(0);
  }
  signal();
  await pass(1000);
  signal();
  expect(await ended).toBe(130);
  expect(complaints).toEqual([
    expect.stringContaining("A second signal stops at once"),
    expect.stringMatching(message),
  ]);
});

test("a signal before any node has answered says that nothing was sent", async () => {
  const { complaints, ended, signal } = await start({ isReachable: false });
  signal();
  expect(await ended).toBe(130);
  expect(complaints).toEqual([expect.stringMatching(/Continue at line 1\.$/)]);
});
