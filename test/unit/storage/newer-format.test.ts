/** An entry that starts an unknown disk format is refused, and never counts as damage. */
import { expect, test } from "vitest";

import { asDamage } from "../../../src/restore/bucket/bucket-calls.ts";
import { formatVersionMax } from "../../../src/storage/checkpoint/checkpoint.ts";
import { NewerFormatError } from "../../../src/storage/damage.ts";
import { controlFrame, frameKinds } from "../../../src/storage/frame.ts";
import { refuseNewerFrames } from "../../../src/storage/newer-format.ts";
import { salvageRaftLog } from "../../../src/storage/raft-log/raft-log-recovery.ts";
import { append, entry, openLog } from "./raft-log/raft-log-fixture.ts";
import { quickDisk } from "./simulated.ts";

const newer = formatVersionMax + 1;

function raising(format: number): ReturnType<typeof entry> {
  const body = Buffer.from(JSON.stringify({ format }));
  return {
    ...entry(2, 1),
    frame: controlFrame(frameKinds.format, { key: 2, term: 1, timestampMs: 1 }, body),
  };
}

test("a Raft log with a newer-format entry can't be opened or salvaged, unless it was cut", async () => {
  const disk = quickDisk();
  const { log } = await openLog(disk);
  await append(log, { hardState: { term: 2, vote: "" }, frames: [entry(1, 1), raising(newer)] });
  await expect(openLog(disk.fork())).rejects.toThrow(`entry 2, which starts disk format ${newer}`);
  await expect(salvageRaftLog(disk.fork(), "raft")).rejects.toThrow(NewerFormatError);
  await append(log, { truncateFrom: 2, frames: [entry(2, 2)] });
  await log.close();
  expect((await salvageRaftLog(disk, "raft")).damage).toBeUndefined();
});

test("a restore doesn't mistake an entry of a newer format for a hole in the journal", async () => {
  const read = async (format: number) =>
    refuseNewerFrames("journal", Buffer.concat([entry(1, 1).frame, raising(format).frame]));
  await expect(read(formatVersionMax)).resolves.toBeUndefined();
  await expect(read(newer).catch(asDamage)).rejects.toThrow(NewerFormatError);
});
