/**
 * A histogram for Prometheus that counts in plain arrays. Each append adds several values, and
 * `@prometheus-io/client` takes nine times as long for each one, even with its labels bound.
 */

/** The values with one value of the label. */
export class Buckets {
  readonly #bounds: readonly number[];
  /** One for each bound, and the last one for larger values. They aren't cumulative. */
  readonly #counts: Float64Array;
  #sum = 0;

  constructor(bounds: readonly number[]) {
    this.#bounds = bounds;
    this.#counts = new Float64Array(bounds.length + 1);
  }

  observe(value: number): void {
    let at = 0;
    while (value > (this.#bounds[at] ?? Infinity)) at += 1;
    this.#counts[at] = (this.#counts[at] ?? 0) + 1;
    this.#sum += value;
  }

  /** @param label Such as `stage="wait"`, or empty. */
  text(name: string, label: string): string {
    const [more, alone] = label === "" ? ["", ""] : [`,${label}`, `{${label}}`];
    let text = "";
    let total = 0;
    for (const [at, count] of this.#counts.entries()) {
      total += count;
      text += `${name}_bucket{le="${this.#bounds[at] ?? "+Inf"}"${more}} ${total}\n`;
    }
    return `${text}${name}_sum${alone} ${this.#sum}\n${name}_count${alone} ${total}\n`;
  }
}

export interface HistogramShape {
  readonly name: string;
  readonly help: string;
  /** The upper bounds of the buckets, rising. */
  readonly bounds: readonly number[];
  readonly label?: string | undefined;
}

export class Histogram {
  readonly #shape: HistogramShape;
  readonly #byValue = new Map<string, Buckets>();

  constructor(shape: HistogramShape) {
    this.#shape = shape;
  }

  /**
   * The buckets of a value of the label, which are shown from now on.
   *
   * @param value A word of this program, never a user's text.
   */
  of(value = ""): Buckets {
    let buckets = this.#byValue.get(value);
    if (buckets === undefined) {
      buckets = new Buckets(this.#shape.bounds);
      this.#byValue.set(value, buckets);
    }
    return buckets;
  }

  /** In Prometheus's text format. */
  text(): string {
    const { name, help, label } = this.#shape;
    const series = Array.from(this.#byValue, ([value, buckets]) =>
      buckets.text(name, label === undefined ? "" : `${label}="${value}"`),
    );
    return `\n# HELP ${name} ${help}\n# TYPE ${name} histogram\n${series.join("")}`;
  }
}
