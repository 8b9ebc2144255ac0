/**
 * The finding about a limit of limit-table.ts that is nearly reached. It names the largest users,
 * and says how to free capacity. Only the leader reports it.
 */
import type { LimitReading } from "../../observability/metrics.ts";
import { joined } from "./types.ts";
import type { Finding } from "./types.ts";

/** The alert `ProglogLimitNear` uses the same threshold. */
export const nearShare = 0.8;
const namedMax = 5;

export interface Limit extends LimitReading {
  /** What is counted, in the plural. */
  readonly what: string;
  /** Sentences that name the largest or the longest idle users. */
  readonly users: () => readonly string[];
  readonly action: string;
}

export function explainLimits(limits: readonly Limit[]): Finding[] {
  return limits
    .filter(({ used, max }) => used / max >= nearShare)
    .map(({ name, used, max, what, users, action }) => {
      const percent = Math.floor((100 * used) / max);
      const use = `The limit "${name}" is at ${percent} %: ${used} of ${max} ${what}.`;
      const detail = [use, ...users()].join(" ");
      return { code: "limit-near", severity: "warning", member: null, detail, action };
    });
}

interface Ranked<Item> {
  /** An item is left out unless this is above 0. */
  readonly sizeOf: (item: Item) => number;
  readonly nameOf: (item: Item) => string;
  readonly textOf?: (size: number) => string;
}

/** A sentence that names the largest items, if there are any. It never sorts all of them. */
export function ranking<Item>(
  title: string,
  items: Iterable<Item>,
  { sizeOf, nameOf, textOf = String }: Ranked<Item>,
): string[] {
  const top: { readonly item: Item; readonly size: number }[] = [];
  for (const item of items) {
    const size = sizeOf(item);
    if (size <= (top[namedMax - 1]?.size ?? 0)) continue;
    top.splice(top.findLastIndex((other) => other.size >= size) + 1, 0, { item, size });
    top.splice(namedMax);
  }
  const names = top.map(({ item, size }) => `${nameOf(item)} (${textOf(size)})`);
  return names.length === 0 ? [] : [`${title}: ${joined(names)}.`];
}

/** Adds up the sizes of the items that have the same key. By default, it counts them. */
export function sums<Item, Key>(
  items: Iterable<Item>,
  keyOf: (item: Item) => Key,
  sizeOf: (item: Item) => number = () => 1,
): Map<Key, number> {
  const sizes = new Map<Key, number>();
  for (const item of items) {
    const key = keyOf(item);
    sizes.set(key, (sizes.get(key) ?? 0) + sizeOf(item));
  }
  return sizes;
}
