/** Plants entries that are intact but can't be applied in the Raft log of a stopped node. */
import { encodeRecords } from "../../src/common/record.ts";
import { encodeCommand, encodeParts } from "../../src/state-machine/command.ts";
import type { Disk } from "../../src/storage/disk/disk.ts";
import { frameKinds, stampSlot } from "../../src/storage/frame.ts";
import { append, openLog } from "../unit/storage/raft-log/raft-log-fixture.ts";

/** An entry that creates the log `half`, and then fails. */
export function badFrame(): Buffer {
  return encodeCommand(frameKinds.logs, { create: [{ name: "half" }], trim: [[0, 0.5]] }, 1000);
}

/** An entry with one record. */
export function recordFrame(text: string, log = 0, erases?: true): Buffer {
  const records = encodeRecords([{ key: "k", value: Buffer.from(text) }]);
  return encodeParts([{ log, appends: [{ log, records, count: 1, erases }] }], 1000);
}

/** Appends entries to a Raft log that isn't empty. @returns The index of the first one. */
export async function plant(disk: Disk, planted: readonly Buffer[]): Promise<number> {
  const { log, hardState } = await openLog(disk, { fileBytes: 65_536 });
  const first = log.locations.lastIndex + 1;
  const frames = planted.map((frame, at) => ({ index: first + at, term: hardState.term, frame }));
  for (const { frame, index, term } of frames) stampSlot(frame, index, term);
  await append(log, { frames });
  await log.close();
  return first;
}
