/**
 * Sends settled appends again, and asks for their outcomes again. Every node gives the same answer
 * as the first time, no matter where its state comes from, and the log doesn't grow.
 */
import { expect } from "vitest";

import { until } from "../../../support/cluster/poll.ts";
import { askOutcome, formsOf, historyProducer, nameOf, send } from "./append.ts";
import type { Append, Outcome } from "./append.ts";
import type { ProxiedNode } from "./proxies.ts";
import { rememberedCount, textOf } from "./workload.ts";
import type { SettledAppend } from "./workload.ts";

/** How many appends are checked at the same time. */
const atOnce = 8;

/** Appends that nodes needn't remember, because their producer has appended five times since. */
function forgottenOf(settled: readonly SettledAppend[]): ReadonlySet<SettledAppend> {
  const counts = new Map<string, number>();
  const forgotten = new Set<SettledAppend>();
  for (const each of [...settled].reverse()) {
    const { id } = historyProducer(each.append.identity);
    const count = counts.get(id) ?? 0;
    if (count >= rememberedCount) forgotten.add(each);
    counts.set(id, count + 1);
  }
  return forgotten;
}

/**
 * The newest appends worth repeating: those whose outcome was ever unknown, and some others.
 *
 * @param countMax Maximum number of appends in each of these two groups.
 */
export function chosenOf(settled: readonly SettledAppend[], countMax: number): Repeat[] {
  const forgotten = forgottenOf(settled);
  const isOdd = ({ unknownCount, outcome }: SettledAppend): boolean =>
    unknownCount > 0 || outcome.type === "never";
  const newest = [...settled].reverse();
  return [
    ...newest.filter(isOdd).slice(0, countMax),
    ...newest.filter((each) => !isOdd(each)).slice(0, countMax),
  ].map((each) => ({ ...each, isForgotten: forgotten.has(each) }));
}

/** An append to send again. */
export interface Repeat extends SettledAppend {
  readonly isForgotten: boolean;
}

/**
 * Sends a copy of each append to every node, asks every node for its outcome, and checks the
 * answers.
 */
export async function expectRepeats(
  fronts: readonly ProxiedNode[],
  repeats: readonly Repeat[],
): Promise<void> {
  const before = await endOf(fronts);
  const waiting = [...repeats];
  const work = async (): Promise<void> => {
    for (let next = waiting.pop(); next !== undefined; next = waiting.pop()) {
      await expectRepeat(fronts, next);
    }
  };
  await Promise.all(Array.from({ length: atOnce }, work));
  expect(await endOf(fronts)).toBe(before);
}

async function expectRepeat(fronts: readonly ProxiedNode[], repeat: Repeat): Promise<void> {
  const { append, outcome, isForgotten } = repeat;
  const first = textOf(outcome);
  await Promise.all(
    fronts.map(async (front, at) => {
      const forms = formsOf(append);
      const form = forms[at % forms.length] ?? "json";
      const repeated = await told(front, append, form);
      // An append that was never applied is refused like a forgotten one, as it has no place in the
      // log.
      const isPlaced = outcome.type === "placed" && !isForgotten;
      expect(repeated, nameOf(append)).toBe(isPlaced ? `again ${first}` : "refused");
      const asked = await until(`the outcome by ${front.node.name}`, async () =>
        askOutcome(front, append, form),
      );
      expect(textOf(asked), nameOf(append)).toBe(isForgotten ? "forgotten" : first);
    }),
  );
}

/** The answer to a repeat, once it's definite. */
async function told(
  front: ProxiedNode,
  append: Append,
  form: Parameters<typeof send>[2],
): Promise<string> {
  return until(`an answer by ${front.node.name}`, async () => {
    const answer = await send(front, append, form);
    if (answer.type === "refused") return answer.type;
    if (answer.type !== "placed") throw new Error(answer.why);
    const outcome: Outcome = { type: "placed", place: answer.place };
    return `${answer.isDuplicate ? "again" : "first"} ${textOf(outcome)}`;
  });
}

/** The end of the log, from a node that has confirmed it with the leader. */
async function endOf([front]: readonly ProxiedNode[]): Promise<number> {
  if (front === undefined) throw new Error("there is no node");
  return until("the log's end", async () => {
    const answer = await fetch(`${front.node.httpUrl}/Data?from=latest`, {
      signal: AbortSignal.timeout(5_000),
    });
    if (answer.status !== 200) throw new Error(await answer.text());
    return ((await answer.json()) as { endOffset: number }).endOffset;
  });
}
