/**
 * Random schedules for a Raft log (raft-log-schedule.ts).
 *
 * `RAFT_LOG_SEED=42 npx vitest run test/unit/storage/raft-log/raft-log-schedule.test.ts` repeats
 * one seed.
 */
import { expect, test } from "vitest";

import { stride } from "../../../support/sample.ts";
import { RaftLogSchedule } from "./raft-log-schedule.ts";

const only = process.env["RAFT_LOG_SEED"];
const seedCount = Number(process.env["RAFT_LOG_SEED_COUNT"] ?? 60 / stride(5));
const seeds =
  only === undefined ? Array.from({ length: seedCount }, (_, at) => at + 1) : [Number(only)];

test("a Raft log keeps what it acknowledged through every crash, and reports damage", async () => {
  for (const seed of seeds) {
    const schedule = new RaftLogSchedule(seed);
    await schedule.run(30).catch((error: unknown) => {
      const replay = `RAFT_LOG_SEED=${seed} npx vitest run test/unit/storage/raft-log/raft-log-schedule.test.ts`;
      const what = `seed ${seed}, life ${schedule.lives}: ${String(error)}`;
      throw new Error(`${what}\nreplay: ${replay}`, { cause: error });
    });
    expect(schedule.lives).toBe(30);
  }
}, 120_000);
