/**
 * Atomic appends. Programs move money between the keys of three logs, while plain appends write to
 * the same keys. Appends of the other features get a second part, too, so that cursors, jobs,
 * erasures and deleted logs meet atomic appends.
 *
 * Each part is a `Write`, and has the checks of one. In addition, one entry has all parts, the
 * conditions of parts without records held at that entry, and the balances always add up to 0.
 */
import type { AtomicOptions } from "../../../../src/client/client.ts";
import { present } from "../../../../src/common/assert.ts";
import type { Call } from "../call.ts";
import type { Feature, Scene } from "../feature.ts";
import type { Handle } from "../handle.ts";
import type { Program } from "../program.ts";
import { nameOf } from "../writes.ts";
import { conditionsOf } from "../writes.ts";
import type { Write } from "../writes.ts";
import type { AtomicPlan } from "./plan.ts";

const logNames = ["bank-1", "bank-2", "bank-3"];

/** An account as it is now, as if another program had just passed on its receipt. */
interface Account {
  readonly handle: Handle;
  readonly key: string;
  readonly lastOffset: number | null;
  readonly endOffset: number;
  readonly balance: number;
}

export function atomic(scene: Scene): Feature {
  const plan = scene.world.plan.model?.atomic;
  if (plan === undefined) return { actions: {} };
  const bank = new Bank(scene, plan);
  scene.writes.reroute = (program, write, { after, ...rest }) => {
    // Other appends promise an order, or have options that an atomic append lacks.
    const fits = (after ?? write.ifUnchanged) !== undefined && Object.keys(rest).length === 0;
    if (!fits || !bank.isOpen || !program.random.chance(plan.pairRate)) return undefined;
    return bank.pair(program, write, after === undefined ? {} : { after });
  };
  return {
    actions: {
      transfer: { weight: 60, isEssential: true, run: async (one) => bank.transfer(one) },
      remarks: { weight: 20, isEssential: true, run: async (one) => bank.remarks(one) },
      remark: { weight: 45, isEssential: true, run: async (one) => bank.remark(one) },
    },
    prepare: async (program) => bank.open(program),
    probe: async (program) => bank.transfer(program),
    judge: () => bank.judge(),
  };
}

class Bank {
  readonly #scene: Scene;
  readonly #plan: AtomicPlan;
  /** By the value of the record that sets it. */
  readonly #balances = new Map<string, number>();
  readonly #sent: { readonly parts: readonly Write[]; readonly checked: readonly Account[] }[] = [];

  constructor(scene: Scene, plan: AtomicPlan) {
    this.#scene = scene;
    this.#plan = plan;
  }

  get isOpen(): boolean {
    return logNames.every((name) => this.#scene.ledger.liveLog(name) !== undefined);
  }

  async open(program: Program): Promise<void> {
    const values = { keys: true };
    const create = async (name: string): Promise<void> => {
      const call = program.begin(`create ${name}`, program.client.createLog(name, values));
      this.#scene.creations.push({ name, call });
      this.#scene.logSettings.calls.push({ values, call, mayBeFor: (log) => log.name === name });
      await call.ended;
    };
    await Promise.all(logNames.map(create));
  }

  /** @returns True if it was acknowledged. */
  async transfer(program: Program): Promise<boolean> {
    if (!this.isOpen) return this.open(program).then(() => false);
    const { random } = program;
    const start = random.integer(0, 2);
    const step = random.integer(1, 2);
    const nth = (at: number): Account => this.#account(program, (start + at * step) % 3);
    const amount = random.integer(1, 1000);
    const parts = [-amount, amount].map((change, at) => {
      const { handle, key, lastOffset, endOffset, balance } = nth(at);
      const terms = random.chance(0.2)
        ? { expectedOffset: endOffset }
        : { ifUnchanged: { [key]: lastOffset } };
      const write = this.#scene.writes.make(handle, [key], terms);
      for (const { value } of write.records) this.#balances.set(value, balance + change);
      return write;
    });
    const calls = await this.#send(program, parts, random.chance(0.4) ? [nth(2)] : []);
    return calls[0]?.answer !== undefined;
  }

  /** Changes one key, or two, without a condition and without changing a balance. */
  async remark(program: Program): Promise<void> {
    if (!this.isOpen) return;
    const log = program.random.integer(0, 2);
    const first = this.#remarkOf(program, log);
    if (program.random.chance(0.7)) await this.#scene.writes.send(program, first);
    else await this.#race(program, [first, this.#remarkOf(program, (log + 1) % 3)]);
  }

  /** Makes several calls without conditions in one turn, so that they share an append. */
  async remarks(program: Program): Promise<void> {
    if (!this.isOpen) return;
    const { random } = program;
    const send = async (): Promise<unknown> => {
      const logs = random.pick([[0], [0, 1], [1, 0], [2, 1, 0]]);
      const parts = logs.map((log) => this.#remarkOf(program, log));
      const signal = random.chance(0.15) ? program.signalFor(random.between(0, 40)) : undefined;
      return this.#send(program, parts, [], signal ? { signal } : {});
    };
    await Promise.all(Array.from({ length: random.integer(2, 6) }, send));
  }

  /** Sends remarks, and a transfer that arrives while they are under way. */
  async #race(program: Program, remarks: readonly Write[]): Promise<void> {
    await Promise.all([this.#send(program, remarks, []), this.transfer(program)]);
  }

  /** Sends an append together with a remark. */
  async pair(program: Program, write: Write, options: AtomicOptions): Promise<Call> {
    const parts = [write, this.#remarkOf(program)];
    if (program.random.chance(0.5)) parts.reverse();
    const calls = await this.#send(program, parts, [], options);
    return present(calls[parts.indexOf(write)], "each part has a call");
  }

  #remarkOf(program: Program, log = program.random.integer(0, 2)): Write {
    const { handle, key } = this.#account(program, log);
    return this.#scene.writes.make(handle, [key]);
  }

  #account(program: Program, log: number): Account {
    const handle = program.handle(present(logNames[log], "the bank has three logs"));
    const key = program.random.pick(this.#plan.keys);
    const all = handle.likelyLog?.records ?? [];
    const own = all.filter((record) => record.key === key);
    const balance = own.flatMap(({ value }) => this.#balances.get(value) ?? []).at(-1) ?? 0;
    return { handle, key, balance, lastOffset: own.at(-1)?.offset ?? null, endOffset: all.length };
  }

  async #send(
    program: Program,
    parts: readonly Write[],
    checked: readonly Account[],
    options: AtomicOptions = {},
  ): Promise<Call[]> {
    this.#sent.push({ parts, checked });
    const checks = checked.map(({ handle, key, lastOffset }) => {
      return { log: handle.api, records: [], ifUnchanged: { [key]: lastOffset } };
    });
    const appends = parts.map((write) => {
      return { log: write.handle.api, records: write.records, ...conditionsOf(write) };
    });
    const work = program.client.produceAtomic([...checks, ...appends], options);
    const placeOf = async (at: number) => ({
      offset: (await work).results[checks.length + at]?.offset ?? -1,
    });
    const { writes } = this.#scene;
    return Promise.all(parts.map(async (part, at) => writes.follow(program, part, placeOf(at))));
  }

  judge(): void {
    const { world, writes } = this.#scene;
    for (const { parts, checked } of this.#sent) {
      const name = parts.map(nameOf).join(" with ");
      const copies = parts.map((part) => writes.copiesOf(part));
      const entries = copies.map((all) =>
        all.map((one) => `${one.index}@${one.timestampMs}`).join(),
      );
      if (new Set(entries).size > 1) world.violate("torn-batch", `${name}: ${entries.join(" / ")}`);
      const index = copies[0]?.[0]?.index;
      if (index === undefined) continue;
      for (const { handle, key, lastOffset } of checked) {
        const last = handle.likelyLog?.records.findLast(
          (one) => one.key === key && one.index < index,
        );
        if ((last?.offset ?? null) === lastOffset) continue;
        world.violate("condition", `${name} is applied, but ${key} of ${handle.name} had changed`);
      }
    }
    this.#judgeSums();
  }

  #judgeSums(): void {
    const { world, ledger } = this.#scene;
    const records = logNames
      .flatMap((name) => ledger.liveLog(name)?.records ?? [])
      .sort((one, other) => one.index - other.index);
    const held = new Map<string, number>();
    for (const [at, { log, key, value, index }] of records.entries()) {
      const balance = this.#balances.get(value);
      if (balance !== undefined) held.set(`${log.name} ${key ?? ""}`, balance);
      const sum = [...held.values()].reduce((one, other) => one + other, 0);
      if (sum === 0 || records[at + 1]?.index === index) continue;
      world.violate("condition", `the balances add up to ${sum} after entry ${index}`);
    }
  }
}
