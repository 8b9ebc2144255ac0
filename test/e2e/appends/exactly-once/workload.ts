/**
 * Writers that send each append as four copies at once, to different nodes and in different forms,
 * and retry each copy until it has a final answer.
 *
 * If an outcome is unknown, a random node is asked for it, before or after the copy is sent again.
 * Invariants:
 *
 * - a writer starts an append only after all copies of the one before are settled, so nodes
 *   remember a producer's newest five appends
 * - the history contains everything that was sent
 */
import { performance } from "node:perf_hooks";

import { HistoryRecorder } from "../../../simulation/history/history.ts";
import type { Chance } from "../../../simulation/history/random.ts";
import { briefly, until } from "../../../support/cluster/poll.ts";
import { askOutcome, formsOf, historyProducer, nameOf, send } from "./append.ts";
import type { Append, Form, Identity, Outcome, Told } from "./append.ts";
import type { ProxiedNode } from "./proxies.ts";

const copyCount = 4;
/** How many sequences of one producer nodes remember. */
export const rememberedCount = 5;
/** The longest wait for a final answer. It's longer than any fault and the elections after it. */
const settledWithinMs = 60_000;

/** The final answer to all copies: where the append is, or that it will never be in the log. */
type Settled = Exclude<Outcome, { readonly type: "forgotten" }>;

/** A finished append. */
export interface SettledAppend {
  readonly append: Append;
  readonly outcome: Settled;
  /** How many answers said that the outcome is unknown. */
  readonly unknownCount: number;
  /**
   * True if no client got the answer of the copy that was applied, so that all answers are for
   * repeats.
   */
  readonly isUnheard: boolean;
}

/** An append whose copies are in progress. */
interface Underway {
  readonly append: Append;
  readonly client: string;
  /** Its attempts in the history without a definite answer. */
  readonly unsure: { readonly attempt: number; readonly returnedAt: number }[];
  unknownCount: number;
  firstCount: number;
}

/** What a writer sends: the identity and the values of its nth append. */
interface Habit {
  readonly identity: (nth: number) => Identity;
  readonly values: (nth: number) => readonly string[];
}

export class CopiesWorkload {
  readonly recorder = new HistoryRecorder();
  /** In the order in which they were settled. */
  readonly settled: SettledAppend[] = [];
  /** Why copies had to be sent again. */
  readonly reasons = new Map<string, number>();
  copyCount = 0;
  outcomeCount = 0;
  readonly #fronts: readonly ProxiedNode[];
  readonly #chance: Chance;
  #isOver = false;
  #loops: Promise<void>[] = [];

  constructor(fronts: readonly ProxiedNode[], chance: Chance) {
    this.#fronts = fronts;
    this.#chance = chance;
  }

  start(): void {
    const long = (id: string): Habit => ({
      identity: (nth) => ({ kind: "producer", id, sequence: nth * 2 }),
      values: (nth) => [`${id} ${nth} `.padEnd(this.#chance.below(6_000), ".")],
    });
    const short = (id: string, batch = 1): Habit => ({
      identity: (nth) => {
        // No producer has more appends than nodes remember, so all of them can always be repeated.
        const name = `${id}-${Math.floor(nth / rememberedCount)}`;
        return { kind: "producer", id: name, sequence: nth % rememberedCount };
      },
      values: (nth) => Array.from({ length: batch }, (_, at) => `${id} ${nth} ${at}`),
    });
    const keyed = (id: string): Habit => ({
      identity: (nth) => ({ kind: "key", key: `${id} ${nth}` }),
      values: (nth) => [`${id} ${nth}`],
    });
    const habits = [
      ...[long("long-0"), long("long-1"), short("short-0"), short("short-1")],
      ...[short("batch-0", 3), keyed("keyed-0"), keyed("keyed-1"), keyed("keyed-2")],
    ];
    this.#loops = habits.map(async (habit, at) => this.#write(`writer-${at}`, habit));
    // `end` throws a writer's error. Until then, it must not count as an unhandled rejection.
    for (const loop of this.#loops) loop.catch(() => undefined);
  }

  /** Waits until this many more appends are settled. */
  async untilMore(count: number): Promise<void> {
    const goal = this.settled.length + count;
    await until(`${count} more settled appends`, async () => {
      if (this.settled.length >= goal) return true;
      throw new Error(`${this.settled.length} of ${goal}`);
    });
  }

  /** Lets the writers finish their current appends. @throws the error of a writer that failed. */
  async end(): Promise<void> {
    this.#isOver = true;
    await Promise.all(this.#loops);
  }

  async #write(client: string, { identity, values }: Habit): Promise<void> {
    for (let nth = 0; !this.#isOver; nth += 1) {
      await this.settle(client, { identity: identity(nth), values: values(nth) });
      await briefly(this.#chance.below(30));
    }
  }

  /**
   * Sends four copies of an append, each until it has its final answer.
   *
   * @throws Error if the copies get different answers.
   */
  async settle(client: string, append: Append): Promise<SettledAppend> {
    const underway = { append, client, unsure: [], unknownCount: 0, firstCount: 0 };
    const fronts = this.#chance.shuffled(this.#fronts);
    const told = await Promise.all(
      Array.from({ length: copyCount }, async (_, at) => {
        return this.#insist(underway, fronts[at % fronts.length] ?? this.#anyFront());
      }),
    );
    if (underway.unknownCount > 0) told.push(await this.#ask(underway));
    const [outcome] = told;
    if (outcome === undefined) throw new Error("there are no copies");
    expectEqual(append, told);
    if (underway.firstCount > 1)
      throw new Error(`two copies of ${nameOf(append)} were answered as the first`);
    this.#endUnsure(underway, outcome);
    const { unknownCount, firstCount } = underway;
    const isUnheard = outcome.type === "placed" && firstCount === 0;
    const settled = { append, outcome, unknownCount, isUnheard };
    this.settled.push(settled);
    return settled;
  }

  /**
   * An append that was never applied counts as rejected, even if its attempts had no definite
   * answer.
   */
  #endUnsure({ unsure }: Underway, { type }: Settled): void {
    if (type !== "never") return;
    for (const { attempt, returnedAt } of unsure) {
      this.recorder.endAppend(attempt, { returnedAt, outcome: { type: "rejected" } });
    }
  }

  #anyFront(): ProxiedNode {
    return this.#chance.of(this.#fronts);
  }

  #anyForm(append: Append): Form {
    return this.#chance.of(formsOf(append));
  }

  /** Sends one copy to one node after another until it has a final answer. */
  async #insist(underway: Underway, first: ProxiedNode): Promise<Settled> {
    const { append } = underway;
    const deadlineMs = performance.now() + settledWithinMs;
    for (let front = first; ; front = this.#anyFront()) {
      const told = await this.#attempt(underway, front);
      if (told.type === "placed") return { type: "placed", place: told.place };
      if (told.type === "refused") return { type: "never" };
      this.reasons.set(told.why, (this.reasons.get(told.why) ?? 0) + 1);
      if (told.type === "unknown") {
        underway.unknownCount += 1;
        if (this.#chance.is(0.5)) {
          const outcome = await this.#ask(underway);
          // The outcome must also hold for a copy that is sent later.
          if (this.#chance.is(0.5)) return outcome;
        }
      }
      if (performance.now() > deadlineMs) {
        throw new Error(`${nameOf(append)} has no answer; last: ${JSON.stringify(told)}`);
      }
      await briefly(10 + this.#chance.below(90));
    }
  }

  async #attempt(underway: Underway, front: ProxiedNode): Promise<Told> {
    const { append, client } = underway;
    const { identity, values } = append;
    const invokedAt = performance.now();
    const producer = historyProducer(identity);
    const attempt = this.recorder.beginAppend({ client, values, invokedAt, producer });
    this.copyCount += 1;
    const told = await send(front, append, this.#anyForm(append));
    const returnedAt = performance.now();
    if (told.type === "placed") {
      if (!told.isDuplicate) underway.firstCount += 1;
      const outcome = { type: "ok", offset: told.place.offset } as const;
      this.recorder.endAppend(attempt, { returnedAt, outcome });
    } else if (told.type === "unknown") {
      underway.unsure.push({ attempt, returnedAt });
      this.recorder.endAppend(attempt, { returnedAt, outcome: { type: "unknown" } });
    } else this.recorder.endAppend(attempt, { returnedAt, outcome: { type: "rejected" } });
    return told;
  }

  /** Asks random nodes for an append's outcome until one knows it, and records it. */
  async #ask({ append, client }: Underway): Promise<Settled> {
    const { identity, values } = append;
    const producer = historyProducer(identity);
    const invokedAt = performance.now();
    const options = { timeoutMs: settledWithinMs };
    const ask = async (): Promise<Outcome> =>
      askOutcome(this.#anyFront(), append, this.#anyForm(append));
    const outcome = await until(`the outcome of ${nameOf(append)}`, ask, options);
    if (outcome.type === "forgotten") throw new Error(`${nameOf(append)} is forgotten`);
    this.outcomeCount += 1;
    if (outcome.type === "placed") {
      // Recorded like any other answer, so that the checker compares the log with it.
      const attempt = this.recorder.beginAppend({ client, values, invokedAt, producer });
      const returnedAt = performance.now();
      const { offset } = outcome.place;
      this.recorder.endAppend(attempt, { returnedAt, outcome: { type: "ok", offset } });
    }
    return outcome;
  }
}

function expectEqual(append: Append, told: readonly Settled[]): void {
  const texts = new Set(told.map((outcome) => textOf(outcome)));
  if (texts.size > 1)
    throw new Error(`${nameOf(append)} got different answers: ${[...texts].join(" and ")}`);
}

/** An outcome as text, for comparison. */
export function textOf(outcome: Outcome): string {
  if (outcome.type !== "placed") return outcome.type;
  const { offset, count, timestampMs } = outcome.place;
  return `${offset} to ${offset + count - 1} at ${timestampMs}`;
}
