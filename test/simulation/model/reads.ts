/**
 * Consumers without a cursor, with and without a filter, and questions about the end of a log. Some
 * consumers are so slow that retention overtakes them.
 */
import type { Feature, Scene } from "./feature.ts";
import type { Handle } from "./handle.ts";
import { anyFilter } from "./keys.ts";
import type { Program } from "./program.ts";
import { Reading } from "./reading.ts";

export function reads(scene: Scene): Feature {
  return {
    actions: {
      read: {
        weight: 3,
        isLong: true,
        run: async (program) => read(scene, program, { follow: false }),
      },
      follow: {
        weight: 4,
        isLong: true,
        run: async (program) => read(scene, program, { follow: true }),
      },
      end: { weight: 2, run: async (program) => askEnd(scene, program, program.anyHandle()) },
    },
    probe: async (program) => askEnd(scene, program, program.handle("default")),
  };
}

async function read(
  scene: Scene,
  program: Program,
  { follow }: { follow: boolean },
): Promise<void> {
  const { random } = program;
  const handle = program.anyHandle();
  const filter = anyFilter(program);
  const endOffset = handle.likelyLog?.records.length ?? 0;
  const from = random.chance(0.3) ? undefined : Math.max(0, endOffset - random.integer(0, 20));
  const reading = new Reading(scene, handle, filter, from === undefined ? undefined : () => [from]);
  const signal = program.signalFor(random.between(800, 3000));
  let napRate = random.pick([0, 0.5, 1]);
  const loop = async (): Promise<void> => {
    for await (const record of handle.api.consume({ ...filter, from, follow, signal })) {
      reading.got(record);
      if (!random.chance(napRate)) continue;
      napRate /= 4;
      await program.pause(random.between(0, 1500));
    }
    reading.reachedEnd();
  };
  const options = JSON.stringify({ ...filter, from, follow });
  handle.checkError(await program.call(`loop ${options} through ${String(handle)}`, loop()));
}

async function askEnd({ world }: Scene, program: Program, handle: Handle): Promise<boolean> {
  const { log } = handle;
  const least = log?.records.length ?? 0;
  const call = await program.call(`end through ${String(handle)}`, handle.api.endOffset());
  handle.checkError(call);
  if (call.answer === undefined) return false;
  const { value } = call.answer;
  if (value < least || value > (log?.records.length ?? Infinity)) {
    const truth = `it ended at ${least} when the call began`;
    world.violate("stale-read", `${String(handle)} sees the end at ${value}, but ${truth}`);
  }
  return true;
}
