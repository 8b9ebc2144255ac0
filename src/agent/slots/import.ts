/**
 * Moves a node from `--data-dir` into a slot, so that a cluster from before the slots keeps its
 * data. The two are different volumes, so the files must be copied.
 *
 * Invariant: at most one of the two copies can be started, whenever the process crashes.
 *
 * 1. The files are copied to the slot's `import`, which no node uses. The identity goes first, so
 *    that other processes see the cluster and don't form another one.
 * 2. A note in the old directory names the slot, and the old identity is removed. Until then, every
 *    start copies again, because an earlier release may have run on the old files meanwhile.
 * 3. `import` becomes `data`.
 * 4. The old files are deleted, because they can hold records that are erased later. A text file
 *    stays in `raft/`. Every release refuses a directory that has something there and no identity,
 *    so none starts an empty cluster in it.
 */
import type { Logger } from "../../observability/logger.ts";
import { DiskError, readWholeFile, removeIfThere, replaceFile } from "../../storage/disk/disk.ts";
import type { Disk } from "../../storage/disk/disk.ts";
import {
  identityNames,
  readIdentity,
  refuseLostIdentity,
  writeIdentity,
} from "../../storage/identity.ts";
import type { Identity } from "../../storage/identity.ts";
import { raftLogDefaults } from "../../storage/raft-log/raft-log.ts";
import { StartError } from "../start-error.ts";
import { refuseConflicts } from "./conflicts.ts";
import { copyTree } from "./copy-tree.ts";
import type { HeldSlot, Volume } from "./volume.ts";

/** A node's files, apart from its identity and its lock. A volume may have others too. */
const nodeNames =
  /^(?:raft|logs?|keys|times|checkpoint|incoming|wiped|scrub|outvoted|disputed|damaged)\b/;
/** Has the name of the slot and the id of the cluster, from step 2 until step 4 is done. */
const noteFile = "moving";
const raftDirectory = raftLogDefaults.directory;
const movedName = "MOVED.txt";
const movedText = "This node has moved into a slot of --slots-dir. See proglog-node slots.\n";

export interface ImportParts {
  /** The disk of `--data-dir`. */
  readonly old: Disk;
  readonly volume: Volume;
  readonly logger: Logger;
  /** Ends the copying. The next start begins it again. */
  readonly signal: AbortSignal;
}

/** Does nothing if there is no node to move. @throws StartError, DiskError, DamageError */
export async function importNode(parts: ImportParts): Promise<void> {
  const { old } = parts;
  const names = await old.list("");
  if (![...identityNames, noteFile].some((name) => names.includes(name))) {
    if (!(await old.list(raftDirectory)).includes(movedName)) await refuseLostIdentity(old);
    return;
  }
  const lock = await old.lock();
  try {
    const identity = await readIdentity(old);
    if (identity !== undefined) await copy(identity, parts);
    await finish(parts);
  } finally {
    await lock.release();
  }
}

/** Steps 1 and 2. */
async function copy(identity: Identity, parts: ImportParts): Promise<void> {
  const { old, volume, logger, signal } = parts;
  const slot = await lockDraft(identity.nodeId, volume);
  const draft = volume.diskAt(`${slot.name}/import`);
  try {
    await writeIdentity(draft, identity);
    refuseConflicts(await volume.slots());
    logger.info({ slot: slot.name, nodeId: identity.nodeId }, "slot-importing");
    await removeNodeFiles(draft);
    try {
      for (const name of await old.list("")) {
        if (nodeNames.test(name)) await copyTree(name, { from: old, to: draft, signal });
      }
    } catch (error) {
      // Half a copy would take the space that other replicas need for theirs.
      await removeNodeFiles(draft);
      throw explained(error);
    }
    await draft.syncDirectory("");
    await replaceFile(old, noteFile, Buffer.from(`${slot.name} ${String(identity.clusterId)}`));
    for (const name of identityNames) await removeIfThere(old, name);
  } finally {
    await slot.release();
  }
}

/** The slot of an earlier attempt, or a new one. */
async function lockDraft(nodeId: string, volume: Volume): Promise<HeldSlot> {
  const earlier = (await volume.slots()).find(
    ({ content, identity }) => content === "import" && identity?.nodeId === nodeId,
  );
  const slot = await lockOrFail(earlier?.name ?? (await volume.create("import")), volume);
  if (slot.content === "import") return slot;
  await slot.release();
  return lockDraft(nodeId, volume);
}

async function lockOrFail(name: string, volume: Volume): Promise<HeldSlot> {
  const slot = await volume.lock(name);
  if (slot !== undefined) return slot;
  throw new StartError(`Another process is using ${name}, this node's new slot. Start again.`);
}

/** Steps 3 and 4. */
async function finish({ old, volume, logger }: ImportParts): Promise<void> {
  // The identity's removal must be durable before the copy can be used.
  await old.syncDirectory("");
  const [name = "", clusterId] = String(await readWholeFile(old, noteFile)).split(" ");
  const slots = await volume.slots();
  // The cluster deletes the slot if it has removed the node since the crash.
  if (!slots.some((slot) => slot.name === name || slot.identity?.clusterId === clusterId)) {
    throw new StartError(
      `The node in --data-dir was moving to ${name}, which isn't in --slots-dir. ` +
        "Start it with the same --slots-dir as before.",
    );
  }
  if (slots.some((slot) => slot.name === name && slot.content === "import")) {
    const slot = await lockOrFail(name, volume);
    try {
      if (slot.content === "import") await volume.publish(slot);
    } finally {
      await slot.release();
    }
  }
  if (slots.some((slot) => slot.name === name)) await volume.settle(name);
  await old.makeDirectory(raftDirectory);
  await replaceFile(old, `${raftDirectory}/${movedName}`, Buffer.from(movedText));
  for (const file of await old.list(raftDirectory)) {
    if (file !== movedName) await old.removeTree(`${raftDirectory}/${file}`);
  }
  await old.syncDirectory(raftDirectory);
  await removeNodeFiles(old, raftDirectory);
  await old.remove(noteFile);
  await old.syncDirectory("");
  logger.info({ slot: name }, "slot-imported");
}

async function removeNodeFiles(disk: Disk, kept?: string): Promise<void> {
  for (const name of await disk.list("")) {
    if (nodeNames.test(name) && name !== kept) await disk.removeTree(name);
  }
  await disk.syncDirectory("");
}

function explained(error: unknown): unknown {
  if (!(error instanceof DiskError) || error.fault !== "full") return error;
  const what = "There isn't enough space to copy the node from --data-dir to --slots-dir.";
  return new StartError(`${what} Its data is unchanged. Free some space.`, { cause: error });
}
