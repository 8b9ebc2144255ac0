/**
 * Holds the appends of a producer that travel as a series (common/api/series.ts), until each is
 * applied or must be sent alone.
 *
 * A series is only a shortcut, so if it leaves appends over, the first of
 * them is sent alone, with the usual retries and errors. The others wait, and then go together
 * again. A server of release 0.4.0 refuses a series, so it gets every append alone.
 *
 * Plain calls between those with a key are parts too (ADR-0096). The cluster remembers only five
 * appends of a producer, so each such part but the first has a producer's id of its own.
 *
 * Invariant: appends leave the line in their order. The producer must send nothing else meanwhile.
 */
import type { SeriesResult } from "../../common/api/series.js";
import { ProglogError } from "../../common/errors.js";
import { unsure } from "./appends/delivery.js";
import type { Delivery } from "./appends/delivery.js";
import type { LogLookup } from "./log-lookup.js";

/** This many failures in a row count as a lasting refusal. */
const failuresMax = 3;
/** Refusals that another series would only repeat. */
const verdicts: ReadonlySet<string> = new Set(["key-changed", "sequence-reused", "keys-not-kept"]);

export class SeriesLine<Item extends { readonly delivery: Delivery }> {
  readonly #log: LogLookup;
  #items: Item[] = [];
  readonly #alone = new Set<Item>();
  #failures = 0;

  readonly #fail: ((item: Item, error: ProglogError) => void) | undefined;

  /** @param fail Only if the order matters: ends an append that a later one may have overtaken. */
  constructor(log: LogLookup, fail?: (item: Item, error: ProglogError) => void) {
    this.#fail = fail;
    this.#log = log;
  }

  get items(): readonly Item[] {
    return this.#items;
  }

  /** True while it's no use to start a series. */
  get isPaused(): boolean {
    return !this.#log.calls.features.has("series", this.#log.name);
  }

  add(item: Item): void {
    this.#items.push(item);
  }

  /** Lets the producer leave out the calls that have ended. */
  renew(renewed: (item: Item) => Item): void {
    this.#items = this.#items.map(renewed);
  }

  /** Takes some appends out of the line. */
  take(isMeant: (item: Item) => boolean): Item[] {
    const taken = this.#items.filter(isMeant);
    this.#items = this.#items.filter((item) => !isMeant(item));
    for (const item of taken) this.#alone.delete(item);
    return taken;
  }

  /** Takes the first append out of the line, if it must be sent alone. */
  takeAlone(): Item | undefined {
    const [first] = this.#items;
    if (first === undefined) return undefined;
    const isAlone = this.#alone.delete(first) || this.#items.length === 1 || this.isPaused;
    return isAlone ? this.#items.shift() : undefined;
  }

  /**
   * Sends all appends once. Those that are applied leave the line. Never rejects.
   *
   * @param ask Makes the request. Its errors must have the right `outcome`.
   * @param hear Gets the result of each append.
   */
  async send(
    ask: (items: readonly Item[]) => Promise<readonly SeriesResult[]>,
    hear: (item: Item, result: SeriesResult) => void,
  ): Promise<void> {
    const items = [...this.#items];
    let results: readonly SeriesResult[] = [];
    let missing: SeriesResult = { outcome: "unknown", code: "outcome-unknown" };
    try {
      results = await ask(items);
      this.#failures = 0;
    } catch (thrown) {
      const { code, outcome, retryable } = ProglogError.from(thrown);
      const isRefused = outcome === "not_applied" || code === "not-found";
      if (isRefused) missing = { outcome: "not_applied", code };
      this.#failures += 1;
      const isLasting = (isRefused && !retryable) || this.#failures >= failuresMax;
      if (isLasting) this.#log.calls.features.refused("series", this.#log.name);
    }
    this.#items = [];
    this.#alone.clear();
    const isMixed = items.some(({ delivery }) => !delivery.isNamed);
    const lastTaken = results.findLastIndex(({ outcome }) => outcome !== "not_applied");
    for (const [nth, item] of items.entries()) {
      const result = results[nth] ?? missing;
      hear(item, result);
      if (result.outcome === "applied") continue;
      // Keys and producers are forgotten separately, which the leader can't always foresee.
      const isOvertaken = isMixed && result.code === "sequence-too-old" && nth < lastTaken;
      if (isOvertaken && this.#fail !== undefined) {
        this.#fail(item, overtakenError(item.delivery));
        continue;
      }
      if (this.#items.length === 0 || verdicts.has(result.code)) this.#alone.add(item);
      this.#items.push(item);
    }
  }
}

function overtakenError({ mayBeApplied }: Delivery): ProglogError {
  const detail = "The cluster forgets appends too quickly to keep this one in order.";
  const error = new ProglogError("overloaded", detail);
  return mayBeApplied ? unsure(error) : error;
}
