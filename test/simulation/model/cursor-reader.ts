/**
 * One consumer with a cursor. A feature decides what the consumer does with each record. The
 * consumer must start where its cursor stood, and the records of an exclusive consumer must carry a
 * claim of its own. Such a consumer loses its claim only to a rival, and stops if an operator moves
 * its cursor.
 */
import type { CursorRecord } from "../../../src/client/grpc/cursors/cursor-record.ts";
import type { Call } from "./call.ts";
import type { Scene } from "./feature.ts";
import type { Handle } from "./handle.ts";
import type { Claim } from "./ledger.ts";
import { filterOf } from "./moves.ts";
import type { Step } from "./moves.ts";
import type { Program } from "./program.ts";
import { Reading } from "./reading.ts";

/** The shortest lease. Few runs would see the end of the default one. */
export const shortLeaseMs = 1000;

interface LoopOptions {
  readonly cursor: string;
  readonly follow: boolean;
  readonly exclusive?: false;
  readonly leaseMs?: number;
}

/** The loop that has each claim. */
const holders = new WeakMap<Claim, CursorReader>();

export class CursorReader {
  readonly handle: Handle;
  readonly name: string;
  readonly #scene: Scene;
  readonly #program: Program;
  readonly #reading: Reading;
  readonly #pending: Promise<void>[] = [];
  #floor: number | undefined;
  #hasFailed = false;
  /** The offset after the last record that a loop with a claim got. */
  #given: number | undefined;
  /** Set once a commit has shown the loop that an operator has moved its cursor ahead. */
  #isOvertaken = false;

  constructor(scene: Scene, program: Program, name?: string) {
    const { ledger } = scene;
    this.handle = program.anyHandle();
    this.name = name ?? program.random.pick(program.plan.cursorNames);
    this.#scene = scene;
    this.#program = program;
    this.#reading = new Reading(scene, this.handle, filterOf(this.name), (log, since, earliest) =>
      // Offset 0 stands for the oldest record.
      ledger.statesSince(log, this.name, since).map(({ offset }) => offset || earliest),
    );
  }

  /** Runs the loop. `finish` makes a call that moves the cursor past the record. */
  async run(finish: (record: CursorRecord) => Promise<Call>): Promise<void> {
    const { random, plan } = this.#program;
    const claim = random.chance(plan.exclusiveRate)
      ? random.pick([{}, { leaseMs: shortLeaseMs }, { leaseMs: shortLeaseMs }])
      : ({ exclusive: false } as const);
    await this.#run({ cursor: this.name, ...claim, follow: random.chance(0.7) }, finish);
  }

  /** Runs a loop that only commits. */
  async runCommits(): Promise<void> {
    await this.run(async (record) => this.#commitAndLook(record));
  }

  /** Runs a loop that stands still for longer than its lease, once, before it commits a record. */
  async runStalling(standStill: () => Promise<void>): Promise<void> {
    let stall: Promise<void> | undefined;
    const options = { cursor: this.name, leaseMs: shortLeaseMs, follow: true };
    const finish = async (record: CursorRecord): Promise<Call> => {
      await (stall ??= standStill());
      return this.#commitAndLook(record);
    };
    await this.#run(options, finish, 3 * shortLeaseMs);
  }

  async #run(
    options: LoopOptions,
    finish: (record: CursorRecord) => Promise<Call>,
    extraMs = 0,
  ): Promise<void> {
    const { handle, name } = this;
    const signal = this.#program.signalFor(this.#program.random.between(200, 2500) + extraMs);
    const what = `loop ${JSON.stringify(options)} through ${String(handle)}`;
    const call = this.#program.begin(what, this.#loop({ ...options, signal }, finish));
    this.#scene.moves.all.push({ type: "loop", handle, name, call });
    await call.ended;
    await Promise.all(this.#pending);
    handle.checkError(call);
    this.#checkLoss(call);
  }

  async #loop(
    options: LoopOptions & { readonly signal: AbortSignal },
    finish: (record: CursorRecord) => Promise<Call>,
  ): Promise<void> {
    const { random } = this.#program;
    const [awaitRate, finishRate] = [random.pick([0, 0.5, 1]), random.pick([0.2, 0.7])];
    let left = random.integer(1, 16);
    const isEager = this.#program.plan.hasPipelines === true;
    const filter = filterOf(this.name);
    for await (const record of this.handle.api.consume({ ...options, ...filter })) {
      this.#reading.got(record);
      if (options.exclusive !== false) this.#checkClaim(record);
      this.#floor ??= record.offset;
      if (!random.chance(finishRate)) continue;
      if (!isEager) await this.#program.pause(random.exponential(random.pick([1, 1, 100])));
      // To go on after a failed append would skip its record on purpose.
      if (this.#hasFailed) return;
      const finishing = finish(record).then((call) => {
        this.#checkLoss(call);
        if (call.answer === undefined) this.#hasFailed = true;
        else this.passed(record);
      });
      this.#pending.push(finishing);
      if (!isEager && random.chance(awaitRate)) await finishing;
      left -= 1;
      if (left === 0) return;
    }
    this.#reading.reachedEnd();
  }

  #checkClaim({ epoch, offset }: CursorRecord): void {
    const { ledger, world } = this.#scene;
    const { log } = this.handle;
    const claim = ledger.claims
      .filter((each) => each.log === log?.id && each.name === this.name && each.at >= this.beganAt)
      .find((each) => each.epoch === epoch && (holders.get(each) ?? this) === this);
    const what = `a loop with the cursor ${this.name} through ${String(this.handle)}`;
    if (claim === undefined) return world.violate("epoch", `${what} doesn't own epoch ${epoch}`);
    if (this.#isOvertaken) world.violate("skipped", `${what} ignores an operator's move`);
    holders.set(claim, this);
    this.#given = offset + 1;
  }

  /** However long a loop with a claim is silent, only a rival can take its cursor. */
  #checkLoss({ error }: Call): void {
    const { ledger, world } = this.#scene;
    if (error?.code !== "cursor-taken" || this.#given === undefined) return;
    const claims = ledger.claims.filter(
      ({ log, name, at }) =>
        log === this.handle.log?.id && name === this.name && at >= this.beganAt,
    );
    const hasRival = new Set(claims.map(({ holder }) => holder)).size > 1;
    if (hasRival || ledger.replacedAt >= this.beganAt) {
      world.count("claims lost");
      return;
    }
    const what = `a loop with the cursor ${this.name} through ${String(this.handle)}`;
    world.fail("innocent", `${what} has no rival, but is told: ${error.message}`);
  }

  /** Commits, and notes if the cursor was past a record that the loop with the claim hasn't got. */
  async #commitAndLook(record: CursorRecord): Promise<Call> {
    const { ledger, world } = this.#scene;
    const call = await this.commit(record);
    const { log } = this.handle;
    if (call.answer === undefined || log === undefined || this.#given === undefined) return call;
    const next = log.next(filterOf(this.name), this.#given)?.offset ?? Infinity;
    const states = ledger.statesSince(log, this.name, call.beganAt);
    this.#isOvertaken ||= states.length > 0 && states.every(({ offset }) => offset > next);
    if (this.#isOvertaken) world.count("commits after an operator's move ahead");
    return call;
  }

  get beganAt(): number {
    return this.#reading.beganAt;
  }

  /** Returns how a call that is made now may move the cursor past a record. */
  stepPast({ offset, epoch }: CursorRecord): Step {
    return { floor: this.#floor ?? offset, to: offset + 1, epoch };
  }

  /** Notes that later calls may move the cursor only if it has passed this record. */
  passed({ offset }: CursorRecord): void {
    this.#floor = Math.max(this.#floor ?? 0, offset + 1);
  }

  /** Stops the loop as soon as this call fails, even if `finish` still waits for other calls. */
  stopIfFailed(call: Call): void {
    void call.ended.then(() => (this.#hasFailed ||= call.answer === undefined));
  }

  /** Commits a record, and checks that a success is true. */
  async commit(record: CursorRecord): Promise<Call> {
    const { ledger, moves, world } = this.#scene;
    const { handle, name } = this;
    const step = this.stepPast(record);
    const what = `commit of ${name} to ${step.to} through ${String(handle)}`;
    const call = this.#program.begin(what, record.commit());
    moves.all.push({ type: "commit", handle, name, call, ...step });
    await call.ended;
    if (call.answer === undefined || handle.log === undefined) return call;
    const states = ledger.statesSince(handle.log, name, this.beganAt);
    // A reset or a deletion in the same entry hides the move.
    const mayBeHidden = moves.all.some(
      (move) =>
        (move.type === "delete" || (move.type === "set" && move.reset)) &&
        move.name === name &&
        (move.call.answer === undefined || move.call.endedAt >= call.beganAt),
    );
    if (mayBeHidden || states.some(({ offset }) => offset >= step.to)) return call;
    return world.violate("lost", `the ${what} succeeded, but the cursor never got there`);
  }
}
