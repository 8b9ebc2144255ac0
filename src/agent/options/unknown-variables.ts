/**
 * Checks the environment variables that look like proglog's, but aren't options.
 *
 * A misspelt option must stop the node, which would otherwise run without its access file, or in
 * the wrong directory. Any other variable must never stop it, because other programs set such
 * variables too.
 */
import { UsageError } from "../../common/usage-error.ts";
import { environmentNameOf, optionKeys } from "./options.ts";

/** Options of `proglog`, which can run in the same environment. */
const clientNames = ["PROGLOG_SERVER", "PROGLOG_TOKEN", "PROGLOG_LOG", "PROGLOG_TLS_SERVER_NAME"];

/**
 * Variables that Kubernetes adds to every container if there's a Service whose name starts with
 * proglog.
 */
const serviceLinks = [
  /^PROGLOG_(?:[A-Z0-9_]+_)?PORT(?:_\d+_(?:TCP|UDP|SCTP)(?:_(?:PROTO|PORT|ADDR))?)?$/,
  /^PROGLOG_(?:[A-Z0-9_]+_)?SERVICE_(?:HOST|PORT(?:_[A-Z0-9_]+)?)$/,
];
const prefix = /^PROG_?LOG_*/;
/** A name with this many letters may have two typos. A shorter one would match unrelated words. */
const longNameLength = 10;

/**
 * @returns A warning for each variable that is ignored.
 * @throws UsageError if a variable is an option's name with a typo, other underscores or an added
 *   word.
 */
export function checkVariables(env: Readonly<Record<string, string | undefined>>): string[] {
  const names = optionKeys.map(environmentNameOf);
  const unknown = Object.entries(env)
    .filter(([name, value = ""]) => prefix.test(name) && value !== "")
    .filter(([name]) => !names.includes(name) && !clientNames.includes(name))
    .filter(([name, value = ""]) => !isServiceLink(name, value));
  return unknown.map(([name]) => {
    const meant =
      names.find((one) => isTypo(name, one)) ?? names.find((one) => addsWord(name, one));
    if (meant === undefined) return `There is no option ${name}. It is ignored.`;
    throw new UsageError(`There is no option ${name}. Did you mean ${meant}? If not, unset it.`);
  });
}

function isServiceLink(name: string, value: string): boolean {
  return value.startsWith("tcp://") || serviceLinks.some((pattern) => pattern.test(name));
}

function wordsOf(name: string): string[] {
  return (
    name
      .replace(prefix, "")
      .toUpperCase()
      .match(/[A-Z0-9]+/g) ?? []
  );
}

function isTypo(given: string, option: string): boolean {
  const wanted = wordsOf(option).join("");
  return isWithin(wordsOf(given).join(""), wanted, wanted.length >= longNameLength ? 2 : 1);
}

function addsWord(given: string, option: string): boolean {
  const [words, wanted] = [wordsOf(given), wordsOf(option).join("")];
  return words.some((_, at) => words.toSpliced(at, 1).join("") === wanted);
}

/** True if the texts differ by at most this many added, missing, wrong or swapped letters. */
function isWithin(one: string, other: string, edits: number): boolean {
  if (one === other) return true;
  if (one[0] === other[0]) return isWithin(one.slice(1), other.slice(1), edits);
  if (edits === 0) return false;
  const skip = (some: number, others: number): boolean =>
    isWithin(one.slice(some), other.slice(others), edits - 1);
  const isSwap = one[0] === other[1] && one[1] === other[0];
  return skip(1, 0) || skip(0, 1) || skip(1, 1) || (isSwap && skip(2, 2));
}
