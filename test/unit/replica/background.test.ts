/** The one rule for the pauses, the failures and the end of background tasks. */
import { expect, test } from "vitest";

import { InvariantError } from "../../../src/common/assert.ts";
import { Background } from "../../../src/replica/background.ts";
import { MissingLog } from "../../../src/storage/commit-log/missing-log.ts";
import { manualClock, settled } from "../storage/simulated.ts";

function start() {
  const clock = manualClock();
  const stop = new AbortController();
  const logged: string[] = [];
  const background = new Background({ clock, logger: { error: (_, event) => logged.push(event) } });
  const onFailure = ({ message }: Error) => logged.push(message);
  const task = background.task({ name: "testing", signal: stop.signal, onFailure });
  const pass = async (seconds: number): Promise<void> => {
    await settled();
    for (let count = 0; count < seconds; count += 1) {
      clock.advance(1000);
      await settled();
    }
  };
  return { clock, stop, logged, background, task, pass };
}

test("pauses grow with failures, end with a success, and are skipped while work waits", async () => {
  const { clock, logged, task, pass } = start();
  const results = ["a", "b", "c", "d", true, false, "e"];
  const startMs = clock.now();
  const seconds: number[] = [];
  void task.periodic({ intervalMs: 5000, retry: { firstMs: 1000, maxMs: 4000 } }, async () => {
    seconds.push((clock.now() - startMs) / 1000);
    const result = results.shift() ?? false;
    if (typeof result === "string") throw new Error(result);
    return result;
  });
  await pass(22);
  expect(seconds).toEqual([5, 6, 8, 12, 16, 16, 21, 22]);
  expect(logged).toEqual(["a", "e"]);
});

test("a part is reported as failing if it fails again after 30 s, whatever other parts do", async () => {
  const { background, task, pass } = start();
  task.failed(new Error("first"), 1);
  await pass(30);
  expect(background.failing).toEqual([]);
  task.failed(new Error("last"), 1);
  task.succeeded(2);
  task.succeeded();
  expect(background.failing).toEqual([
    { name: "testing", error: new Error("last"), forMs: 30_000, isBug: false },
  ]);
  task.forget((part) => part === 1);
  expect(background.failing).toEqual([]);
});

test("a broken invariant is reported at once, but a deleted log isn't a bug", () => {
  const { background, logged, task } = start();
  task.failed(new MissingLog("deleted"));
  expect(background.failing).toEqual([]);
  task.failed(new InvariantError("impossible"));
  expect(background.failing).toMatchObject([{ isBug: true }]);
  expect(logged).toEqual(["deleted", "task-bug"]);
});

test("a stop waits for the step, ignores its error, and clears the finding", async () => {
  const { background, logged, stop, task, pass } = start();
  const steps: ((error: Error) => void)[] = [];
  const step = async () => new Promise<boolean>((_, reject) => steps.push(reject));
  task.failed(new InvariantError("impossible"), 1);
  void task.periodic({ intervalMs: 1000, startsAtOnce: true }, step).then(() => logged.push("end"));
  stop.abort();
  await pass(2);
  expect(logged).toEqual(["task-bug"]);
  steps[0]?.(new Error("closed"));
  await pass(2);
  expect([logged, steps.length, background.failing]).toEqual([["task-bug", "end"], 1, []]);
});
