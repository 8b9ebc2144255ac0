/** A table and a consumer with a claim survive errors in a program's callbacks. */
import { expect, onTestFinished, test, vi } from "vitest";

import { Table } from "../../../../src/client/core/keys/table.ts";
import type { Keyed } from "../../../../src/client/core/consumers/range.ts";
import { systemRandom } from "../../../../src/common/system.ts";
import { TestCluster } from "../../../../src/testing/index.ts";
import { ManualClock, turns } from "../manual-clock.ts";

const mistake = new Error("the program's mistake");
const failing = {
  throws: (): never => {
    throw mistake;
  },
  rejects: async (): Promise<never> => Promise.reject(mistake),
};

function printed(): unknown[] {
  const errors: unknown[] = [];
  const spy = vi.spyOn(console, "error").mockImplementation((_, error) => errors.push(error));
  onTestFinished(() => spy.mockRestore());
  return errors;
}

test.each(Object.entries(failing))("a table goes on if a listener %s", async (_, fail) => {
  const errors = printed();
  await TestCluster.run({ nodes: 1 }, async (cluster) => {
    const log = cluster.client();
    const heard: unknown[] = [];
    const tables = [
      await log.table(),
      await log.table({ onError: (error) => heard.push(error) }),
      await log.table({ onError: fail }),
    ];
    for (const table of tables) table.onChange(fail);
    for (const key of ["a", "b"]) await log.produce("x", { key });
    await cluster.until(() => tables.every(({ size }) => size === 2));
    await turns();
    expect(heard).toEqual([mistake, mistake]);
    expect(errors).toEqual([mistake, mistake, mistake, mistake]);
  });
});

test("a listener that subscribes again is called once for each change", async () => {
  await TestCluster.run({ nodes: 1 }, async (cluster) => {
    const log = cluster.client();
    const table = await log.table();
    const keys: string[] = [];
    const listen = (): void => {
      const stop = table.onChange((key) => {
        stop();
        if (keys.push(key) < 100) listen();
      });
    };
    listen();
    for (const key of ["a", "b"]) await log.produce("x", { key });
    await cluster.until(() => table.size === 2);
    expect(keys).toEqual(["a", "b"]);
  });
});

test("listeners that block for each of many records let the event loop turn", async () => {
  let nowMs = 0;
  const clock = Object.assign(new ManualClock(), { now: () => nowMs });
  let start = (): void => undefined;
  const started = new Promise<void>((resolve) => (start = resolve));
  async function* consume({ follow = false }): AsyncGenerator<Keyed, void, undefined> {
    if (!follow) return;
    await started;
    for (let offset = 0; offset < 100; offset += 1) {
      yield { offset, timestampMs: 0, key: String(offset) };
    }
  }
  const endOffset = async (): Promise<number> => Promise.resolve(0);
  const run = async (): Promise<void> => Promise.resolve();
  const describe = async (): Promise<object> => Promise.resolve({});
  const parts = {
    clock,
    random: systemRandom,
    consume,
    endOffset,
    describe,
    run,
    withLastError: String,
  };
  const table = await Table.open({ ...parts, context: {}, rowOf: () => () => "row" }, {});
  table.onChange(() => (nowMs += 5));
  start();
  await new Promise((resolve) => setImmediate(resolve));
  expect(table.size).toBe(4);
  await vi.waitFor(() => expect(table.size).toBe(100));
});

test("a loop with a claim lets timers run between records that block", async () => {
  await TestCluster.run({ nodes: 1 }, async (cluster) => {
    const log = cluster.client();
    await log.produceBatch(["a", "b", "c"]);
    let hasTimerRun = false;
    const seen: boolean[] = [];
    for await (const _ of log.consume({ cursor: "till", exclusive: true })) {
      seen.push(hasTimerRun);
      // Time passes, and a timer becomes due that only a turn of the loop can run.
      await cluster.advance(50);
      hasTimerRun = false;
      cluster.clock.setTimer(0, () => (hasTimerRun = true));
    }
    expect(seen).toEqual([false, true, true]);
  });
});
