/**
 * Clients of a simulated cluster. They append, read, give up waiting, follow hints or go to the
 * wrong node, and record all of it for the checker. Every record has a unique value, so that it can
 * be identified.
 */
import { ProglogError } from "../../../src/common/errors.ts";
import { encodeRecords } from "../../../src/common/record.ts";
import type {
  AppendOutcome,
  AppendReceipt,
  ListPage,
  LogService,
  RangeStart,
} from "../../../src/service/api.ts";
import { SeededRandom } from "../../../src/testing/seeded-random.ts";
import { hostOf } from "../../../src/testing/simulated/network.ts";
import type { Producer, ReadOperation, ReadResult } from "../history/history.ts";
import { SimulatedCaller } from "./caller.ts";
import type { ObservedLog } from "../observed-log.ts";
import type { World } from "../world.ts";

/** Mean pause after an error, so that clients don't flood a cluster without a leader. */
const errorPauseMs = 100;

/** Share of the reads that ask for a page. */
const pageRate = 0.5;
/** Maximum number of times that an append with a producer is sent. */
const attemptsMax = 6;
/** Maximum number of copies of an append that are sent at once. */
const copiesMax = 4;
/** Number of appends per producer that nodes remember. */
const rememberedCount = 5;
/** How often a cluster at rest is asked before its silence counts as a failure. */
const patienceCount = 30;

/** One logical write. */
interface Write {
  readonly values: readonly string[];
  readonly expectedOffset: number | undefined;
  readonly producer: Producer | undefined;
  /** Ids of its attempts in the history. */
  readonly attempts: number[];
  /** Its place in the log, once a node has reported it. */
  place?: AppendPosition;
  /** Number of attempts that were answered as new, not as duplicates. */
  firstCount: number;
  /** True once a node has said that it will never be in the log. */
  isVoid: boolean;
}

type AppendPosition = Omit<AppendReceipt, "isDuplicate">;

/** The result of an attempt, or of all attempts of a copy. */
type Ended = "done" | "again" | "failed";

export class SimulatedClient {
  readonly #world: World;
  readonly #log: ObservedLog;
  readonly #random: SeededRandom;
  /** A random stream only for copies, so that copies don't change what else a client does. */
  readonly #copies: SeededRandom;
  /** A random stream only for pages. */
  readonly #pages: SeededRandom;
  /** A random stream only for the writes in `#singles`. */
  readonly #singleRandom: SeededRandom;
  readonly #caller: SimulatedCaller;
  readonly name: string;
  #target = "";
  #valueCount = 0;
  #sequence = 0;
  /** The newest writes with a producer, as many as nodes remember. */
  readonly #newest: Write[] = [];
  /** The writes whose producer has no other append. Nodes remember all of them. */
  readonly #singles: Write[] = [];
  #isStopped = false;

  constructor(world: World, log: ObservedLog, name: string) {
    this.#world = world;
    this.#log = log;
    this.name = name;
    this.#random = new SeededRandom(world.plan.seed, name);
    this.#copies = new SeededRandom(world.plan.seed, `copies of ${name}`);
    this.#pages = new SeededRandom(world.plan.seed, `pages of ${name}`);
    this.#singleRandom = new SeededRandom(world.plan.seed, `singles of ${name}`);
    this.#caller = new SimulatedCaller(world, name);
    this.#retarget();
  }

  /** Appends until the client is stopped. */
  async write(): Promise<void> {
    while (!this.#isStopped) {
      await this.#pause();
      const isDone = await this.append();
      if (!isDone) await this.#sleep(this.#random.exponential(errorPauseMs));
    }
  }

  async read(): Promise<void> {
    while (!this.#isStopped) {
      await this.#pause();
      await this.readOnce();
    }
  }

  stop(): void {
    this.#isStopped = true;
  }

  get #now(): number {
    return this.#world.simulation.nowMs;
  }

  #retarget(): void {
    this.#target = this.#random.pick(this.#world.nodes).host;
  }

  async #sleep(ms: number): Promise<void> {
    await this.#caller.sleep(ms);
  }

  async #pause(): Promise<void> {
    const { thinkMs, quietRate } = this.#world.plan.clients;
    await this.#sleep(this.#random.exponential(thinkMs));
    const second = Math.floor(this.#world.simulation.nowMs / 1000);
    if (new SeededRandom(this.#world.plan.seed, `quiet ${String(second)}`).chance(quietRate)) {
      await this.#sleep(1000);
    }
  }

  async #call<T>(
    work: (log: LogService) => Promise<T>,
    timeoutMs: number,
    target = this.#target,
  ): Promise<T> {
    return this.#caller.call(target, timeoutMs, async ({ logs }) =>
      work(logs.records(this.#log.id)),
    );
  }

  #newValues(): string[] {
    const { batchMax, valueBytesMax } = this.#world.plan.clients;
    const count = this.#random.integer(1, batchMax);
    return Array.from({ length: count }, () => {
      this.#valueCount += 1;
      const value = `${this.name}-${String(this.#valueCount)}`;
      return value.padEnd(this.#random.integer(0, valueBytesMax), ".");
    });
  }

  /** Does one append, and repeats it if that is safe. @returns True if it was acknowledged. */
  async append(): Promise<boolean> {
    const {
      idempotentRate,
      conditionalRate,
      copiesRate,
      singleRate = 0,
    } = this.#world.plan.clients;
    if (this.#singleRandom.chance(singleRate)) return this.#appendSingle();
    const isConditional = this.#random.chance(conditionalRate);
    const hasCopies = this.#copies.chance(copiesRate);
    const write: Write = {
      values: this.#newValues(),
      expectedOffset: isConditional ? this.#guessEnd() : undefined,
      producer: this.#random.chance(idempotentRate) || hasCopies ? this.#nextSequence() : undefined,
      attempts: [],
      firstCount: 0,
      isVoid: false,
    };
    if (write.producer === undefined) return (await this.#attempt(write)) === "done";
    this.#newest.push(write);
    if (this.#newest.length > rememberedCount) this.#newest.shift();
    return hasCopies ? this.#sendCopies(write) : this.#insist(write);
  }

  /** Does an append with a name of its own, and sometimes repeats an earlier one. */
  async #appendSingle(): Promise<boolean> {
    const random = this.#singleRandom;
    // An idempotency key, a producer that a client has named, and one that a program has named.
    const prefix = random.pick(["k/", "k/", "p/~", "p/"]);
    const write: Write = {
      values: this.#newValues(),
      expectedOffset: undefined,
      producer: { id: `${prefix}${this.name}-${this.#singles.length}`, sequence: 0 },
      attempts: [],
      firstCount: 0,
      isVoid: false,
    };
    this.#singles.push(write);
    const isDone = await this.#insist(write);
    const earlier = random.pick(this.#singles);
    if (earlier.place !== undefined && random.chance(0.5)) await this.#attempt(earlier);
    return isDone;
  }

  #nextSequence(): Producer {
    this.#sequence += this.#random.integer(1, 3);
    return { id: `p/${this.name}`, sequence: this.#sequence };
  }

  /**
   * Sends an append with a producer, and repeats it after a failure. Sometimes sends several copies
   * at once, and sometimes another one although the append was acknowledged.
   */
  async #insist(write: Write): Promise<boolean> {
    for (let attempt = 0; attempt < attemptsMax; attempt += 1) {
      const copies = this.#random.chance(0.1) ? 3 : 1;
      const ends = await Promise.all(
        Array.from({ length: copies }, async () => {
          if (copies > 1) this.#retarget();
          return this.#attempt(write);
        }),
      );
      if (ends.includes("done")) {
        if (this.#random.chance(0.05)) await this.#attempt(write);
        return true;
      }
      if (!ends.includes("again")) return false;
      // Asking this early means that copies of the append are still on their way.
      if (this.#random.chance(0.15)) return this.#settle(write);
      await this.#sleep(this.#random.exponential(errorPauseMs));
    }
    return this.#settle(write);
  }

  /**
   * Asks for the outcome of an append, and records it for the checker. @returns True if applied.
   */
  async #settle(write: Write): Promise<boolean> {
    this.#retarget();
    const outcome = await this.#askOutcome(write, this.#target);
    if (outcome?.type === "never") this.#reject(write);
    return outcome?.type === "applied";
  }

  /**
   * The node has said that the append will never be in the log, so no attempt may have put it
   * there.
   */
  #reject({ attempts }: Write): void {
    const returnedAt = this.#now;
    for (const attempt of attempts) {
      this.#log.history.endAppend(attempt, { returnedAt, outcome: { type: "rejected" } });
    }
  }

  /**
   * Asks a node for the outcome of an append. If the node names an offset, the history gets it like
   * the answer to an append.
   */
  async #askOutcome(write: Write, target: string): Promise<AppendOutcome | undefined> {
    const { producer, values } = write;
    if (producer === undefined) return undefined;
    const invokedAt = this.#now;
    try {
      const outcome = await this.#call(
        async (log) => log.outcome(producer),
        this.#world.plan.clients.timeoutMs,
        target,
      );
      this.#world.note(this.name, "outcome", JSON.stringify({ ...producer, ...outcome }));
      const returnedAt = this.#now;
      if (outcome.type === "applied") {
        const attempt = this.#log.history.beginAppend({
          client: this.name,
          values,
          invokedAt,
          producer,
        });
        const { offset } = outcome;
        this.#log.history.endAppend(attempt, { returnedAt, outcome: { type: "ok", offset } });
        this.#notePlace(write, outcome);
      } else if (outcome.type === "never") this.#noteVoid(write);
      return outcome;
    } catch (thrown) {
      if (!(thrown instanceof ProglogError)) throw thrown;
    }
    return undefined;
  }

  /** Every answer must give the same place for an append. */
  #notePlace(write: Write, place: AppendPosition): void {
    write.place ??= place;
    const [first, told] = [textOf(write.place), textOf(place)];
    if (told !== first) this.#blame(write, `was reported at ${first}, and then at ${told}`);
    if (write.isVoid) this.#blame(write, `was reported as never in the log, and then at ${told}`);
  }

  #noteVoid(write: Write): void {
    write.isVoid = true;
    if (write.place === undefined) return;
    this.#blame(write, `was reported at ${textOf(write.place)}, and then as never in the log`);
  }

  #blame({ producer }: Write, what: string): never {
    const name = `${this.name}: the append ${JSON.stringify(producer)}`;
    return this.#world.violate("exactly-once", `${name} ${what}`);
  }

  /**
   * Sends copies of an append to different nodes at the same time. Each copy continues
   * independently, and asks for the outcome while others are on their way.
   */
  async #sendCopies(write: Write): Promise<boolean> {
    const hosts = this.#copies.shuffled(this.#world.nodes).map(({ host }) => host);
    const targets = Array.from(
      { length: this.#copies.integer(2, copiesMax) },
      (_, at) => hosts[at % hosts.length] ?? "",
    );
    const { id = "", sequence = 0 } = write.producer ?? {};
    this.#world.inject("copies", this.name, `${id}/${sequence} to ${targets.join(" ")}`);
    const ends = await Promise.all(targets.map(async (host) => this.#sendCopy(write, host)));
    if (write.place === undefined && !write.isVoid && ends.includes("again")) {
      await this.#askOutcome(write, this.#anyHost());
    }
    if (write.isVoid) this.#reject(write);
    return write.place !== undefined;
  }

  /** Sends one copy until it gets a final answer, or has tried often enough. */
  async #sendCopy(write: Write, first: string): Promise<Ended> {
    let target = first;
    for (let attempt = 0; attempt < attemptsMax; attempt += 1) {
      const end = await this.#attempt(write, target);
      if (end !== "again") return end;
      if (this.#copies.chance(0.2)) {
        const outcome = await this.#askOutcome(write, this.#anyHost());
        // Half of the time the copy continues, and must then get a matching answer.
        if (outcome !== undefined && this.#copies.chance(0.5)) return "done";
      }
      await this.#sleep(this.#copies.exponential(errorPauseMs));
      target = this.#target;
    }
    return "again";
  }

  #anyHost(): string {
    return this.#copies.pick(this.#world.nodes).host;
  }

  /**
   * Sends the appends that nodes remember to one node again, and asks that node for their outcomes.
   * All answers must match the earlier ones.
   */
  async repeat(host: string): Promise<void> {
    for (const write of [...this.#singles.slice(0, 3), ...this.#newest]) {
      const { place, isVoid } = write;
      if (place === undefined && !isVoid) continue;
      const before = write.firstCount;
      const end = await this.#patiently(write, async () => this.#attempt(write, host, true));
      if (write.firstCount > before) this.#blame(write, `was appended again, according to ${host}`);
      if ((end === "done") !== (place !== undefined))
        this.#blame(write, `now ends as "${end}" on ${host}`);
      const outcome = await this.#patiently(
        write,
        async () => (await this.#askOutcome(write, host)) ?? "again",
      );
      const type = place === undefined ? "never" : "applied";
      if (outcome.type !== type)
        this.#blame(write, `is "${type}", but ${host} says "${outcome.type}"`);
    }
  }

  /** Repeats the work until it gives an answer, which a cluster at rest must do. */
  async #patiently<T>(write: Write, work: () => Promise<T | "again">): Promise<T> {
    for (let nth = 0; nth < patienceCount; nth += 1) {
      const answer = await work();
      if (answer !== "again") return answer;
      await this.#sleep(errorPauseMs);
    }
    return this.#blame(write, "gets no answer from a cluster at rest");
  }

  async #attempt(
    write: Write,
    target = this.#target,
    relay = this.#random.chance(0.3),
  ): Promise<Ended> {
    const { values, expectedOffset, producer, attempts } = write;
    const { timeoutMs } = this.#world.plan.clients;
    const terms = {
      ...(expectedOffset === undefined ? {} : { expectedOffset }),
      ...(producer === undefined ? {} : { producer }),
    };
    const started = { client: this.name, values, invokedAt: this.#now, ...terms };
    const attempt = this.#log.history.beginAppend(started);
    attempts.push(attempt);
    const records = encodeRecords(values.map((value) => ({ value: Buffer.from(value) })));
    const request = { records, timeoutMs: timeoutMs * this.#random.between(0.5, 1.5), ...terms };
    try {
      const receipt = await this.#call(
        async (log) => log.produce(request, { relay }),
        timeoutMs * this.#random.between(0.5, 2),
        target,
      );
      const { offset, count } = receipt;
      // A repeat gets the offset of its first try, even if the log has been deleted since.
      const isLate = started.invokedAt > this.#log.deletedAtMs && receipt.isDuplicate !== true;
      if (isLate) this.#blame(write, "went into a deleted log");
      this.#log.history.endAppend(attempt, {
        returnedAt: this.#now,
        outcome: { type: "ok", offset },
      });
      this.#log.endOffsetSeen = Math.max(this.#log.endOffsetSeen, offset + count);
      if (receipt.isDuplicate !== true) write.firstCount += 1;
      if (write.firstCount > 1) this.#blame(write, "was reported as new twice");
      this.#log.times.told(receipt.timestampMs);
      this.#notePlace(write, receipt);
      return "done";
    } catch (error) {
      return this.#appendFailed(attempt, error);
    }
  }

  #appendFailed(attempt: number, thrown: unknown): "again" | "failed" {
    if (!(thrown instanceof ProglogError)) throw thrown;
    this.#checkMissing(thrown);
    const type = thrown.outcome === "not_applied" ? "rejected" : "unknown";
    this.#log.history.endAppend(attempt, { returnedAt: this.#now, outcome: { type } });
    this.#follow(thrown);
    return type === "unknown" || thrown.retryable ? "again" : "failed";
  }

  /** Goes to the leader that the error names, or to a random node. */
  #follow({ fields }: ProglogError): void {
    const leader = fields["leader"] as { readonly rpcAddr: string } | undefined;
    if (leader !== undefined && this.#random.chance(0.9)) this.#target = hostOf(leader.rpcAddr);
    else this.#retarget();
  }

  #guessEnd(): number {
    const end = this.#log.endOffsetSeen;
    return Math.max(0, end + this.#random.pick([0, 0, 0, -1, 1]));
  }

  /** Reads a record, or a page of them, near the end of the log or anywhere in it, at any node. */
  async readOnce(): Promise<void> {
    if (this.#random.chance(0.3)) this.#retarget();
    if (this.#pages.chance(pageRate)) {
      await this.#readPage();
      return;
    }
    const end = this.#log.endOffsetSeen;
    const isNearEnd = this.#random.chance(0.6);
    const from = isNearEnd
      ? Math.max(0, end + this.#random.integer(-2, 1))
      : this.#random.integer(0, end);
    const consistency = this.#random.chance(0.8) ? "linearizable" : "local";
    const started = { client: this.name, node: this.#target, consistency, from } as const;
    const invokedAt = this.#now;
    const answered = (result: ReadResult): void => {
      this.#log.history.read({ ...started, invokedAt, returnedAt: this.#now, result });
    };
    try {
      const record = await this.#call(
        async (log) => log.read(from, { consistency }),
        this.#world.plan.clients.timeoutMs,
      );
      answered({ type: "hit", offset: record.offset, values: [record.value.toString()] });
    } catch (thrown) {
      if (!(thrown instanceof ProglogError)) throw thrown;
      const endOffset = thrown.fields["endOffset"];
      if (thrown.code === "offset-out-of-range" && typeof endOffset === "number") {
        answered({ type: "miss", endOffset });
      } else if (thrown.code === "offset-trimmed") this.#checkTrimmed(from, thrown);
      else this.#retarget();
      this.#checkMissing(thrown);
    }
  }

  async #readPage(): Promise<void> {
    const random = this.#pages;
    const consistency = random.chance(0.8) ? "linearizable" : "local";
    const from = this.#anyStart();
    const [limit, bytesMax] = [random.pick([1, 5, 1000]), random.pick([1, 500, 1_000_000])];
    const invokedAt = this.#now;
    const { endOffsetSeen } = this.#log;
    try {
      const page = await this.#call(
        async (log) => log.list({ from, limit, bytesMax, consistency }),
        this.#world.plan.clients.timeoutMs,
      );
      this.#notePage(page, { client: this.name, node: this.#target, consistency, invokedAt });
      const [first] = page.records;
      const isKnown = first !== undefined || consistency === "linearizable";
      if (from.kind === "timestamp" && isKnown) {
        const offset = first?.offset ?? page.next;
        const { timestampMs } = from;
        this.#log.times.read({ by: this.name, timestampMs, offset, endOffset: endOffsetSeen });
      }
    } catch (thrown) {
      if (!(thrown instanceof ProglogError)) throw thrown;
      this.#checkMissing(thrown);
      if (thrown.code !== "offset-trimmed") this.#retarget();
      else if (from.kind === "offset") this.#checkTrimmed(from.offset, thrown);
      else this.#world.violate("trimmed", `${this.name} names no offset: ${thrown.message}`);
    }
  }

  #anyStart(): RangeStart {
    const random = this.#pages;
    const end = this.#log.endOffsetSeen;
    return random.pick<RangeStart>([
      { kind: "offset", offset: Math.max(0, end - random.integer(0, 20)) },
      { kind: "offset", offset: random.integer(0, end) },
      { kind: "earliest" },
      { kind: "latest" },
      { kind: "before-end", count: random.integer(1, 20) },
      { kind: "timestamp", timestampMs: this.#log.times.any(random) },
      { kind: "timestamp", timestampMs: this.#log.times.any(random) },
    ]);
  }

  /**
   * Records what a page proves: its records and, if it reaches the end of the log, where the log
   * ends.
   */
  #notePage(
    { records, next, endOffset }: ListPage,
    started: Pick<ReadOperation, "client" | "node" | "consistency" | "invokedAt">,
  ): void {
    const read = { ...started, returnedAt: this.#now };
    const [first] = records;
    if (first !== undefined) {
      const gap = records.find(({ offset }, at) => offset !== first.offset + at);
      if (gap !== undefined)
        this.#world.violate("page", `${this.name}: no offset before ${gap.offset}`);
      const values = records.map(({ value }) => value.toString());
      const { offset } = first;
      this.#log.history.read({ ...read, from: offset, result: { type: "hit", offset, values } });
    }
    for (const { offset, timestampMs } of records) this.#log.times.record(offset, timestampMs);
    if (next !== endOffset) return;
    this.#log.history.read({ ...read, from: next, result: { type: "miss", endOffset } });
  }

  /** A log is there until somebody deletes it. */
  #checkMissing({ code, message }: ProglogError): void {
    if (code !== "unknown-log" || this.#log.mayBeDeleted) return;
    this.#world.violate("R-L1", `${this.name}: nobody deleted log ${this.#log.id}: ${message}`);
  }

  /**
   * An offset that a node reports as trimmed must be below a start that the log has had on some
   * node.
   */
  #checkTrimmed(from: number, { fields, message }: ProglogError): void {
    const startOffset = Number(fields["startOffset"]);
    if (from < startOffset && startOffset <= this.#log.startOffsetSeen) return;
    const seen = `no log has started after ${this.#log.startOffsetSeen}`;
    this.#world.violate("trimmed", `${this.name} asks for ${from}: ${message} But ${seen}.`);
  }
}

/** Describes the place of an append, for comparing. */
function textOf({ offset, count, timestampMs }: AppendPosition): string {
  return `${offset} to ${offset + count - 1} at ${timestampMs}`;
}
