/**
 * Pipelines: consumers that append a result to any log with the option `after`. Each result is
 * appended together with the move of the cursor past its record. So a record has only one result,
 * unless its cursor was reset or deleted. moves.ts checks that a failed append doesn't skip its
 * record.
 */
import type { CursorRecord } from "../../../src/client/grpc/cursors/cursor-record.ts";
import type { Call } from "./call.ts";
import { CursorReader } from "./cursor-reader.ts";
import type { Feature, Scene } from "./feature.ts";
import { anyKeys } from "./keys.ts";
import { anyPatience } from "./pipelines.ts";
import type { Program } from "./program.ts";
import { nameOf } from "./writes.ts";
import type { Write } from "./writes.ts";

export interface Result {
  readonly write: Write;
  readonly reader: Pick<CursorReader, "handle" | "name">;
  /** Offset of the record that it was made from. */
  readonly source: number;
}

export function results(scene: Scene): Feature {
  const { moves, writes } = scene;
  const made: Result[] = [];
  const pipe = async (program: Program): Promise<void> => {
    const { random } = program;
    const reader = new CursorReader(scene, program);
    const { handle, name } = reader;
    const routeRate = program.plan.hasPipelines === true ? 0.7 : 0.3;
    const targets = [
      program.anyHandle(),
      ...(random.chance(routeRate) ? [program.anyHandle()] : []),
    ];
    const append = async (after: CursorRecord): Promise<Call> => {
      const write = writes.make(random.pick(targets), anyKeys(program).slice(0, 2));
      made.push({ write, reader, source: after.offset });
      const isAborted = program.plan.hasPipelines === true && random.chance(0.1);
      const patience = isAborted
        ? { signal: program.signalFor(random.exponential(15)) }
        : anyPatience(program);
      const sent = writes.send(program, write, { after, ...patience });
      const copies = (): ReturnType<typeof writes.copiesOf> => writes.copiesOf(write);
      const step = reader.stepPast(after);
      for (const call of write.calls) {
        moves.all.push({ type: "after", handle, name, call, copies, ...step });
        reader.stopIfFailed(call);
      }
      reader.passed(after);
      return sent;
    };
    await reader.run(async (record) =>
      random.chance(0.15) ? reader.commit(record) : append(record),
    );
  };
  const isEssential = scene.world.plan.model?.hasPipelines === true;
  return {
    actions: { pipe: { weight: isEssential ? 25 : 5, isEssential, isLong: true, run: pipe } },
    judge: () => checkResults(scene, made),
  };
}

/** Checks that each result in a log has moved its cursor past its record. */
export function checkResults({ ledger, world, writes }: Scene, made: readonly Result[]): void {
  const seen = new Set<string>();
  for (const { write, reader, source } of made) {
    const index = writes.copiesOf(write)[0]?.index;
    if (index === undefined) continue;
    const cursor = [...ledger.cursors.values()].find(({ log, name, states }) => {
      if (log !== reader.handle.log || name !== reader.name) return false;
      const nth = states.findIndex((state) => state.index === index);
      return (states[nth - 1]?.offset ?? Infinity) <= source && source < (states[nth]?.offset ?? 0);
    });
    const place = `${cursor?.id ?? 0} ${index} ${source}`;
    if (cursor === undefined || seen.has(place)) {
      const what = `didn't move the cursor ${reader.name} past offset ${source}`;
      world.violate("exactly-once", `${nameOf(write)} is in the log, but ${what}`);
    }
    seen.add(place);
  }
}
