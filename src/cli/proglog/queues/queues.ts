/**
 * `proglog queues`: shows and changes work queues, and their jobs.
 *
 * Only `set` creates a queue, so a mistyped name never does.
 */
import type { Argv, Options } from "yargs";

import { UsageError } from "../../../common/usage-error.ts";
import type { From } from "../../../client/core/options/read-options.ts";
import type { ClientLog } from "../../../client/grpc/client-log.ts";
import type { QueueStatus } from "../../../common/api/queues/queues.ts";
import { queueRanges, unfinishedStates } from "../../../common/api/queues/queues.ts";
import { lessSafeQueueSettings } from "../../../common/api/queues/settings.ts";
import { ProglogError } from "../../../common/errors.ts";
import { counted } from "../../../service/explain/types.ts";
import type { SplitArguments } from "../../proglog-node/node-flags.ts";
import type { ProglogCommand, Session } from "../command.ts";
import { exitCodes } from "../exit-codes.ts";
import {
  choiceOf,
  coversAllLogs,
  durationOf,
  integerOf,
  isOn,
  listLogFlag,
  logAdvice,
  textFlag,
  textOf,
  textsOf,
} from "../flags.ts";
import { jobsToDrop } from "../deletion.ts";
import { showHistory, showJob } from "./job-details.ts";
import type { Print } from "./job-details.ts";
import { noteQueues } from "../kafka/partition-notes.ts";
import { boundsOf } from "../records/ranges.ts";
import { escapeLine, finishedLine, jobJson, jobLine, queueLines, statusLines } from "./lines.ts";
import { queueSettingFlags, settingsOf } from "./flags.ts";
import { planWork, workFlags } from "./work/work.ts";

const settingFlags = {
  ...queueSettingFlags,
  from: { ...textFlag, describe: "rewind, set if new: earliest, latest, offset, time" },
} as const;

const jobFlags = {
  offset: { ...textFlag, describe: "Select jobs by offset, comma-separated" },
  key: { ...textFlag, describe: "Select the jobs of this key" },
  "key-prefix": { ...textFlag, describe: "Select jobs whose key starts with this string" },
  error: { ...textFlag, describe: "Select dead jobs whose error contains this string" },
  all: { boolean: true, describe: "retry, drop: all jobs; list: all logs" },
  delayed: { boolean: true, describe: "retry, drop: delayed jobs, not dead ones" },
  state: { ...textFlag, describe: "drop: dead, delayed, waiting, blocked, active, any" },
  wait: { ...textFlag, describe: "job: how long to wait for it to end, such as 30s" },
  before: { ...textFlag, describe: "finished: only jobs below this offset" },
  limit: { ...textFlag, describe: "How many to list; default all, or 100 for finished" },
} as const;

const riskFlags = {
  skip: { boolean: true, describe: "rewind: skip earlier jobs that are waiting or active" },
  force: { boolean: true, describe: "delete: even if the queue has unfinished jobs" },
} as const;

const allFlags = { ...settingFlags, ...jobFlags, ...riskFlags, ...workFlags };

const anyCount = { min: 0, max: Number.MAX_SAFE_INTEGER };

/** Each action with the flags that it takes. */
const actions = {
  list: ["all", "limit"],
  show: [],
  set: Object.keys(settingFlags),
  delete: ["force"],
  pause: [],
  resume: [],
  rewind: ["from", "skip"],
  work: Object.keys(workFlags),
  job: ["wait", "key", "results"],
  history: ["key"],
  finished: ["before", "limit"],
  jobs: ["offset", "key", "key-prefix", "limit"],
  waiting: ["offset", "key", "key-prefix", "limit"],
  active: ["offset", "key", "key-prefix", "limit"],
  dead: ["offset", "key", "key-prefix", "error", "limit"],
  delayed: ["offset", "key", "key-prefix", "limit"],
  blocked: ["offset", "key", "key-prefix", "limit"],
  retry: ["offset", "key", "key-prefix", "error", "all", "delayed"],
  drop: ["offset", "key", "key-prefix", "error", "all", "delayed", "state"],
};
type Action = keyof typeof actions;

export const queuesCommand: ProglogCommand = {
  usage: "queues [action] [name] [job]",
  takesLog: true,
  summary: "Show or change work queues",
  examples: [
    ["proglog queues", "the queues of all logs"],
    ["proglog queues set senders --attempts 8", "create or change a queue"],
    ["proglog queues work senders -- ./send.sh", "run a program for each job"],
    ["proglog queues job senders 7 --wait 30s", "wait for the job at offset 7"],
    ["proglog queues history senders 7", "each attempt of that job"],
    ["proglog queues jobs senders --key ann", "its unfinished and dead jobs"],
    ["proglog queues dead senders --log emails", "the dead-letter queue (DLQ)"],
    ["proglog queues retry senders --key ann", "retry this key's dead jobs"],
    ["proglog queues retry q --key-prefix acme/", "retry one tenant's dead jobs"],
    ["proglog queues rewind billing --from -2h", "run the last two hours again"],
    ["proglog queues drop senders --delayed --all", "cancel all delayed jobs"],
    ["proglog queues drop q --state any --key ann", "cancel all jobs with this key"],
  ],
  actions: Object.keys(actions),
  addFlags: (yargs: Argv, next?: string) =>
    yargs
      .positional("action", { type: "string", describe: Object.keys(actions).join(", ") })
      .positional("name", { type: "string", describe: "Name of the queue" })
      .positional("job", { type: "string", describe: "job, history: its offset" })
      .options({ log: listLogFlag, ...flagsFor(next) })
      .option("json", { boolean: true, describe: "Print JSON; for jobs, one per line" }),
  plan: (split) => {
    const plan = planOf(split);
    if (plan.action === "work") return planWork(plan.name, split);
    return async (session) => {
      const print: Print = async (json, lines) => {
        for (const line of isOn(split, "json") ? [json] : lines) {
          await session.output.line(escapeLine(line));
        }
      };
      if (plan.action === "list" && coversAllLogs(split, session.context.env)) {
        await listAll(plan, session, print);
      } else {
        await run(plan, session, print);
      }
      return exitCodes.done;
    };
  },
};

/** All flags of actions. If the word is an action, the help shows only its own. */
function flagsFor(word: string | undefined): Record<string, Options> {
  const taken = Object.entries<readonly string[]>(actions).find(([action]) => action === word)?.[1];
  const flags = Object.entries(allFlags);
  return Object.fromEntries(
    flags.map(([name, flag]) => [name, { ...flag, hidden: taken?.includes(name) === false }]),
  );
}

/** @throws UsageError */
function planOf(split: SplitArguments) {
  const { action: word = "list", name } = split;
  const action = (Object.keys(actions) as Action[]).find((known) => known === word);
  if (action === undefined) {
    const range = Object.keys(actions).join(", ");
    throw new UsageError(
      `Unknown action ${JSON.stringify(word)} for queues; use ${range}. ${logAdvice}`,
    );
  }
  const taken: readonly string[] = actions[action];
  const stray = Object.keys(allFlags).find((one) => one in split && !taken.includes(one));
  if (stray !== undefined) throw new UsageError(`queues ${action} doesn't take --${stray}.`);
  if ((action === "list") !== (name === undefined)) {
    const taken = action === "list" ? `no name. ${logAdvice}` : "a queue's name.";
    throw new UsageError(`queues ${action} takes ${taken}`);
  }
  const selection = selectionOf(split);
  const isSelected = Object.keys(selection).length > 0;
  if (action === "list" && isOn(split, "all") && "log" in split) {
    throw new UsageError("Use either --all or --log.");
  }
  if (taken.includes("delayed") && isSelected === isOn(split, "all")) {
    throw new UsageError(
      `queues ${action} needs either --all, or --offset, --key, --key-prefix or --error.`,
    );
  }
  if ("state" in split && "delayed" in split) {
    throw new UsageError("Use either --state or --delayed.");
  }
  const from = boundsOf(split, "from");
  // This refuses a list of offsets.
  from?.(1, 0);
  if (action === "rewind" && from === undefined)
    throw new UsageError("queues rewind needs --from, such as --from earliest or --from -2h.");
  return {
    action,
    selection,
    name: typeof name === "string" ? name : "",
    settings: settingsOf(split),
    from,
    job: jobOf(split, action),
    waitMs: durationOf(split, "wait", queueRanges.delayMs),
    before: integerOf(split, "before", anyCount),
    limit: integerOf(split, "limit", anyCount),
    skip: "skip" in split ? isOn(split, "skip") : undefined,
    force: isOn(split, "force"),
    state:
      (action === "jobs" ? "any" : unfinishedStates.find((state) => state === action)) ??
      choiceOf(split, "state", [...unfinishedStates, "any"]) ??
      (isOn(split, "delayed") ? "delayed" : "dead"),
  } as const;
}

/** @throws UsageError */
function selectionOf(split: SplitArguments) {
  const offsets = textsOf(split, "offset").flatMap((list) => list.split(","));
  const key = textOf(split, "key");
  const keyPrefix = textOf(split, "key-prefix");
  const error = textOf(split, "error");
  if (keyPrefix === "")
    throw new UsageError("--key-prefix can't be empty, because that would select all jobs.");
  if (error === "")
    throw new UsageError("--error can't be empty, because that would select all jobs.");
  const isDead = !isOn(split, "delayed") && (textOf(split, "state") ?? "dead") === "dead";
  if (error !== undefined && !isDead) throw new UsageError("--error selects only dead jobs.");
  return {
    ...(offsets.length > 0 && { offsets: offsets.map((one) => offsetOf(one.trim())) }),
    ...(key !== undefined && { key }),
    ...(keyPrefix !== undefined && { keyPrefix }),
    ...(error !== undefined && { error }),
  };
}

/** The offset of the job to look up. @throws UsageError */
function jobOf({ job, key }: SplitArguments, action: Action): number | undefined {
  if (action !== "job" && action !== "history") {
    if (job === undefined) return undefined;
    throw new UsageError(`queues ${action} takes nothing after the queue's name. ${logAdvice}`);
  }
  if (key !== undefined && job === undefined) return undefined;
  if (key !== undefined) throw new UsageError("Use either the offset of the job or --key.");
  const offset = typeof job === "string" && /^\d{1,16}$/.test(job) ? Number(job) : NaN;
  if (Number.isSafeInteger(offset)) return offset;
  throw new UsageError(
    `queues ${action} needs a queue's name, and then the offset of the job or --key.`,
  );
}

function offsetOf(text: string): number {
  return integerOf({ offset: text }, "offset", anyCount) ?? 0;
}

type Plan = ReturnType<typeof planOf>;
type Queue = ReturnType<ClientLog["queue"]>;

async function listAll({ limit }: Plan, session: Session, print: Print): Promise<void> {
  const { client, timeoutMs, stopping: signal } = session;
  const queues = await client.allQueues({ timeoutMs, signal });
  await printQueues(queues.slice(0, limit), print);
  await noteQueues(session, queues);
}

async function printQueues(queues: readonly QueueStatus[], print: Print): Promise<void> {
  await print(JSON.stringify(queues), queueLines(queues));
}

async function run(plan: Plan, session: Session, print: Print): Promise<void> {
  const { client, logName, timeoutMs, stopping: signal } = session;
  const { action, name, settings } = plan;
  const from = plan.from?.(1, session.clock.wallNow())[0];
  const limits = { timeoutMs, signal };
  const log = client.log(logName);
  const queues = await log.queues(limits);
  if (action === "list") return printQueues(queues.slice(0, plan.limit), print);
  const before = queues.find((known) => known.name === name);
  if (before === undefined && action !== "set") {
    const detail = `The log ${logName} has no queue ${JSON.stringify(name)}.`;
    throw new ProglogError("unknown-queue", detail);
  }
  if (action === "show" && before !== undefined) {
    return print(JSON.stringify(before), statusLines(before));
  }
  if ((action === "job" || action === "history") && before !== undefined) {
    const job = plan.job ?? { key: plan.selection.key ?? "" };
    const asked = { ...plan, queue: before, job, results: settings.results ?? undefined };
    return (action === "job" ? showJob : showHistory)(asked, session, print);
  }
  if (action === "set" || action === "pause" || action === "resume")
    return set({ ...plan, before, from }, session, print);
  const queue = log.queue(name, { create: false });
  if (action === "rewind" && from !== undefined) {
    const after = await queue.rewind(from, { ...limits, skip: plan.skip });
    const skipped = `skipped ${counted(after.skipped, "job")}`;
    const line = `rewound ${name} to offset ${after.rewoundTo}, and ${skipped}`;
    return print(JSON.stringify(after), [line, ...statusLines(after)]);
  }
  if (action === "delete" && before !== undefined) {
    const dropped = jobsToDrop([before], plan);
    await queue.delete(limits);
    await print(JSON.stringify({ deleted: name }), [`deleted ${name}`]);
    if (dropped !== undefined) session.context.complain(dropped);
    return;
  }
  return (action === "finished" ? listFinished : runOnJobs)(plan, queue, session, print);
}

interface Change extends Pick<Plan, "action" | "name" | "settings"> {
  readonly before: QueueStatus | undefined;
  readonly from: From | undefined;
}

async function set(change: Change, session: Session, print: Print): Promise<void> {
  const { client, logName, timeoutMs, stopping: signal, context } = session;
  const { action, name, settings, before, from } = change;
  const options = { ...settings, results: undefined, from, create: action === "set" };
  const wanted = action === "set" ? settings : { paused: action === "pause" };
  const after = await client.log(logName).queue(name, options).set(wanted, { timeoutMs, signal });
  if (before === undefined || (before.provisional === true && from !== undefined)) {
    const json = JSON.stringify({ ...after, created: true });
    return print(json, [`created ${name}`, ...statusLines(after)]);
  }
  await print(JSON.stringify(after), statusLines(after));
  if (from !== undefined)
    context.complain(`--from is ignored, because ${name} exists. Use queues rewind.`);
  const isSame = ([setting, value]: [string, unknown]): boolean =>
    (Reflect.get(before, setting) ?? null) === value;
  if (Object.entries(wanted).every(isSame))
    context.complain(`Nothing changed: ${name} already has these settings.`);
  const lessSafe = lessSafeQueueSettings(after, before);
  if (lessSafe !== undefined) {
    context.complain(
      `A worker that still has the option ${lessSafe.declared} will be refused when it starts.`,
    );
  }
}

async function listFinished(
  { before, limit = 100 }: Plan,
  queue: Queue,
  { timeoutMs, stopping: signal, output, context }: Session,
  print: Print,
): Promise<void> {
  let count = 0;
  for await (const job of queue.finished({ before, limit, timeoutMs, signal })) {
    if (output.gone.aborted) return;
    count += 1;
    await print(jobJson(job), [finishedLine(job)]);
  }
  if (count === 0) context.complain("There are no such finished jobs.");
}

async function runOnJobs(
  { action, selection, state, limit }: Plan,
  queue: Queue,
  { timeoutMs, stopping: signal, output, context }: Session,
  print: Print,
): Promise<void> {
  const filter = { ...selection, timeoutMs, signal };
  if (action === "retry" || action === "drop") {
    const drop = async (): Promise<number> =>
      state === "dead" ? queue.dropDead(filter) : queue.cancel({ ...filter, state });
    const retry = state === "dead" ? "retryDead" : "runNow";
    const count = await (action === "drop" ? drop() : queue[retry](filter));
    const noun = `${state === "any" ? "unfinished" : state} job`;
    const what = `${action === "drop" ? "dropped" : "requeued"} ${counted(count, noun)}`;
    await print(JSON.stringify({ count }), [what]);
    const other = action === "drop" ? "other jobs, add --state" : "delayed jobs, add --delayed";
    const hint = state === "dead" && !("error" in selection) ? ` For ${other}.` : "";
    // A filter may match nothing, but each offset names a job that the user means.
    const named = Object.keys(selection).length === 1 ? new Set(selection.offsets).size : 0;
    if (count < named) {
      const detail = `There is no ${noun} at ${named - count} of the given offsets.${hint}`;
      throw new ProglogError("not-found", detail);
    }
    if (count === 0) context.complain(`Nothing changed: no ${noun} matches.${hint}`);
    return;
  }
  let count = 0;
  for await (const job of queue[state === "any" ? "jobs" : state](filter)) {
    if (output.gone.aborted || count === limit) return;
    count += 1;
    await print(jobJson(job), [jobLine(job, { showsState: state === "any" })]);
  }
  const which = state === "any" ? "unfinished or dead" : state;
  if (count === 0) context.complain(`There are no such ${which} jobs.`);
}
