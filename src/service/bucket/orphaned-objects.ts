/**
 * Decides when an orphan may be deleted (ADR-0060). An orphan is a segment object that this
 * cluster's state has never referred to.
 *
 * If a data directory is copied during an upload, the original refers to that object, and may keep
 * its records nowhere else. The copy sees only an upload of an earlier term, as after any crash.
 *
 * Invariant: such an object stays while this history or its backup has that segment, and until the
 * backup of the writer's term has expired. Only a try that its writer has replaced goes at once.
 * Tested in `test/unit/service/bucket/orphaned-objects.test.ts`: "a copy keeps a segment that its
 * original was uploading, until an erasure" and "the next leader deletes the tries that the last
 * one has replaced".
 */
import { checksumBytes, segmentOfObject } from "../../storage/bucket/objects.ts";
import type { Inventory } from "../../storage/bucket/restore-plan.ts";
import { markOf } from "../../storage/bucket/writers.ts";
import { segmentPath } from "../../storage/commit-log/segment.ts";
import type { NamedObject } from "./bucket-client.ts";
import type { TermParts } from "./term.ts";
import { readRange } from "./verify-object.ts";

/** An object from an earlier term that this cluster's state has never referred to. */
export interface Orphan extends NamedObject {
  /** True if its writer mark shows that this cluster wrote it. */
  readonly isOwn: boolean;
  /**
   * Possible duplicates: live or retired objects of its segment that may have the same contents.
   */
  readonly duplicates: readonly string[];
}

/**
 * - `spare`: it has only what the cluster keeps anyway, so no erasure waits for it.
 * - `early`: the backup still reaches back into its term.
 * - `unknown`: nothing proves that this history wrote it.
 */
export type OrphanStatus = "spare" | "early" | "unknown" | "due";

/** @param known The live and the retired objects. */
export function withDuplicates(
  found: readonly Pick<Orphan, "name" | "isOwn">[],
  known: Iterable<string>,
  inventory: Inventory,
): Orphan[] {
  const bySegment = new Map(found.map(({ name }) => [pathOf(name), [] as string[]]));
  if (found.length > 0) for (const name of known) bySegment.get(pathOf(name))?.push(name);
  return found.map(({ name, isOwn }) => {
    const bytes = inventory.bytesOf(name) ?? 0;
    const all = bySegment.get(pathOf(name)) ?? [];
    const duplicates = all.filter((duplicate) => isOwn || inventory.bytesOf(duplicate) === bytes);
    return { name, bytes, isOwn, duplicates };
  });
}

function pathOf(name: string): string | undefined {
  const id = segmentOfObject(name);
  return id && segmentPath(id);
}

/**
 * @param sweep No restore starts before `floor`. The retired objects in `due` are about to go.
 * @throws BucketError
 */
export async function orphanStatusOf(
  parts: TermParts,
  orphan: Orphan,
  sweep: { readonly floor: number; readonly due: ReadonlySet<string> },
): Promise<OrphanStatus> {
  const { name, isOwn, duplicates } = orphan;
  if (duplicates.some((duplicate) => isRetryOf(name, duplicate))) return "due";
  const id = segmentOfObject(name);
  const isHeld = isOwn && id !== undefined && parts.replica.logs.holds(id);
  if (isHeld || duplicates.some((duplicate) => !sweep.due.has(duplicate))) return "spare";
  if (!isOwn) {
    for (const duplicate of duplicates) if (await isSame(parts, orphan, duplicate)) return "due";
    return "unknown";
  }
  const { writers = [] } = parts.notes.now;
  const next = writers[writers.findIndex((one) => one.id === markOf(name)?.writer) + 1];
  return sweep.floor > (next?.index ?? 0) ? "due" : "early";
}

/** A leader uploads a segment again only if the previous try failed, or after a `lost` entry. */
function isRetryOf(name: string, duplicate: string): boolean {
  const [failed, named] = [markOf(name), markOf(duplicate)];
  return failed !== undefined && failed.writer === named?.writer && failed.index <= named.index;
}

/** Compares the contents of two objects. Their checksums differ, because those cover the names. */
async function isSame(parts: TermParts, object: NamedObject, duplicate: string): Promise<boolean> {
  const { checkBytes } = parts.limits;
  const end = object.bytes - checksumBytes;
  for (let position = 0; position < end; position += checkBytes) {
    const range = { position, bytes: Math.min(checkBytes, end - position) };
    const one = await readRange(parts, object.name, range);
    const other = await readRange(parts, duplicate, range);
    if (typeof one === "string" || typeof other === "string" || !one.equals(other)) return false;
  }
  return true;
}
