/**
 * A log that fills most of a small disk. Each person's key has a tiny record in every segment, so
 * an erasure rewrites the whole log, and frees almost nothing.
 */
import { createHash } from "node:crypto";

import type { Scene } from "../model/feature.ts";
import type { Program } from "../model/program.ts";
import { backUp } from "../model/removal/backups.ts";
import type { Erasures } from "../model/removal/erasures.ts";
import { personKey } from "../model/removal/names.ts";
import { fillerLogSize } from "./plan.ts";

const name = "ballast";
/** Far from the numbers of other people. */
const people = [1, 2, 3, 4].map((nth) => personKey(1_000_000 + nth));

/** Creates the log, and fills it. */
export async function writeFillerLog({ ledger, writes }: Scene, program: Program): Promise<void> {
  const { segmentCount, segmentBytes, recordBytes } = fillerLogSize;
  while (ledger.liveLog(name) === undefined) {
    await program.call(`creation of ${name}`, program.client.createLog(name, { keys: true }));
    await program.pause(20);
  }
  const handle = program.handle(name);
  const append = async (nth: number): Promise<unknown> => {
    // Base64 of a hash hardly shrinks on a node that compresses.
    const hash = createHash("shake256", { outputLength: (recordBytes * 3) / 4 });
    const values = [hash.update(String(nth)).digest("base64")];
    writes.expect(values);
    return program.call(`append to ${name}`, handle.api.produceBatch(values));
  };
  for (let nth = 0; (nth + 2) * recordBytes <= segmentCount * segmentBytes; nth += 2) {
    const small = writes.send(program, writes.make(handle, people));
    await Promise.all([small, append(nth), append(nth + 1)]);
  }
}

/** Erases one person after another, often while nodes send slow backups. */
export async function eraseFromFillerLog(
  scene: Scene,
  program: Program,
  erasures: Erasures,
): Promise<void> {
  for (const key of people) {
    if (program.isStopped) return;
    const length = program.random.integer(0, 2);
    const backups = Array.from({ length }, async () => backUp(scene, program, [1000, 3000]));
    await erasures.erase(program, program.handle(name), key);
    await Promise.all([...backups, program.pause(program.random.exponential(1000))]);
  }
}
