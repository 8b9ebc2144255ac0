/**
 * As many schedules as a cluster may have, all due in the same minute. They are tried on three
 * voters, because a stalled leader must be able to lose its place.
 */
import { setTimeout as pause } from "node:timers/promises";

import { Client } from "../../../src/client/client.js";
import { scheduledAtHeader } from "../../../src/common/api/schedules.js";
import { scheduleCountMax } from "../../../src/machine/schedule-table.js";
import { until } from "../../../test/support/cluster/poll.js";
import { nameOf } from "./batches.js";
import type { LimitGroup, Stage, Step } from "./stage.js";
import { elect, expectCount, inParallel, patienceMs } from "./stage.js";
import { checkpoint } from "./tables.js";

const minuteMs = 60_000;
const lateMsMax = 30_000;
const log = "nightly";
const path = `/logs/${log}/schedules`;

/** How long the schedules took to create, and the minute for which they were last declared. */
const plan = { createMs: 0, dueMs: 0 };

/** Declares all schedules for the first whole minute after this time, on each day. */
async function declare(stage: Stage, aheadMs: number): Promise<void> {
  plan.dueMs = Math.ceil((Date.now() + aheadMs) / minuteMs) * minuteMs;
  const due = new Date(plan.dueMs);
  const body = { cron: `${due.getUTCMinutes()} ${due.getUTCHours()} * * *`, message: "run" };
  await inParallel({ count: scheduleCountMax, atOnce: 256 }, async (at) =>
    stage.http("PUT", `${path}/${nameOf(at, 36)}`, { body }),
  );
}

const create: Step = async (stage) => {
  await stage.log(log);
  const startMs = performance.now();
  await declare(stage, 12 * 60 * minuteMs);
  plan.createMs = Math.round(performance.now() - startMs);
  process.stderr.write(`${scheduleCountMax} schedules were created in ${plan.createMs} ms\n`);
};

const refuseOneMore: Step = async (stage) => {
  const call = { body: { cron: "@daily", message: "run" }, status: 429 };
  const { detail } = await stage.json<{ detail: string }>("PUT", `${path}/one-more`, call);
  if (!detail.includes(`${scheduleCountMax} schedules`)) throw new Error(detail);
};

const list: Step = async (stage) => {
  let found = 0;
  for (let after: string | null = ""; after !== null;) {
    const url: string = `${path}${after && `?after=${after}`}`;
    const page = await stage.json<{ schedules: unknown[]; next: string | null }>("GET", url);
    [found, after] = [found + page.schedules.length, page.next];
  }
  expectCount("schedules", { found, wanted: scheduleCountMax });
};

/** The creation has shown how long this machine takes to declare them all. */
const declareSoon: Step = async (stage) => declare(stage, 1.5 * plan.createMs + 10_000);

async function termOf({ cluster }: Stage): Promise<number> {
  const terms = cluster.nodes.map(async (node) => (await node.status(patienceMs)).term);
  return Math.max(...(await Promise.all(terms)));
}

/** Also prints how long after their minute all records were there. */
const becomeDue: Step = async (stage) => {
  await using client = new Client({ servers: stage.cluster.nodes.map(({ rpcAddr }) => rpcAddr) });
  const records = client.log(log);
  const term = await termOf(stage);
  if (Date.now() >= plan.dueMs) throw new Error("The minute came before all were declared.");
  await pause(plan.dueMs - Date.now());
  const isDone = async () => (await records.endOffset()) >= scheduleCountMax || undefined;
  await until("all records", isDone, { timeoutMs: patienceMs, everyMs: 200 });
  const lateMs = Date.now() - plan.dueMs;

  const keys = new Set<string | undefined>();
  const planned = new Date(plan.dueMs).toISOString();
  for await (const { key, headers } of records.consume()) {
    if (headers[scheduledAtHeader] === planned) keys.add(key);
  }
  expectCount("schedules have run", { found: keys.size, wanted: scheduleCountMax });
  expectCount("records", { found: await records.endOffset(), wanted: scheduleCountMax });
  const elections = (await termOf(stage)) - term;
  const result = `all records after ${lateMs} ms (at most ${lateMsMax}), ${elections} elections`;
  if (lateMs > lateMsMax || elections > 0) throw new Error(result);
  process.stderr.write(`${result}\n`);
};

export const scheduleLimits: LimitGroup = {
  flags: [],
  voters: 3,
  limits: [
    { name: "100 000 schedules: create", run: create },
    { name: "100 000 schedules: refuse one more", needs: [create], run: refuseOneMore },
    { name: "100 000 schedules: list", needs: [create], run: list },
    { name: "100 000 schedules: all due at once", needs: [create, declareSoon], run: becomeDue },
    { name: "100 000 schedules: checkpoint", needs: [create], run: checkpoint },
    { name: "100 000 schedules: election", needs: [create], run: elect },
  ],
};
