/**
 * Tables that stay open, while their programs stand still or are cut off for longer than tombstones
 * are kept. Once a table has reached an offset, it has what the log's records up to there say.
 */
import type { ConsumedRecord } from "../../../../src/client/grpc/record.ts";
import type { Table } from "../../../../src/client/core/keys/table.ts";
import type { Scene } from "../feature.ts";
import type { Handle } from "../handle.ts";
import type { TrueLog, TrueRecord } from "../ledger.ts";
import { Program } from "../program.ts";

interface OpenTable {
  readonly table: Table<ConsumedRecord>;
  readonly log: TrueLog;
  readonly keyPrefix: string | undefined;
  /** A process of its own, on a host of its own. */
  readonly owner: Program;
  isAway: boolean;
  hasFailed: boolean;
}

/** Each costs steps for each record. */
const tablesMax = 2;
/** The only reasons for which a table may stop following. */
const endings = ["unknown-log", "keys-not-kept"];

export class Tables {
  readonly #scene: Scene;
  readonly #open = new Set<OpenTable>();
  #openingCount = 0;
  #count = 0;

  constructor(scene: Scene) {
    this.#scene = scene;
  }

  async open(program: Program): Promise<void> {
    const { ledger, world } = this.#scene;
    const [oldest] = this.#open;
    if (this.#open.size + this.#openingCount >= tablesMax) {
      if (oldest?.isAway === false && program.random.chance(0.1)) this.#close(oldest);
      return;
    }
    const log = ledger.liveLog(program.anyHandle().name);
    if (log === undefined) return;
    this.#count += 1;
    const owner = new Program(this.#scene, program.plan, `table-${this.#count}`);
    const keyPrefix = program.random.chance(0.25) ? "a" : undefined;
    let opened: OpenTable | undefined = undefined;
    const onError = (error: unknown): void => {
      world.note(owner.name, "call", `its table is told: ${String(error)}`);
      if (opened !== undefined) opened.hasFailed = true;
      if (endings.includes((error as { code?: string }).code ?? "")) return;
      world.fail("table", `the table of ${owner.name} has stopped: ${String(error)}`);
    };
    const least = log.records.length;
    const opening = owner.handle(log.name).api.table({ ...(keyPrefix && { keyPrefix }), onError });
    this.#openingCount += 1;
    const { answer } = await owner.call(`table of ${String(log)} ${keyPrefix ?? ""}`, opening);
    this.#openingCount -= 1;
    if (answer === undefined || log.deletedAt < Infinity) {
      owner.die();
      return;
    }
    opened = { table: answer.value, log, keyPrefix, owner, isAway: false, hasFailed: false };
    this.#open.add(opened);
    this.#compare(opened, least);
  }

  /**
   * Lets a table miss what happens for a while, and checks it afterwards.
   *
   * @param remove Deletes one of its keys meanwhile.
   */
  async keepAway(
    program: Program,
    remove: (handle: Handle, key: string) => Promise<unknown>,
  ): Promise<void> {
    const { network, nodes } = this.#scene.world;
    const { random } = program;
    const open = this.#any(program);
    if (open === undefined) return;
    const { owner } = open;
    const links = random.chance(0.5) ? nodes.map(({ host }) => [host, owner.name] as const) : [];
    const kind = links.length > 0 ? "is cut off" : "stands still";
    this.#scene.world.inject("table-away", owner.name, kind);
    open.isAway = true;
    for (const link of links) network.cut(...link);
    if (links.length === 0) owner.freeze();
    const keys = open.hasFailed ? [] : Array.from(open.table.entries(), ([key]) => key);
    if (keys.length > 0) await remove(program.handle(open.log.name), random.pick(keys));
    await program.pause(random.pick([100, 500, 1000, 4500]));
    for (const link of links) network.mend(...link);
    if (links.length === 0) owner.thaw();
    open.isAway = false;
    await this.#check(open);
  }

  async checkAny(program: Program): Promise<void> {
    const open = this.#any(program);
    if (open !== undefined) await this.#check(open);
  }

  /** Checks and closes all tables. @returns What is still missing. */
  async finish(): Promise<string | undefined> {
    for (const open of this.#open) {
      if (!(await this.#check(open))) return `the table of ${open.owner.name} isn't at the end`;
      this.#close(open);
    }
    return this.#openingCount > 0 ? "a table is still loading" : undefined;
  }

  #any({ random }: Program): OpenTable | undefined {
    const present = [...this.#open].filter(({ isAway }) => !isAway);
    return present.length === 0 ? undefined : random.pick(present);
  }

  #close(open: OpenTable): void {
    this.#open.delete(open);
    void open.table.close();
  }

  /** @returns False if the table is still behind. */
  async #check(open: OpenTable): Promise<boolean> {
    const { table, log, owner } = open;
    const end = log.records.length;
    const { answer } = await owner.call(`wait for ${end}`, table.waitFor(Math.max(0, end - 1)));
    if (open.hasFailed || log.deletedAt < Infinity || end === 0) {
      this.#close(open);
      return true;
    }
    if (answer !== undefined) this.#compare(open, end);
    return answer !== undefined;
  }

  /** @param end The table has applied at least the records below this offset. */
  #compare({ table, log, keyPrefix = "", owner }: OpenTable, end: number): void {
    const rows = new Map(table.entries());
    const keys = log.records.flatMap(({ key }) => (key?.startsWith(keyPrefix) === true ? key : []));
    for (const key of new Set([...keys, ...rows.keys()])) {
      const row = rows.get(key);
      const isShown = (record: TrueRecord | undefined): boolean =>
        record?.kind === "value"
          ? row?.offset === record.offset && row.text() === record.value
          : row === undefined;
      if (key.startsWith(keyPrefix) && statesOf(log, key, end).some(isShown)) continue;
      const has = row === undefined ? "lacks" : `has offset ${row.offset} for`;
      const { kind = "record", offset = "none" } = log.last(key, end) ?? {};
      const truth = `the newest ${kind} below ${end} in ${String(log)} is ${offset}`;
      this.#scene.world.violate("table", `the table of ${owner.name} ${has} ${key}, but ${truth}`);
    }
  }
}

/** The records that a table may have applied last for a key. Undefined stands for none. */
function statesOf(log: TrueLog, key: string, end: number): (TrueRecord | undefined)[] {
  const all = log.records.filter((record) => record.key === key);
  const newest = log.last(key, end);
  const later = all.filter(({ offset }) => offset >= end);
  // The table may have passed a hole, and not have reached the record that has caused it.
  if (newest?.removed !== undefined && later.length > 0) return [undefined, ...all];
  const isTrimmed = newest !== undefined && newest.offset < log.startOffset;
  return [newest, ...later, ...(isTrimmed ? [undefined] : [])];
}
