/**
 * The values that one user sends. Most are ordinary, and come from small sets, so that calls meet
 * each other's logs, keys and queues. A few are at or beyond a limit.
 */
import { SeededRandom } from "../../../src/testing/seeded-random.ts";

export const numberMax = Number.MAX_SAFE_INTEGER;

/** The logs that most calls use, and the settings that they start with. */
export const usualLogs = new Map<string, object>([
  ["work", { keys: true, tombstoneMs: 400 }],
  ["rows", { keys: true, compact: true, tombstoneMs: 400 }],
  ["fleeting", { keys: true, retentionMs: 2000 }],
]);

const oddTexts = [
  ["", " ", "0", "null", "%", "%2F", "x/y", "~", "events~1", "events~2", "work~1"],
  ["__proto__", "constructor", "toString", "\0", "x\ny", "\ufeff", "ß🙂", "\udc00"],
  [126, 127, 200, 249, 250].map((length) => "n".repeat(length)),
].flat();
const longKeys = [2 ** 16 - 1, 2 ** 16].map((length) => "k".repeat(length));
const longTexts = [2 ** 12, 2 ** 16, 2 ** 18, 2 ** 20 - 48, 2 ** 20].map((n) => "t".repeat(n));

export class Values extends SeededRandom {
  /** If set, all calls go to this log, and to one queue, cursor and schedule. */
  focus: string | undefined;
  readonly #ends: Map<string, number>;

  /** @param ends Where each log was last seen to end. All users share it. */
  constructor(seed: number, user: string, ends: Map<string, number>) {
    super(seed, user);
    this.#ends = ends;
  }

  noteEnd(log: string, endOffset: number): void {
    this.#ends.set(log, endOffset);
  }

  mostly<T>(usual: readonly T[], odd: readonly T[]): T {
    return this.pick(this.chance(0.06) ? odd : usual);
  }

  mostlyText(...usual: string[]): string {
    return this.mostly(usual, oddTexts);
  }

  /** Keeps each field with this probability. */
  some<const T extends object>(probability: number, fields: T): Partial<T> {
    const kept = Object.entries(fields).filter(() => this.chance(probability));
    return Object.fromEntries(kept) as Partial<T>;
  }

  several<T>(countMax: number, make: () => T): T[] {
    return Array.from({ length: this.integer(1, countMax) }, make);
  }

  log(): string {
    return this.focus ?? this.mostlyText("default", "events", "work", "work", ...usualLogs.keys());
  }

  name(): string {
    return this.focus === undefined ? this.mostlyText("one", "one", "two") : "one";
  }

  key(): string {
    const usual = `k${this.integer(1, this.pick([3, 3, 200]))}`;
    return this.mostly([usual], [...oddTexts, ...longKeys]);
  }

  text(): string {
    const usual = ["", "null", `v${this.integer(0, 9999)}`, "v".repeat(this.integer(1, 4000))];
    return this.mostly(usual, [...oddTexts, ...longTexts]);
  }

  number(min = 0, max = numberMax): number {
    const low = [0, 1, this.integer(2, 9), this.integer(10, 3000)].map((more) => min + more);
    const usual = [...low, max].map((number) => Math.min(number, max));
    return this.mostly(usual, [min - 1, min + 0.5, 2 ** 31, 2 ** 32, max - 1, max + 1]);
  }

  offset(log: string): number {
    const end = this.#ends.get(log) ?? 0;
    const usual = [0, this.integer(0, end), Math.max(0, end + this.integer(-4, 1))];
    return this.mostly(usual, [-1, 1.5, 2 ** 31, 2 ** 32, numberMax, numberMax + 1]);
  }

  time(): string {
    const near = new Date(Date.now() + this.integer(-4000, 3000)).toISOString();
    const days = ["0000-01-01", "1969-12-31", "2031-02-29", "9999-12-31"];
    return this.mostly([near], [`${this.pick(days)}T23:59:59.9999${this.pick(["Z", "-23:59"])}`]);
  }

  cron(): string {
    const usual = ["* * * * * *", "*/3 * * * * *", "@daily", "0 0 29 2 *", "0 6 L * *"];
    const odd = [
      "0 0 30 2 *",
      "*/0 * * * *",
      "9-2 * * * *",
      "0 0 1W * *",
      "0 0 * 2 MON#5",
      "@reboot",
    ];
    return this.mostly(usual, odd);
  }

  headers(): Record<string, string> {
    const usual = ["h", "traceparent", "proglog-delay-ms", "proglog-run-at"];
    const odd = ["proglog-erased", "proglog-removed", "proglog-scheduled-at", ...oddTexts];
    return Object.fromEntries(
      this.several(2, () => [this.mostly(usual, odd), this.mostlyText("1", "700", this.time())]),
    );
  }
}
