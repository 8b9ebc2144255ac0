/**
 * Listings of keys and histories, page by page, while the log is written, compacted and erased.
 * Each page is what the log had after one entry that was the newest during its call. A listing is
 * in the order of the keys' bytes, repeats no key, and misses none that exists throughout.
 */
import { erasesKey } from "../../../../src/common/api/cleaning/removal.ts";
import { decodeRecord } from "../../../../src/common/record.ts";
import type { ReplicatedLog } from "../../../../src/service/records/replicated-log.ts";
import { wideKeys } from "../../../../src/storage/keys/key-width.ts";
import type { Action, Scene } from "../feature.ts";
import type { Handle } from "../handle.ts";
import type { TrueLog, TrueRecord } from "../ledger.ts";
import type { Program } from "../program.ts";
import type { People } from "./people.ts";

/** A key of a listing, or an offset of a history. */
type PagePosition = string | number;

interface Page {
  readonly offsets: readonly number[];
  readonly next: PagePosition | null;
}

/** One listing or history. */
interface Paging {
  readonly name: string;
  readonly limit: number;
  readonly ask: (log: ReplicatedLog, start: PagePosition | undefined) => Promise<Page>;
  /** All that it would have after an entry, in order. */
  readonly recordsAt: (index: number) => readonly TrueRecord[];
  readonly placeOf: (record: TrueRecord) => PagePosition;
  /** Negative if `one` comes first. */
  readonly compare: (one: PagePosition, other: PagePosition) => number;
}

const start = "a".repeat(wideKeys.startBytes);
/** The index, or JavaScript, sorts these in another order than their bytes. */
const oddKeys = [
  "a😀",
  "a\uffff",
  `${start}2`,
  ...[1, 3, 4].map((n) => `${start}${n}`.padEnd(260)),
];
const pagesMax = 12;

export function pageActions(scene: Scene, people: People): Record<string, Action> {
  const follow = (pagingOf: typeof listingOf) => async (program: Program) => {
    const log = program.anyHandle().likelyLog;
    if (log !== undefined) await readPages(scene, program, { log, ...pagingOf(program, log) });
  };
  const putOdd = async (program: Program): Promise<void> => {
    const { random } = program;
    const [handle, key] = [program.anyHandle(), random.pick(oddKeys)];
    if (random.chance(0.2)) await people.delete(program, handle, key);
    else await scene.writes.send(program, scene.writes.make(handle, [key, random.pick(oddKeys)]));
  };
  return {
    putOdd: { weight: 12, run: putOdd },
    listKeys: { weight: 20, isEssential: true, run: follow(listingOf) },
    history: { weight: 12, isEssential: true, run: follow(anyHistoryOf) },
  };
}

/** Reads a history while its key is being erased, from below the erasure's tombstone. */
export async function readErased(
  scene: Scene,
  program: Program,
  { likelyLog: log }: Handle,
  key: string,
): Promise<void> {
  if (log === undefined) return;
  const paging = historyOf(program, log, { key, first: log.records.length });
  for (let left = 20; left > 0 && log.last(key)?.kind !== "erasure"; left -= 1)
    await program.pause(10);
  await readPages(scene, program, { log, ...paging });
}

function listingOf({ random }: Program, log: TrueLog): Paging {
  const keyPrefix = random.pick(["", "", "", "a", "a1", start]);
  const request = { keyPrefix, reverse: random.chance(0.5), limit: random.pick([1, 2, 4, 100]) };
  const compare = (one: PagePosition, other: PagePosition): number =>
    Buffer.from(String(one)).compare(Buffer.from(String(other))) * (request.reverse ? -1 : 1);
  return {
    name: `listing ${JSON.stringify(request)}`,
    limit: request.limit,
    ask: async (at, after) => pageOf(await at.listKeys({ ...request, after: after?.toString() })),
    recordsAt(index) {
      const newest = new Map(storedAt(log, index).map((record) => [record.key, record]));
      return [...newest.values()]
        .filter(({ key = "" }) => key !== "" && key.startsWith(keyPrefix))
        .filter((record) => !isDeletion(record))
        .sort((one, other) => compare(one.key ?? "", other.key ?? ""));
    },
    placeOf: ({ key = "" }) => key,
    compare,
  };
}

function anyHistoryOf(program: Program, log: TrueLog): Paging {
  const { random } = program;
  const anyOffset = (): number => random.integer(0, log.records.length);
  const { key = "a1" } = log.records[anyOffset()] ?? {};
  return historyOf(program, log, { key, first: random.chance(0.3) ? anyOffset() : undefined });
}

/** @param first The option `before` of the first page. */
function historyOf(
  { random }: Program,
  log: TrueLog,
  { key, first }: { readonly key: string; readonly first: number | undefined },
): Paging {
  const limit = random.pick([1, 2, 4, 100]);
  return {
    name: `history ${JSON.stringify({ key, before: first, limit })}`,
    limit,
    ask: async (at, before = first) =>
      pageOf(await at.history({ key, limit, before: before as number | undefined })),
    recordsAt(index) {
      const all = storedAt(log, index).filter((record) => record.key === key);
      const since = all.slice(all.findLastIndex((record) => erasesKey(contentOf(record))) + 1);
      return since.filter(({ offset }) => offset < (first ?? Infinity)).reverse();
    },
    placeOf: ({ offset }) => offset,
    compare: (one, other) => Number(other) - Number(one),
  };
}

function pageOf(page: { records: readonly { offset: number }[]; next: PagePosition | null }): Page {
  return { offsets: page.records.map(({ offset }) => offset), next: page.next };
}

function contentOf({ bytes }: TrueRecord): ReturnType<typeof decodeRecord> {
  return decodeRecord(Buffer.from(bytes, "latin1"), 0);
}

function isDeletion(record: TrueRecord): boolean {
  const { value, json } = contentOf(record);
  return value.length === 0 || (json === true && value.toString() === "null");
}

/** The records that a log had after an entry. */
function storedAt({ records, trims }: TrueLog, index: number): TrueRecord[] {
  const { startOffset = 0 } = trims.findLast((trim) => trim.index <= index) ?? {};
  return records
    .slice(startOffset)
    .filter((record) => record.index <= index && (record.removed?.index ?? Infinity) > index);
}

/** The entry `from`, and each later one that has changed the log's records. */
function momentsSince({ records, trims }: TrueLog, from: number): number[] {
  const changes = [...trims, ...records, ...records.flatMap(({ removed }) => removed ?? [])];
  return [from, ...new Set(changes.map(({ index }) => index).filter((index) => index > from))];
}

/** Asks any node for each page, even one that is cut off or lags. */
async function readPages(
  { world, ledger }: Scene,
  program: Program,
  paging: Paging & { readonly log: TrueLog },
): Promise<void> {
  const { log, name, placeOf, compare } = paging;
  const { random } = program;
  const firstIndex = ledger.state.appliedIndex;
  const seen: PagePosition[] = [];
  let after: PagePosition | undefined;
  for (let nth = 0; nth < pagesMax && !program.isStopped; nth += 1) {
    const [{ host }, from] = [random.pick(world.nodes), ledger.state.appliedIndex];
    const what = `${name} of ${String(log)} after ${after ?? "the start"} at ${host}`;
    const asking = program.reach(host, 0, async (at) =>
      paging.ask(at.core().logs.records(log.id, log.name) as ReplicatedLog, after),
    );
    const { answer, error } = await program.call(what, asking);
    if (error?.code === "invalid-request") world.violate("page", `the ${what} is refused`);
    if (error?.retryable === false) return;
    if (answer === undefined) continue;
    const page = answer.value;
    if (!momentsSince(log, from).some((index) => isPageAt(paging, index, { ...page, after }))) {
      const truth = paging.recordsAt(from).map(({ offset }) => offset);
      const fault = `is ${JSON.stringify(page)}, but at its start the log had ${truth.join()}`;
      world.violate("page", `the ${what} ${fault}`);
    }
    world.count("pages checked");
    seen.push(
      ...page.offsets.flatMap((offset) => log.records.slice(offset, offset + 1).map(placeOf)),
    );
    if (seen.some((place, at) => at > 0 && compare(seen[at - 1] ?? place, place) >= 0))
      world.violate("page", `the ${name} of ${String(log)} is out of order: ${seen.join()}`);
    if (page.next === null) {
      const missed = lastingPlaces(paging, momentsSince(log, firstIndex)).find(
        (place) => !seen.includes(place),
      );
      if (missed !== undefined)
        world.violate("page", `the ${name} of ${String(log)} misses ${missed}`);
      world.count("listings checked");
      return;
    }
    after = page.next;
    await program.pause(random.pick([0, 0, 50, 200]));
  }
}

/** True if the page has exactly what the log had after an entry, from `after` up to `next`. */
function isPageAt(
  { recordsAt, placeOf, compare, limit }: Paging,
  index: number,
  { offsets, after, next }: Page & { readonly after: PagePosition | undefined },
): boolean {
  if (next !== null && after !== undefined && compare(after, next) >= 0) return false;
  const wanted = recordsAt(index)
    .filter((record) => after === undefined || compare(after, placeOf(record)) < 0)
    .filter((record) => next === null || compare(placeOf(record), next) <= 0);
  return wanted.length <= limit && wanted.map(({ offset }) => offset).join() === offsets.join();
}

/** The keys or offsets that were there at each of these moments. */
function lastingPlaces({ recordsAt, placeOf }: Paging, moments: readonly number[]): PagePosition[] {
  const [first = [], ...later] = moments.map((index) => recordsAt(index).map(placeOf));
  return first.filter((place) => later.every((places) => places.includes(place)));
}
