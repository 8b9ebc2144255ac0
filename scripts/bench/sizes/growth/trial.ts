/** The parts of `--growth`: rows with their aims, and the trials that measure them. */
import type { BenchOptions } from "../../options.ts";

export interface Row {
  /** Ends with the unit of the figure. */
  readonly name: string;
  /** Missing if the figure is only reported. */
  readonly aim?: { readonly most: number } | { readonly least: number };
}

export interface Figure {
  readonly row: Row;
  /** Such as "500 000 records". Missing if the figure doesn't depend on a size. */
  readonly size?: string;
  readonly value: number;
  readonly detail?: string;
}

/** Rows that are measured on the same nodes. */
export interface Trial {
  readonly rows: readonly Row[];
  measure(options: BenchOptions): AsyncIterable<Figure>;
}

/** Measures once for each number of records. */
export function forEachSize(
  measure: (count: number, within: string) => Promise<readonly Figure[]>,
): Trial["measure"] {
  return async function* ({ sizes, within }) {
    for (const count of sizes) {
      const size = `${spaced(count)} records`;
      for (const figure of await measure(count, within)) yield { ...figure, size };
    }
  };
}

/** A whole number, with spaces between its thousands from 10 000 on. */
export function spaced(value: number): string {
  const text = value.toFixed(0);
  return text.length < 5 ? text : text.replace(/\B(?=(\d{3})+$)/g, " ");
}
