/**
 * Slow backups of the whole cluster, from any node, while segments are rewritten and disks wiped. A
 * backup that ends has every segment that its checkpoint names, with the right checksum.
 */
import { sleep } from "../../../../src/common/clock.ts";
import { ProglogError } from "../../../../src/common/errors.ts";
import { ClusterBackups, checkpointIn } from "../../../../src/service/logs/cluster-backups.ts";
import { BackupReader } from "../../../../src/storage/backup-file.ts";
import { allSegments } from "../../../../src/storage/checkpoint/checkpoint.ts";
import { DamageError } from "../../../../src/storage/damage.ts";
import type { Scene } from "../feature.ts";
import type { Program } from "../program.ts";

export async function backUp(
  { world }: Scene,
  program: Program,
  pausesMs = [0, 100, 1000],
): Promise<void> {
  const { random } = program;
  const node = random.pick(world.nodes);
  const pauseMs = random.pick(pausesMs);
  const pieces: Buffer[] = [];
  const sending = program.reach(node.host, 5000, async (at) => {
    const { replica, snapshots } = at.core();
    const clock = node.life?.process;
    if (clock === undefined) throw new Error("a node that answers runs");
    let isOvertaken = false;
    const backups = new ClusterBackups({ replica, sending: snapshots, clock, random });
    const sent = backups.send(async (bytes) => {
      if (pieces.push(Buffer.from(bytes)) === 1) await sleep(clock, pauseMs);
      isOvertaken ||= replica.logs.hasTrimmed;
    });
    await sent.catch((error: unknown) => {
      if (!(error instanceof DamageError)) throw error;
      throw new ProglogError("data-damaged", error.message);
    });
    return isOvertaken;
  });
  const { answer } = await program.call(`backup from ${node.host}`, sending);
  world.count(answer === undefined ? "backups that failed" : "backups");
  if (answer === undefined) return;
  if (answer.value) world.count("backups that kept old files");
  await check(pieces).catch((error: unknown) => {
    world.violate("survivors", `a backup from ${node.host} isn't whole: ${String(error)}`);
  });
}

/** Opens the backup that a node has sent. */
export async function readerOf(pieces: readonly Buffer[]): Promise<BackupReader> {
  async function* source(): AsyncGenerator<Buffer> {
    for (const piece of pieces) yield await Promise.resolve(piece);
  }
  return BackupReader.open("backup", source());
}

async function check(pieces: readonly Buffer[]): Promise<void> {
  const reader = await readerOf(pieces);
  for (const ref of allSegments(checkpointIn(reader))) {
    const chunks = reader.segment(ref);
    while ((await chunks.next()).done !== true);
  }
  await reader.finish();
}
