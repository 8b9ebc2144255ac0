/**
 * In a healed cluster, a service's transactions must commit beside a quicker writer of their key.
 *
 * Their function computes for a while. One run fits between two commits of the other writer, but
 * the runs of a shared commit never do.
 */
import type { Transaction } from "../../../src/client/core/transactions/transaction.ts";
import type { Scene } from "./feature.ts";
import type { Program } from "./program.ts";

const callerCount = 6;
const computeMs = 20;
/** The writer's pause between two transactions. */
const gapMs = 35;
/** A transaction that commits alone succeeds in about every third run. */
const runsMax = 30 * callerCount;

export async function checkQuickerWriter(
  { world, writes }: Scene,
  program: Program,
): Promise<void> {
  const service = program.spawn();
  const writer = program.spawn();
  let valueCount = 0;
  const update = async (own: Program, tx: Transaction): Promise<void> => {
    const log = own.client.log("a");
    await tx.last(log, "stock");
    const value = `stock ${(valueCount += 1)}`;
    writes.expect([value]);
    tx.produce(log, value, { key: "stock" });
  };
  const restock = async (): Promise<unknown> =>
    writer.call(
      "restock",
      writer.client.transaction(async (tx) => update(writer, tx)),
    );
  // A disk may still be stalled, which would raise the key's first credit to its limit (ADR-0118).
  await restock();
  const writing = (async () => {
    while (!writer.isStopped) {
      await restock();
      await writer.pause(gapMs);
    }
  })();
  let runCount = 0;
  const sell = async (tx: Transaction): Promise<void> => {
    await update(service, tx);
    service.compute(computeMs);
    runCount += 1;
    if (runCount > runsMax)
      world.violate("starvation", `${callerCount} transactions took ${runCount} runs.`);
  };
  const options = { timeoutMs: 60_000 };
  const sales = Array.from({ length: callerCount }, async () =>
    service.call("sale", service.client.transaction(sell, options)),
  );
  await Promise.all(sales);
  writer.stop();
  await writing;
  world.count("runs beside a quicker writer", runCount);
}
