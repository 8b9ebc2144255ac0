/**
 * Finds the most frequent kinds among the errors of dead jobs. It doesn't touch the page.
 *
 * Messages that differ only in ids, addresses or quoted names are one kind. A kind is named by a
 * text that all of them contain, so that the filter `error` selects them.
 */
import { errorMentions, errorSummary, jobErrorOf } from "../../common/api/queues/job-error.ts";

const kindsMax = 5;
/** So few variants of a message, such as two status codes, are kinds of their own. */
const variantsMax = 3;
const variable = /[\d@/"']/;

/** A text, and how many of the errors contain it. */
export interface ErrorKind {
  readonly text: string;
  readonly count: number;
}

/** @param errors As a node stores them, with their details. */
export function errorKinds(errors: readonly string[]): ErrorKind[] {
  const shapes = new Map<string, Set<string>>();
  for (const error of errors) {
    // The summary has the cause, which tells one "fetch failed" from another.
    const [line = ""] = errorSummary(jobErrorOf(error)).split("\r", 1);
    const shape = line
      .split(" ")
      .map((word) => (variable.test(word) ? "" : word))
      .join(" ");
    shapes.set(shape, (shapes.get(shape) ?? new Set<string>()).add(line));
  }
  const texts = [...shapes.values()].flatMap(([...lines]) =>
    lines.length > variantsMax ? sharedText(lines) || lines : lines,
  );
  return [...new Set(texts)]
    .filter((text) => text !== "")
    .map((text) => ({ text, count: errors.filter((one) => errorMentions(one, text)).length }))
    .sort((one, other) => other.count - one.count)
    .slice(0, kindsMax);
}

/** The longest run of words that all lines have in the same place. */
function sharedText(lines: readonly string[]): string {
  const [first = [], ...others] = lines.map((line) => line.split(" "));
  return first
    .map((word, at) => (others.every((words) => words[at] === word) ? word : "\n"))
    .join(" ")
    .split("\n")
    .map((run) => run.trim())
    .reduce((longest, run) => (run.length > longest.length ? run : longest));
}
