/**
 * Five real nodes under every fault that doesn't need root, with constant writes and reads. At the
 * end, the logs must match every answer that a client got, and the cluster must recover.
 *
 * PROGLOG_SOAK_SECONDS sets the duration (default 60), and PROGLOG_SOAK_SEED the random choices.
 * The test runs only on Linux, because it tells links apart by what Linux shows about sockets.
 */
import { tmpdir } from "node:os";
import { join } from "node:path";
import { performance } from "node:perf_hooks";

import { afterAll, beforeAll, expect, test } from "vitest";

import { check } from "../../simulation/history/check.ts";
import type { FinalLog, History } from "../../simulation/history/history.ts";
import { Chance } from "../../simulation/history/random.ts";
import { faultKinds, Nemesis } from "../../support/cluster/faults.ts";
import type { DiaryLine } from "../../support/cluster/faults.ts";
import { report } from "../../support/cluster/poll.ts";
import { showLogsOnFailure } from "../../support/cluster/show-logs.ts";
import { finalLogs, saveEvidence, textOfLine } from "./soak/evidence.ts";
import { LinkedCluster } from "./soak/peer-links.ts";
import { soakFlags, SoakWorkload } from "./soak/soak-workload.ts";
import { availabilityOf, listOf, outcomesOf } from "./soak/summary.ts";
import type { Span } from "./soak/summary.ts";
import { Watch } from "./soak/watch.ts";

const seconds = Number(process.env["PROGLOG_SOAK_SECONDS"] ?? 60);
const seed = Number(process.env["PROGLOG_SOAK_SEED"] ?? Math.floor(Math.random() * 1_000_000));
const replay =
  `PROGLOG_SOAK_SEED=${seed} PROGLOG_SOAK_SECONDS=${seconds} ` +
  "npx vitest run test/e2e/core/soak.test.ts";
const nodeCount = 5;
/** Longer than any fault and the elections after it. */
const strangeGapMs = 10_000;

let linked: LinkedCluster;
showLogsOnFailure(() => linked?.cluster);

const isLinux = process.platform === "linux";

beforeAll(async () => {
  if (!isLinux) return;
  linked = await LinkedCluster.start(nodeCount, soakFlags);
});

afterAll(async () => {
  await linked?.close();
});

test.runIf(isLinux)(
  `keeps every promise through ${seconds} s of faults of every kind`,
  async () => {
    const watch = new Watch(linked.cluster);
    const nemesis = new Nemesis(linked, watch, new Chance(seed));
    const workload = new SoakWorkload(linked.nodes, seed);
    let logs: FinalLog[] = [];
    try {
      workload.start({ writers: 10, tails: 5, readers: 5 });
      await workload.untilAcknowledged(100);
      const startMs = performance.now();
      await nemesis.run(seconds * 1000);
      const endMs = performance.now();
      const gapMs = summarize(nemesis, workload, { startMs, endMs });
      expect(nemesis.complaints).toEqual([]);
      await recover(workload, endMs);
      await Promise.all([workload.end(), watch.end()]);
      report(`${watch.leaderCount} terms had a leader, the last was ${watch.highestTerm}`);
      logs = await finalLogs(linked.cluster, linked.nodes);
      report(`${lateCount(workload, logs)} appends with an unknown outcome are in the log`);
      expect(check(workload.recorder.history(logs))).toEqual([]);
      expect(workload.ackTimesMs.length).toBeGreaterThan(seconds);
      // No promise is broken, but somebody should find out why it took this long.
      if (gapMs > strangeGapMs) keep(workload.recorder.history(logs), nemesis.diary);
      if (seconds >= 60) {
        const missing = faultKinds.filter((kind) => nemesis.counts.get(kind) === 0);
        expect(missing).toEqual([]);
      }
    } catch (error) {
      keep(workload.recorder.history(logs), nemesis.diary);
      throw error;
    } finally {
      await nemesis.mend();
      await Promise.all([workload.end(), watch.end()]);
    }
  },
  (seconds + 240) * 1000,
);

/** Waits until all nodes agree on one leader, and writes and reads work as before the faults. */
async function recover(workload: SoakWorkload, healedMs: number): Promise<void> {
  await workload.untilAcknowledged(1);
  const servedMs = performance.now() - healedMs;
  await linked.cluster.untilVoters(nodeCount);
  const wholeMs = performance.now() - healedMs;
  await workload.untilAcknowledged(100);
  await workload.untilFollowed();
  report(`healed: a write after ${Math.round(servedMs)} ms, whole after ${Math.round(wholeMs)} ms`);
}

/**
 * How many appends with an unknown outcome took effect. It shows how hard the run was for the
 * checker.
 */
function lateCount({ recorder }: SoakWorkload, logs: readonly FinalLog[]): number {
  const held = new Set(logs[0]?.records.map((record) => record.value));
  return recorder.appends.filter(({ outcome, values }) => {
    return outcome.type === "unknown" && values.some((value) => held.has(value));
  }).length;
}

/** Reports what happened, and returns the longest time without an acknowledgement. */
function summarize(nemesis: Nemesis, workload: SoakWorkload, span: Span): number {
  const outcomes = outcomesOf(workload.recorder);
  const { share, gap } = availabilityOf(workload.ackTimesMs, span);
  const faultCount = [...nemesis.counts.values()].reduce((sum, count) => sum + count, 0);
  report(`seed ${seed}, ${seconds} s; again: ${replay}`);
  report(`${faultCount} faults: ${listOf(nemesis.counts)}`);
  report(`writes and reads: ${listOf(new Map(Object.entries(outcomes)))}`);
  report(`writes not acknowledged: ${listOf(workload.refusals)}`);
  report(`reads not answered: ${listOf(workload.readFailures)}`);
  report(
    `acknowledgements in ${(share * 100).toFixed(1)} % of the seconds, ` +
      `longest gap ${Math.round(gap.endMs - gap.startMs)} ms, during which:`,
  );
  const { startMs } = span;
  const isInGap = ({ atMs }: DiaryLine): boolean => {
    return atMs > gap.startMs - 2_000 && atMs < gap.endMs;
  };
  for (const line of nemesis.diary.filter(isInGap)) report(textOfLine(line, startMs));
  return gap.endMs - gap.startMs;
}

/** Saves what is needed to explain a failure. */
function keep(history: History, diary: readonly DiaryLine[]): void {
  const prefix = join(tmpdir(), `proglog-soak-${seed}-`);
  const directory = saveEvidence(prefix, { history, diary, nodes: linked.nodes });
  process.stderr.write(`seed ${seed}; saved in ${directory}; again: ${replay}\n`);
}
