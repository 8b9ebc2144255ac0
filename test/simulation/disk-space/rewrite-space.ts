/**
 * Checks the bound on the disk space that rewrites take (ADR-0051), from the files on each disk.
 * The oldest file at a base offset is what the log needs there. Every other one is extra.
 *
 * Only transfers may exceed the bound, so a file doesn't count if it was replaced during one. The
 * size of the disk shows whether such files give way. A power cut may bring deleted files back, so
 * those that are replaced when a node starts don't count either.
 */
import { incomingDirectory } from "../../../src/replica/snapshot/incoming-segments.ts";
import { SimulatedDirectory, SimulatedInode } from "../../../src/testing/simulated/file-system.ts";
import type { SimulatedNode } from "../../../src/testing/simulated/node.ts";
import type { World } from "../world.ts";
import { extraSegmentsMax } from "./plan.ts";

interface Version {
  readonly file: SimulatedInode;
  readonly rank: number;
}

export class RewriteSpaceCheck {
  readonly #world: World;
  readonly #excused = new WeakSet<SimulatedInode>();
  readonly #counted = new WeakSet<SimulatedInode>();

  constructor(world: World) {
    this.#world = world;
  }

  /** Call this after each step of a node. */
  check(node: SimulatedNode): void {
    const world = this.#world;
    if (world.plan.diskBytes === undefined) return;
    const replica = node.life?.core.replica;
    const isSending = replica?.logs.removal.holder !== undefined;
    const isReceiving = entriesOf(node, incomingDirectory) !== undefined;
    let bytes = 0;
    for (const versions of versionsOn(node)) {
      const files = versions.map(({ file }) => file).filter((file) => !this.#excused.has(file));
      if (replica === undefined || isSending || isReceiving) {
        for (const file of files.slice(0, -1)) this.#excused.add(file);
        if (isSending && files.length > 1) world.count("files kept for a transfer");
        continue;
      }
      for (const file of files.slice(1)) {
        if (!this.#counted.has(file)) world.count("files checked for extra room");
        this.#counted.add(file);
        bytes += file.current.size;
      }
    }
    if (bytes <= extraSegmentsMax * world.plan.options.segmentBytes) return;
    world.fail("extra-room", `${node.name} has ${bytes} bytes of new segments beside the old ones`);
  }
}

function entriesOf({ disk }: SimulatedNode, path: string): Map<string, object> | undefined {
  const found = disk.fileSystem.find(path);
  return found instanceof SimulatedDirectory ? found.current : undefined;
}

/** The files of each base offset that has several, oldest first. A draft follows its segment. */
function* versionsOn(node: SimulatedNode): Generator<Version[], void, undefined> {
  const named = Array.from(entriesOf(node, "logs")?.keys() ?? [], (name) => `logs/${name}`);
  for (const directory of ["log", ...named]) {
    const byBase = new Map<string, Version[]>();
    for (const [name, file] of entriesOf(node, directory) ?? []) {
      const [, base, generation = 0, draft] = /^(\d{20})(?:\.g(\d+))?\.log(.+)?/.exec(name) ?? [];
      if (base === undefined || !(file instanceof SimulatedInode)) continue;
      const rank = 2 * Number(generation) + Number(draft !== undefined);
      byBase.set(base, [...(byBase.get(base) ?? []), { file, rank }]);
    }
    for (const versions of byBase.values()) {
      if (versions.length > 1) yield versions.sort((one, other) => one.rank - other.rank);
    }
  }
}
