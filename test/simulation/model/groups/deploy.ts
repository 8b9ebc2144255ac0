/**
 * A rolling deploy of a group on the healed cluster, with batches of any duration. The other checks
 * can't bound times, because faults delay everything. These are the promises:
 *
 * - A record waits for `waitMs` and a few batches at most.
 * - No commit fails, even if it lags behind the loop.
 * - The group settles, and free shards don't wait for a consumer that hangs.
 */
import type { CursorRecord } from "../../../../src/client/grpc/cursors/cursor-record.ts";
import { shardCount } from "../../../../src/common/api/cursors/shares.ts";
import { ProglogError } from "../../../../src/common/errors.ts";
import type { ShareRow } from "../../../../src/storage/checkpoint/rows.ts";
import type { Scene } from "../feature.ts";
import type { Program } from "../program.ts";
import { batchesMax, slackMs } from "./plan.ts";
import type { DeployPlan } from "./plan.ts";

interface DeployParts {
  readonly scene: Scene;
  readonly plan: DeployPlan;
  readonly log: string;
  readonly cursor: string;
  readonly append: (program: Program) => Promise<void>;
  /** Works on a batch for some time, and commits it. */
  readonly handle: (program: Program, batch: CursorRecord[], work: Promise<void>) => Promise<void>;
}

/**
 * An `inline` consumer commits inside its loop. The others ask for their next batch meanwhile, and
 * only a `flushing` one has `onHandover`.
 */
type Style = "inline" | "flushing" | "lagging";

interface Member {
  /** Its batches end only after this. */
  gate?: Promise<void>;
  batchCount: number;
  readonly leave: () => Promise<void>;
}

const left = new ProglogError("outcome-unknown", "The consumer has left.");

export class Deploy {
  readonly #parts: DeployParts;
  readonly #program: Program;
  /** By offset: when each record was appended that no handler has got yet. */
  readonly #waiting = new Map<number, number>();
  #nextOffset: number;
  #isTimed = true;
  #isOver = false;

  constructor(parts: DeployParts, parent: Program) {
    this.#parts = parts;
    this.#program = parent.spawn();
    this.#nextOffset = this.#endOffset;
  }

  get #endOffset(): number {
    return this.#parts.scene.ledger.liveLog(this.#parts.log)?.records.length ?? 0;
  }

  get #shares(): readonly ShareRow[] {
    const { scene, cursor } = this.#parts;
    return scene.ledger.state.cursors.find(({ name }) => name === cursor)?.shares ?? [];
  }

  /** The time from one batch to the next. */
  get #roundMs(): number {
    return this.#parts.plan.batchMs + this.#parts.plan.waitMs;
  }

  async run(): Promise<void> {
    const { random } = this.#program;
    const { plan, scene } = this.#parts;
    await this.#waitForMembers();
    const traffic = this.#produce();
    const join = (): Member => this.#join(random.pick(["inline", "inline", "flushing"]));
    // Without onHandover, a consumer must have shown its pace before a rebalance.
    const first = this.#join(random.pick(["inline", "lagging"]));
    await this.#until("commit a batch", () => first.batchCount > 0);
    const members = Array.from({ length: plan.consumerCount }, join);
    const ends: Promise<void>[] = [];
    for (const [nth, old] of members.entries()) {
      await this.#program.pause(random.between(0, this.#roundMs));
      members[nth] = join();
      await this.#program.pause(random.between(0, this.#roundMs / 2));
      ends.push(old.leave());
    }
    await Promise.all(ends);
    await this.#until("divide its shards evenly", () => this.#isEven(members.length + 1));
    await this.#hang(members);
    this.#isOver = true;
    await traffic;
    await this.#until("handle all records", () => this.#waiting.size === 0);
    await Promise.all([first, ...members].map(async (member) => member.leave()));
    this.#program.die();
    scene.world.count("deploys of a group");
  }

  /** A new member may still be catching up, and a call that goes there can time out. */
  async #waitForMembers(): Promise<void> {
    const { nodes, simulation } = this.#parts.scene.world;
    const indexes = (): number[] =>
      nodes.flatMap(({ life }) => life?.core.replica.appliedIndex ?? []);
    const [target, untilMs] = [Math.max(...indexes()), simulation.nowMs + 60_000];
    while (Math.min(...indexes()) < target && simulation.nowMs < untilMs)
      await this.#program.pause(100);
  }

  #isEven(count: number): boolean {
    const sizes = this.#shares.map(({ shards }) => shards.length);
    const isWhole = sizes.length === count && sum(sizes) === shardCount;
    return isWhole && Math.max(...sizes) - Math.min(...sizes) <= 1;
  }

  /** One consumer hangs while another leaves. */
  async #hang([hanging, leaving]: readonly Member[]): Promise<void> {
    if (hanging === undefined || leaving === undefined || !this.#parts.plan.hasHang) return;
    const gate = Promise.withResolvers<undefined>();
    this.#isTimed = false;
    hanging.gate = gate.promise;
    await this.#program.pause(this.#roundMs);
    await leaving.leave();
    const isWhole = (): boolean => sum(this.#shares.map((one) => one.shards.length)) === shardCount;
    await this.#until("take the shards of a consumer that has left", isWhole);
    gate.resolve(undefined);
  }

  async #until(goal: string, isReached: () => boolean): Promise<void> {
    const { world } = this.#parts.scene;
    const limitMs = 2 * batchesMax * this.#roundMs + slackMs;
    for (const fromMs = world.simulation.nowMs; !isReached();) {
      if (world.simulation.nowMs - fromMs > limitMs)
        world.violate("group-wait", `the group doesn't ${goal} within ${Math.round(limitMs)} ms`);
      await this.#program.pause(50 + this.#roundMs / 20);
    }
  }

  async #produce(): Promise<void> {
    while (!this.#isOver) {
      await this.#parts.append(this.#program);
      this.#noteAppends();
      await this.#program.pause(20 + this.#roundMs / 5);
    }
  }

  #noteAppends(): void {
    const { nowMs } = this.#parts.scene.world.simulation;
    while (this.#nextOffset < this.#endOffset) this.#waiting.set(this.#nextOffset++, nowMs);
  }

  #checkWaits(batch: readonly CursorRecord[]): void {
    const { plan, scene } = this.#parts;
    const { nowMs } = scene.world.simulation;
    const limitMs = plan.waitMs + batchesMax * plan.batchMs + slackMs;
    this.#noteAppends();
    for (const { offset } of batch) {
      const waitedMs = Math.round(nowMs - (this.#waiting.get(offset) ?? nowMs));
      if (this.#isTimed && waitedMs > limitMs)
        scene.world.fail("group-wait", `offset ${offset} has waited for ${waitedMs} ms`);
      this.#waiting.delete(offset);
    }
  }

  #join(style: Style): Member {
    const { scene, plan, log, cursor, handle } = this.#parts;
    const program = this.#program.spawn();
    const leaving = new AbortController();
    let pending = Promise.resolve();
    const work = async (): Promise<void> => {
      await program.pause(plan.batchMs * program.random.between(0.6, 1));
      await member.gate;
    };
    const loop = async (): Promise<void> => {
      const batches = program.handle(log).api.batches({
        ...{ cursor, shared: true, follow: true, waitMs: plan.waitMs, signal: leaving.signal },
        onHandover: style === "flushing" ? async () => pending : undefined,
      });
      for await (const batch of batches) {
        this.#checkWaits(batch);
        const before = pending;
        pending = handle(program, batch, before.then(work)).then(
          () => void (member.batchCount += 1),
          (error: unknown) => void scene.world.fail("group-commit", `${style}: ${String(error)}`),
        );
        await (style === "inline" ? pending : before);
      }
    };
    const call = program.begin(`${style} consumer`, loop());
    const leave = async (): Promise<void> => {
      if (style === "lagging") await pending;
      leaving.abort(left);
      await call.ended;
      if (call.error !== left) scene.world.fail("group-error", `${style}: ${String(call.error)}`);
      await pending;
    };
    const member: Member = { batchCount: 0, leave };
    return member;
  }
}

function sum(numbers: readonly number[]): number {
  return numbers.reduce((total, one) => total + one, 0);
}
