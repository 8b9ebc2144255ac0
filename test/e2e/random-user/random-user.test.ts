/**
 * Random users on real nodes. No call stops a node, hangs or gets `internal`. All members have the
 * same state, and it outlasts kills, snapshots and a restore.
 *
 * PROGLOG_RANDOM_SECONDS is how long the users call, and PROGLOG_RANDOM_SYNC_MS slows each sync
 * down. PROGLOG_RANDOM_SEED decides each user's choices, but not the order of concurrent calls.
 */
import { expect, onTestFinished, test } from "vitest";

import { report } from "../../support/cluster/poll.ts";
import { Operator } from "./operator.ts";
import { addQuietLog, must, stateAtRest, stateOf } from "./state.ts";
import type { State } from "./state.ts";
import { brief, Tally } from "./tally.ts";
import { runTraffic } from "./traffic.ts";
import { usualLogs } from "./values.ts";

const seed = Number(process.env["PROGLOG_RANDOM_SEED"] ?? 1);
const seconds = Number(process.env["PROGLOG_RANDOM_SECONDS"] ?? 30);
const syncMs = Number(process.env["PROGLOG_RANDOM_SYNC_MS"] ?? 0);
const replay =
  `PROGLOG_RANDOM_SEED=${seed} PROGLOG_RANDOM_SECONDS=${seconds} ` +
  `PROGLOG_RANDOM_SYNC_MS=${syncMs} npx vitest run test/e2e/random-user`;

/** @returns The state that all members have. */
async function expectEqualMembers(operator: Operator): Promise<State> {
  const state = await stateAtRest(operator.cluster.node(0));
  for (const node of operator.cluster.nodes) {
    await operator.handTo(node);
    expect(await stateOf(node), `the state of ${node.name}`).toEqual(state);
  }
  await operator.checkFindings();
  return state;
}

async function useNewCluster(operator: Operator): Promise<State> {
  await operator.growTo(3);
  await operator.cluster.untilVoters(3);
  const node = operator.cluster.node(0);
  await addQuietLog(node, "oldest", 1);
  for (const [log, settings] of usualLogs) await must(node, `PUT /logs/${log}`, settings);
  await runTraffic(operator, { seed, ms: 700 * seconds });
  const state = await expectEqualMembers(operator);
  await operator.killAll();
  await operator.startAll();
  expect(await stateOf(node), "the state after all nodes were killed").toEqual(state);
  return state;
}

async function useRestoredCluster(operator: Operator, backup: string, state: State): Promise<void> {
  await operator.growTo(3, backup);
  await operator.cluster.untilVoters(3);
  const node = operator.cluster.node(0);
  expect(await stateOf(node), "the restored state").toEqual(state);
  await addQuietLog(node, "newest", 20);
  expect(await stateOf(node), "the restored state beside new rows").toMatchObject(state);
  await runTraffic(operator, { seed: -seed, ms: 300 * seconds });
  const untouched = Object.entries(state).filter(([name]) => name.includes(" oldest"));
  expect(await expectEqualMembers(operator)).toMatchObject(Object.fromEntries(untouched));
}

test(
  "random calls break nothing, before or after a restore",
  { timeout: 600_000 + 2000 * seconds },
  async () => {
    const tally = new Tally();
    const first = new Operator(tally, syncMs);
    const restored = new Operator(tally, syncMs);
    const onRejection = (error: unknown): void => {
      // kafkajs leaves some of its own promises unhandled when a broker goes away.
      const isOfKafkaJs = error instanceof Error && error.name.startsWith("KafkaJS");
      if (!isOfKafkaJs) tally.fault("a rejection that no caller can handle", brief(error));
    };
    process.on("unhandledRejection", onRejection);
    onTestFinished(async ({ task }) => {
      for (const operator of [first, restored]) {
        await operator.killAll();
        if (task.result?.state !== "fail") await operator.cluster.close();
        else process.stderr.write(`Data and output are kept in ${operator.cluster.directory}\n`);
      }
      if (task.result?.state === "fail") process.stderr.write(`To run it again: ${replay}\n`);
    });
    try {
      const state = await useNewCluster(first);
      const backup = await first.backUp();
      await first.killAll();
      await useRestoredCluster(restored, backup, state);
    } finally {
      for (const operator of [first, restored]) operator.checkOutput();
    }
    const refused = [...tally.tried].filter((name) => !tally.succeeded.has(name)).sort();
    report(
      `${tally.callCount} calls of ${tally.tried.size} kinds; always refused: ${refused.join(", ")}`,
    );
    expect([...tally.faults.keys()]).toEqual([]);
    // Users whose calls are all refused would test nothing.
    expect(refused.length).toBeLessThan(tally.tried.size / 2);
    for (const user of ["POST", "client", "kafka"]) {
      expect(
        [...tally.succeeded].some((name) => name.startsWith(user)),
        user,
      ).toBe(true);
    }
  },
);
