/**
 * `proglog bench`: appends records and measures how fast they are acknowledged.
 *
 * The records go into a new log, which the command deletes at the end. So no consumer or worker
 * takes them for real ones.
 */
import type { Argv } from "yargs";

import type { ClientLog } from "../../../client/grpc/client-log.ts";
import type { SplitArguments } from "../../proglog-node/node-flags.ts";
import type { Session, ProglogCommand } from "../command.ts";
import { exitCodes } from "../exit-codes.ts";
import { integerOf, isOn, textFlag } from "../flags.ts";
import { Progress } from "../progress.ts";

interface BenchPlan {
  readonly records: number;
  readonly size: number;
  readonly inFlight: number;
  readonly isJsonPrinted: boolean;
}

/** The latency of each record is kept in memory: 80 MB at most. */
const recordsMax = 10_000_000;
const defaults = { records: 100_000, size: 100, inFlight: 1000 } as const;

export const benchCommand: ProglogCommand = {
  usage: "bench",
  summary: "Measure appends in a temporary log",
  examples: [
    ["proglog bench", "100 000 records of 100 bytes"],
    ["proglog bench --records 1000 --in-flight 1", "the latency of single appends"],
  ],
  addFlags: (yargs: Argv) =>
    yargs
      .option("records", {
        ...textFlag,
        describe: "Records to append, at most 10000000",
        defaultDescription: String(defaults.records),
      })
      .option("size", {
        ...textFlag,
        describe: "Bytes of each record, at most 1048576",
        defaultDescription: String(defaults.size),
      })
      .option("in-flight", {
        ...textFlag,
        describe: "Records in flight, at most 16384",
        defaultDescription: String(defaults.inFlight),
      })
      .option("json", { boolean: true, describe: "Print the result as JSON" }),
  plan: (split) => {
    const plan = planOf(split);
    return async (session) => bench(plan, session);
  },
};

/** @throws UsageError */
function planOf(split: SplitArguments): BenchPlan {
  const range = { min: 1, max: recordsMax };
  return {
    records: integerOf(split, "records", range) ?? defaults.records,
    size: integerOf(split, "size", { min: 1, max: 1024 * 1024 }) ?? defaults.size,
    inFlight: integerOf(split, "in-flight", { min: 1, max: 16_384 }) ?? defaults.inFlight,
    isJsonPrinted: isOn(split, "json"),
  };
}

async function bench(plan: BenchPlan, session: Session): Promise<number> {
  const { client, stopping: signal, context, timeoutMs } = session;
  const name = `bench-${context.random.uuid()}`;
  await client.status({ timeoutMs, signal });
  // A signal interrupts neither the creation nor the deletion, or the log would be left behind.
  await client.createLog(name, { timeoutMs });
  try {
    context.complain(
      `Appending ${plan.records} records of ${plan.size} bytes to the temporary log ${name}.`,
    );
    const log = client.log(name);
    // Look the log up first, so that the lookup isn't part of the measurement.
    await log.endOffset({ timeoutMs, signal });
    return await measure(plan, log, session);
  } finally {
    await client.deleteLog(name, { timeoutMs }).catch((error: unknown) => {
      context.complain(`The log may be left. To delete it, run proglog logs delete ${name}`);
      throw error;
    });
  }
}

async function measure(plan: BenchPlan, log: ClientLog, session: Session): Promise<number> {
  const { records, size, isJsonPrinted } = plan;
  const { output, stopping, clock, context } = session;
  const latencies = new Float64Array(records);
  let acknowledged = 0;
  const progress = new Progress(context, () => `${String(acknowledged)} records acknowledged`);
  progress.start();
  let next = 0;
  let failure: { readonly error: unknown } | undefined;
  const value = Buffer.alloc(size, "x");
  const work = async (): Promise<void> => {
    while (next < records && failure === undefined && !stopping.aborted) {
      next += 1;
      const sinceMs = clock.now();
      try {
        await log.produce(value);
        latencies[acknowledged] = clock.now() - sinceMs;
        acknowledged += 1;
      } catch (error) {
        failure ??= { error };
      }
    }
  };
  const startMs = clock.now();
  const workers = Math.min(plan.inFlight, records);
  await Promise.all(Array.from({ length: workers }, work)).finally(() => progress.stop());
  const seconds = (clock.now() - startMs) / 1000;
  if (failure !== undefined) throw failure.error;
  if (acknowledged < records) {
    context.complain(`Stopped by a signal after ${acknowledged} records.`);
    return exitCodes.interrupted;
  }
  const result = resultOf(plan, seconds, latencies.sort());
  const lines = isJsonPrinted ? [JSON.stringify(result)] : resultLines(result);
  for (const line of lines) await output.line(line);
  return exitCodes.done;
}

interface BenchResult {
  readonly records: number;
  readonly size: number;
  readonly inFlight: number;
  readonly seconds: number;
  readonly recordsPerSecond: number;
  readonly p50Ms: number;
  readonly p99Ms: number;
}

/** @param latencies Sorted; at least one. */
function resultOf(plan: BenchPlan, seconds: number, latencies: Float64Array): BenchResult {
  const { records, size, inFlight } = plan;
  const quantile = (share: number): number =>
    rounded(latencies[Math.min(records - 1, Math.floor(records * share))] ?? 0);
  return {
    records,
    size,
    inFlight,
    seconds: rounded(seconds),
    recordsPerSecond: Math.round(records / Math.max(seconds, 1e-9)),
    p50Ms: quantile(0.5),
    p99Ms: quantile(0.99),
  };
}

function rounded(value: number): number {
  return Math.round(value * 1000) / 1000;
}

function resultLines(result: BenchResult): string[] {
  return [
    `records/s  ${String(result.recordsPerSecond)}`,
    `p50        ${String(result.p50Ms)} ms`,
    `p99        ${String(result.p99Ms)} ms`,
  ];
}
