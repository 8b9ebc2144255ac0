/**
 * Reads a LevelDB database from its files, without LevelDB and without changing anything.
 *
 * LevelDB can't be trusted with damaged files (ADR-0120). It skips bad parts of a write-ahead log
 * and then deletes the log, deletes all tables if `CURRENT` is missing, and doesn't check its
 * tables' checksums, so that a bad table can abort the process.
 *
 * `CURRENT` names the manifest. The manifest lists the tables, and names the oldest write-ahead log
 * that isn't in a table yet. Any other file is left over from a crash.
 */
import { DamageError } from "../../damage.ts";
import { readWholeFile } from "../../disk/disk.ts";
import type { Disk } from "../../disk/disk.ts";
import { Fields } from "./encoding.ts";
import type { Change } from "./encoding.ts";
import { damagedRecord, readLogFile } from "./log-file.ts";
import { readTableFile } from "./table-file.ts";

/** The kinds of fields in the manifest's records. */
const tags = {
  comparator: 1,
  logNumber: 2,
  nextFileNumber: 3,
  lastSequence: 4,
  compactionPointer: 5,
  deletedTable: 6,
  newTable: 7,
  previousLogNumber: 9,
} as const;

/** The changes in one file. Iterating over them throws DamageError for a damaged table. */
export interface DatabaseFile {
  readonly isLog: boolean;
  readonly changes: Iterable<Change>;
}

interface Manifest {
  /** 0 until LevelDB has created its first write-ahead log. */
  readonly logNumber: number;
  /** The size of each table, by its number. */
  readonly tables: ReadonlyMap<number, number>;
}

/**
 * Reads the write-ahead logs in their order, and then the tables. It yields nothing if there is no
 * database, and leaves out a torn last write.
 *
 * @throws DamageError, DiskError
 */
export async function* readDatabase(
  disk: Disk,
  directory: string,
): AsyncGenerator<DatabaseFile, void, undefined> {
  const names = await disk.list(directory);
  if (!names.some((name) => /^(CURRENT|\d+\.(log|ldb))$/.test(name))) return;
  const pathOf = (name: string): string => {
    if (names.includes(name)) return `${directory}/${name}`;
    throw new DamageError(`${directory}/${name}`, 0, "the file is missing");
  };
  const current = (await readWholeFile(disk, pathOf("CURRENT"))).toString("latin1");
  if (!current.startsWith("MANIFEST-") || !names.some((name) => `${name}\n` === current)) {
    const what = `the file names ${JSON.stringify(current.slice(0, 20).trim())}, which is missing`;
    throw new DamageError(pathOf("CURRENT"), 0, what);
  }
  const { logNumber, tables } = await readManifest(disk, pathOf(current.trim()));
  if (logNumber > 0) pathOf(fileName(logNumber, "log"));
  const logNames = names
    .filter((name) => /^\d+\.log$/.test(name) && Number.parseInt(name) >= logNumber)
    .sort((one, other) => Number.parseInt(one) - Number.parseInt(other));
  yield* readLogs(disk, logNames.map(pathOf));
  for (const [number, size] of [...tables].sort(([one], [other]) => other - one)) {
    const path = pathOf(fileName(number, "ldb"));
    const bytes = await readWholeFile(disk, path);
    if (bytes.length !== size)
      throw new DamageError(path, bytes.length, `the file has ${bytes.length} bytes, not ${size}`);
    yield { isLog: false, changes: readTableFile(path, bytes) };
  }
}

function fileName(number: number, extension: string): string {
  return `${String(number).padStart(6, "0")}.${extension}`;
}

async function readManifest(disk: Disk, path: string): Promise<Manifest> {
  const { records, end, rest } = readLogFile(path, await readWholeFile(disk, path));
  const tables = new Map<number, number>();
  let logNumber: number | undefined;
  for (const record of records)
    logNumber = applyEdit(new Fields(path, record), tables) ?? logNumber;
  // LevelDB itself refuses a manifest whose last record is garbled.
  if (logNumber === undefined || rest === "garbled") throw damagedRecord(path, end);
  return { logNumber, tables };
}

/** Applies one record of the manifest to the tables. @returns Its log number, if it has one. */
function applyEdit(fields: Fields, tables: Map<number, number>): number | undefined {
  let logNumber: number | undefined;
  while (fields.hasMore) {
    const tag = fields.varint();
    // All other fields start with a number: the value itself, or a table's level.
    const first = tag === tags.comparator ? fields.bytes().length : fields.varint();
    if (tag === tags.logNumber) logNumber = first;
    if (tag === tags.compactionPointer) fields.bytes();
    if (tag === tags.deletedTable) tables.delete(fields.varint());
    if (tag !== tags.newTable) continue;
    tables.set(fields.varint(), fields.varint());
    // Its smallest key and its largest.
    fields.bytes();
    fields.bytes();
  }
  return logNumber;
}

async function* readLogs(
  disk: Disk,
  paths: readonly string[],
): AsyncGenerator<DatabaseFile, void, undefined> {
  let torn: DamageError | undefined;
  for (const path of paths) {
    const { records, end, rest } = readLogFile(path, await readWholeFile(disk, path));
    // LevelDB continues in a new log only after the last write to the old one was synced.
    if (torn !== undefined && records.length > 0) throw torn;
    if (rest !== "none") torn ??= damagedRecord(path, end);
    yield { isLog: true, changes: changesIn(path, records) };
  }
}

/** A batch has u64 first sequence and u32 count. Each change has u8 kind, a key, and a value. */
function* changesIn(path: string, batches: readonly Buffer[]): Generator<Change, void, undefined> {
  for (const batch of batches) {
    const fields = new Fields(path, batch);
    const first = fields.fixed(8);
    const count = fields.fixed(4);
    for (let sequence = first; sequence < first + count; sequence += 1) {
      const isDeletion = fields.fixed(1) === 0;
      const key = fields.bytes().toString();
      yield { key, sequence, value: isDeletion ? undefined : fields.bytes() };
    }
  }
}
