/**
 * Searches disks for what an erasure promises to have removed. It reads every file, with its
 * current and its durable bytes, and under its current and its durable names.
 */
import { RaftLogStore } from "../../../../src/storage/raft-log/raft-log.ts";
import { SimulatedDirectory } from "../../../../src/testing/simulated/file-system.ts";
import type { SparseImage } from "../../../../src/testing/simulated/file-system.ts";
import type { SimulatedNode } from "../../../../src/testing/simulated/node.ts";
import { plainOf } from "../../durable-image.ts";
import type { TrueRecord } from "../ledger.ts";
import { markersIn } from "./names.ts";

export class DiskResidue {
  /** The markers that no member may have, and the tombstone of the erasure that says so. */
  readonly #forbidden = new Map<string, TrueRecord>();
  /** The highest index of an entry with each marker, in any node's Raft log, committed or not. */
  readonly #written = new Map<string, number>();

  /** Watches all Raft logs of this process. @returns A function that ends the watch. */
  watch(): () => void {
    const logs = RaftLogStore.prototype;
    const append = Reflect.get(logs, "append");
    const written = this.#written;
    logs.append = function (added, done) {
      for (const { frame, index } of added.frames) {
        for (const marker of markersIn(frame)) {
          written.set(marker, Math.max(index, written.get(marker) ?? 0));
        }
      }
      append.call(this, added, done);
    };
    return () => void (logs.append = append);
  }

  /** Notes that an erasure has removed the last copy of these values or keys. */
  forbid(texts: readonly string[], tombstone: TrueRecord): void {
    for (const marker of texts.flatMap(markersIn)) this.#forbidden.set(marker, tombstone);
  }

  /**
   * Describes a copy that a node must not have. It ignores data that a program has sent again
   * after the erasure, such as a repeat of an append.
   *
   * @param covers False for an erasure that promises nothing about this node.
   */
  find(node: SimulatedNode, covers: (tombstone: TrueRecord) => boolean): string | undefined {
    if (this.#forbidden.size === 0) return undefined;
    for (const [path, image] of imagesIn(node.disk.fileSystem.root, "")) {
      const trace = this.#forbiddenOf(markersOf(image), covers);
      if (trace !== undefined) return `the file ${path} of ${node.name} has ${trace}`;
    }
    return undefined;
  }

  /** The same for an object, whose records may be compressed although its keys aren't. */
  findInObject(object: Buffer, covers: (tombstone: TrueRecord) => boolean): string | undefined {
    const markers = knownObjects.get(object) ?? [object, plainOf(object)].flatMap(markersIn);
    knownObjects.set(object, markers);
    return this.#forbiddenOf(markers, covers);
  }

  #forbiddenOf(
    markers: readonly string[],
    covers: (tombstone: TrueRecord) => boolean,
  ): string | undefined {
    for (const marker of markers) {
      const tombstone = this.#forbidden.get(marker);
      if (tombstone === undefined || !covers(tombstone)) continue;
      if ((this.#written.get(marker) ?? 0) > tombstone.index) continue;
      return `${marker}, after the erasure at ${tombstone.offset} of ${String(tombstone.log)}`;
    }
    return undefined;
  }
}

const knownObjects = new WeakMap<Buffer, readonly string[]>();

function* imagesIn(directory: SimulatedDirectory, path: string): Generator<[string, SparseImage]> {
  const { current, durable } = directory;
  const removed = [...durable].filter(([name, node]) => current.get(name) !== node);
  for (const [name, node] of [...current, ...removed]) {
    const shown = path + name + (current.get(name) === node ? "" : " (not durably removed)");
    if (node instanceof SimulatedDirectory) yield* imagesIn(node, `${shown}/`);
    else {
      yield [shown, node.current];
      if (node.pending.length > 0) yield [`the durable bytes of ${shown}`, node.durable];
    }
  }
}

/** Files are searched far more often than they change. */
const known = new WeakMap<SparseImage, { version: number; markers: readonly string[] }>();

function markersOf(image: SparseImage): readonly string[] {
  const before = known.get(image);
  if (before?.version === image.version) return before.markers;
  const markers = markersIn(plainOf(image.read(0, image.size)));
  known.set(image, { version: image.version, markers });
  return markers;
}
