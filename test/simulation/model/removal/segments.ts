/**
 * Reads the files of rewritten segments, by docs/internals/formats.md, and compares them with the
 * ledger. A file has exactly the records that no entry up to its rewrite has removed, with their
 * offsets, times and bytes. Its checksum is the same on all nodes, so one good copy is enough.
 */
import type { SegmentRef } from "../../../../src/storage/commit-log/segment.ts";
import { storedBytes } from "../../bucket/contents.ts";
import { segmentsIn, wholeBytes } from "../../durable-image.ts";
import type { Scene } from "../feature.ts";

interface Survivor {
  readonly offset: number;
  readonly timestampMs: number;
  readonly bytes: string;
}

export class Segments {
  readonly #scene: Scene;
  readonly #checked = new Set<string>();

  constructor(scene: Scene) {
    this.#scene = scene;
  }

  /** Checks the segments in all checkpoints that it hasn't seen yet. */
  check(): void {
    for (const { name, disk } of this.#scene.world.nodes) {
      for (const ref of segmentsIn(disk)) {
        const id = `${ref.log} ${ref.baseOffset} ${ref.generation ?? 0}`;
        if (ref.generation === undefined || this.#checked.has(id)) continue;
        const { bucket } = this.#scene.world;
        const file =
          wholeBytes(disk, ref) ??
          (bucket && storedBytes(bucket.site.store, bucket.objects.clusterId, ref));
        if (file === undefined) continue;
        this.#checked.add(id);
        this.#compare(name, ref, survivorsIn(file));
      }
    }
  }

  #compare(node: string, ref: SegmentRef, held: readonly Survivor[]): void {
    const { ledger, world } = this.#scene;
    const { baseOffset, endOffset, generation = 0 } = ref;
    const wanted = (ledger.logs.get(ref.log)?.records ?? [])
      .slice(baseOffset, endOffset)
      .filter(({ removed }) => (removed?.index ?? Infinity) > ledger.removals.indexOf(ref))
      .map(({ offset, timestampMs, bytes }) => ({ offset, timestampMs, bytes }));
    world.count("rewritten files read");
    if (JSON.stringify(held) === JSON.stringify(wanted)) return;
    const file = `generation ${generation} of segment ${baseOffset} of log ${ref.log} on ${node}`;
    const what = `has ${JSON.stringify(held)}, not ${JSON.stringify(wanted)}`;
    world.violate("survivors", `${file} ${what}`);
  }
}

function survivorsIn(file: Buffer): Survivor[] {
  const survivors: Survivor[] = [];
  for (let at = 0; at < file.length;) {
    const bodyEnd = at + 64 + file.readUInt32BE(at + 8);
    let offset = Number(file.readBigUInt64BE(at + 16));
    let timestampMs = Number(file.readBigUInt64BE(at + 48));
    let position = at + 68 + file.readUInt32BE(at + 64);
    const table = numbersIn(file.subarray(at + 68, position));
    while (table.length > 0) {
      const [removed = 0, count = 0, , laterMs = 0] = table.splice(0, 4);
      offset += removed;
      timestampMs += laterMs;
      for (const end = offset + count; offset < end; offset += 1) {
        const from = position;
        position += 4 + file.readUInt32BE(position);
        survivors.push({ offset, timestampMs, bytes: file.toString("latin1", from, position) });
      }
    }
    at = Math.ceil(bodyEnd / 8) * 8;
  }
  return survivors;
}

/** Reads LEB128. */
function numbersIn(bytes: Buffer): number[] {
  const numbers: number[] = [];
  let [value, scale] = [0, 1];
  for (const byte of bytes) {
    value += (byte % 128) * scale;
    scale *= 128;
    if (byte >= 128) continue;
    numbers.push(value);
    [value, scale] = [0, 1];
  }
  return numbers;
}
