/**
 * A consumer with a new cursor, over `consume()` or `batches()`. It finishes each record with a
 * call that it doesn't await, and stops at the first failure that it sees. moves.ts checks that the
 * cursor passes no unfinished record, and this file that `onProgress` doesn't.
 */
import type { CursorRecord } from "../../../../src/client/grpc/cursors/cursor-record.ts";
import type { Call } from "../call.ts";
import type { Scene } from "../feature.ts";
import type { Handle } from "../handle.ts";
import { filterOf } from "../moves.ts";
import { Reading } from "../reading.ts";
import type { Result } from "../results.ts";
import type { Caller, CarelessCall } from "./caller.ts";

export class Pipeline {
  readonly results: Result[] = [];
  readonly #scene: Scene;
  readonly #caller: Caller;
  readonly #cursor: { readonly handle: Handle; readonly name: string };
  readonly #calls: (Call | CarelessCall)[] = [];
  /** The offsets after the last record that the program got, and after the last with an append. */
  #given = 0;
  #floor = 0;

  /** @param nth Makes the cursor's name unique. */
  constructor(scene: Scene, caller: Caller, nth: number) {
    this.#scene = scene;
    this.#caller = caller;
    const name = `${caller.program.random.pick(["all", "some"])}-${nth}`;
    this.#cursor = { handle: caller.anyHandle(), name };
  }

  async run(): Promise<Call> {
    const call = this.#caller.program.begin(
      `loop with the cursor ${this.#cursor.name}`,
      this.#loop(),
    );
    this.#scene.moves.all.push({ type: "loop", ...this.#cursor, call });
    await call.ended;
    await Promise.all(this.#calls.map(async ({ ended }) => ended));
    return call;
  }

  async #loop(): Promise<void> {
    const { program } = this.#caller;
    const { random } = program;
    const { handle, name } = this.#cursor;
    const reading = new Reading(this.#scene, handle, filterOf(name));
    const options = { cursor: name, ...filterOf(name), onProgress: this.#checkProgress };
    const loop = random.chance(0.3)
      ? handle.api.consume(options)
      : handle.api.batches({
          ...options,
          ...random.pick([{ max: 2 }, { max: 7 }, { waitMs: 20 }]),
        });
    const [commitRate, readyRate, pauseRate] = [
      random.pick([0, 0.3, 0.8]),
      random.pick([0, 1]),
      random.pick([0, 0, 0.3]),
    ];
    const count = random.integer(2, 24);
    for await (const item of loop) {
      for (const record of [item].flat()) {
        const target = this.#caller.anyHandle();
        if (random.chance(pauseRate)) await program.pause(random.exponential(5));
        if (random.chance(readyRate)) await target.api.ready();
        if (this.#calls.length === count || this.#calls.some(({ error }) => error)) return;
        reading.got(record);
        this.#given = record.offset + 1;
        this.#calls.push(
          random.chance(commitRate) ? this.#commit(record) : this.#append(target, record),
        );
      }
    }
    reading.reachedEnd();
  }

  readonly #checkProgress = (offset: number): void => {
    const { handle, name } = this.#cursor;
    const next = handle.likelyLog?.next(filterOf(name), this.#given)?.offset ?? Infinity;
    this.#scene.world.count("reports of progress");
    if (offset > next)
      this.#scene.world.fail(
        "skipped",
        `the loop ${name} reports progress to ${offset} before its record ${next}`,
      );
  };

  #commit(record: CursorRecord): Call {
    const { ledger, moves, world } = this.#scene;
    const { handle, name } = this.#cursor;
    const to = record.offset + 1;
    const what = `commit of ${name} to ${to}`;
    const call = this.#caller.program.begin(what, record.commit());
    const step = { floor: this.#floor, to, epoch: record.epoch };
    moves.all.push({ type: "commit", handle, name, call, ...step });
    void call.ended.then(() => {
      if (call.answer === undefined || handle.log === undefined) return;
      if (!ledger.statesSince(handle.log, name, call.beganAt).some(({ offset }) => offset >= to))
        world.fail("lost", `the ${what} succeeded, but the cursor never got there`);
    });
    return call;
  }

  #append(target: Handle, after: CursorRecord): CarelessCall {
    const { moves, writes } = this.#scene;
    const made = this.#caller.append(target, { after, earlier: [...this.#calls] });
    const [write] = made.parts;
    const step = { floor: this.#floor, to: after.offset + 1, epoch: after.epoch };
    for (const call of write.calls)
      moves.all.push({
        type: "after",
        ...this.#cursor,
        call,
        copies: () => writes.copiesOf(write),
        ...step,
      });
    this.results.push({ write, reader: this.#cursor, source: after.offset });
    this.#floor = step.to;
    return made;
  }
}
