/** What commands say while they wait. */
import { expect, test, vi } from "vitest";

import { BackupProgress } from "../../../../src/cli/proglog/backup/backup-progress.ts";
import { sleep } from "../../../../src/common/clock.ts";
import type { Clock } from "../../../../src/common/clock.ts";
import { BucketCalls } from "../../../../src/restore/bucket/bucket-calls.ts";
import { BucketError } from "../../../../src/storage/bucket/bucket.ts";
import { SeededRandom } from "../../../../src/testing/seeded-random.ts";
import { SimulatedProcess } from "../../../../src/testing/simulated/process.ts";
import { Simulation } from "../../../../src/testing/simulation.ts";
import { runWith } from "./run-with.ts";

async function simulated<T>(work: (clock: Clock) => Promise<T>): Promise<T> {
  const simulation = new Simulation(setImmediate);
  let isDone = false;
  const result = work(new SimulatedProcess(simulation)).finally(() => (isDone = true));
  await simulation.run(() => isDone);
  return result;
}

test.each([
  ["moves on", (step: number) => step / 30, []],
  [
    "starts again and again",
    (step: number) => (step % 2) / 30,
    ["Waiting for the leader to compact a.", "data-damaged: Why. What."],
  ],
])("a compaction that %s", async (_, progressAt, said) => {
  const findings = ["data-damaged", "even-voters"].map((code) => ({
    code,
    detail: "Why.",
    action: "What.",
  }));
  const { complaints } = await simulated(async (clock) => {
    const compact = async ({ onProgress }: { onProgress: (told: object) => void }) => {
      for (let step = 0; step < 30; step += 1) {
        onProgress({ progress: progressAt(step) });
        await sleep(clock, 1000);
      }
      return { bytes: 0 };
    };
    const cluster = { explain: async () => ({ findings }) };
    const client = { logs: async () => [{ name: "a" }], compact, cluster };
    return runWith(client, ["logs", "compact", "a"], { clock });
  });
  expect(complaints).toEqual(said);
});

test("a failing bucket is named once a minute", async () => {
  const onWait = vi.fn();
  const remove = async () => Promise.reject(new BucketError("unavailable", "It's down."));
  const parts = { bucket: { remove } as never, random: new SeededRandom(1), onWait };
  await simulated(async (clock) => new BucketCalls({ ...parts, clock }).remove([]).catch(String));
  expect(onWait.mock.calls).toEqual(Array(2).fill(["Waiting for the bucket. It's down."]));
});

test("a backup tells of a stall once", async () => {
  const told: number[] = [];
  await simulated(async (clock) => {
    const [progress, startMs] = [new BackupProgress(clock, undefined), clock.now()];
    progress.onStall(() => told.push(clock.now() - startMs));
    progress.at("Copying", 1, 2);
    await sleep(clock, 60_000);
  });
  expect(told).toEqual([20_000]);
});
