/**
 * Reads the JSON or YAML files that people write: options, access files and descriptions.
 *
 * Errors never quote the file, because it can contain secrets.
 */
import { statSync } from "node:fs";

import { isMap, isScalar, isSeq, LineCounter, parseDocument } from "yaml";
import type { YAMLError } from "yaml";

import { ownerAdvice } from "../../common/denied-file.ts";
import { UsageError } from "../../common/usage-error.ts";
import { oddSpace, refuseOddSpaces, startOf, YamlPitfalls } from "./yaml-pitfalls.ts";
import type { Dialect, Refuse } from "./yaml-pitfalls.ts";

const bytesMax = 1024 * 1024;
const nodeDialect: Dialect = { isDescription: false, isData: (keys) => keys.at(-1) === "claims" };
/** Without `stringKeys`, a log named 007 would become 7. Thousands of logs may share settings. */
const descriptionOptions = { stringKeys: true, merge: true, maxAliasCount: 100_000 };

/** A parsed file. */
export interface SettingsFile {
  readonly content: unknown;
  /** Adds the line of a path such as `tokens.0.name`, or of its nearest parent, to a message. */
  readonly withLine: (message: string, place: string) => string;
}

/**
 * Reads and parses a file.
 *
 * @param what The kind of file, for errors: "options file".
 * @param readFile Returns the text of a file, as `decodeText` gives it, or throws.
 * @throws UsageError
 */
export function readSettings(
  what: string,
  path: string,
  readFile: (path: string) => string,
): SettingsFile {
  let content: string;
  try {
    content = readFile(path);
  } catch (error) {
    throw unreadable(what, path, error);
  }
  if (content.length > bytesMax) throw new UsageError(`The ${what} ${path} is larger than 1 MiB.`);
  return parseSettings(`${what} ${path}`, content, nodeDialect);
}

/** Says why a file can't be read. */
export function unreadable(what: string, path: string, error: unknown): UsageError {
  if (error instanceof UsageError) return error;
  const { code = "unknown error" } = error as NodeJS.ErrnoException;
  const why = code === "ENOENT" ? "doesn't exist" : `can't be read: ${code}`;
  const advice = code === "EACCES" ? ownerAdvice(path, statSync) : "";
  return new UsageError(`The ${what} ${path} ${why}.${advice}`, { cause: error });
}

/** @param title The kind and the path of the file. @throws UsageError */
export function parseSettings(title: string, given: string, dialect: Dialect): SettingsFile {
  // The parser doesn't end a line at a lone CR, so a comment would hide the rest of the file.
  const text = given.replace(/\r(?!\n)/g, "\n");
  const lineCounter = new LineCounter();
  const where = (offset: number): string => {
    const { line, col } = lineCounter.linePos(offset);
    return `line ${line}, column ${col}`;
  };
  const refuse: Refuse = (offset, what, remedy) => {
    throw new UsageError(`The ${title} has ${what} at ${where(offset)}. ${remedy}`);
  };
  const own = dialect.isDescription ? descriptionOptions : {};
  // JSON is YAML too, so one parser reads both. Its own messages would quote the file.
  const quiet = { logLevel: "error", prettyErrors: false } as const;
  const document = parseDocument(text, { ...own, ...quiet, lineCounter, uniqueKeys: false });
  if (/^\s*\/[/*]/.test(text)) refuse(text.indexOf("/"), "a comment", "Start it with # instead.");
  const [error] = document.errors;
  const fence = error === undefined ? -1 : text.search(/^(?:```|~~~)/m);
  if (fence >= 0) refuse(fence, "a Markdown code fence", "Keep only the lines inside the fence.");
  refuseOddSpaces(text, document, refuse);
  if (error?.code === "MULTIPLE_DOCS") refuse(error.pos[0], "a second document", "Merge the two.");
  if (error !== undefined) {
    const why = `${error.code.toLowerCase().replaceAll("_", " ")} at ${where(error.pos[0])}`;
    const advice = adviceFor(text, lineCounter.linePos(error.pos[0]).line);
    throw new UsageError(`The ${title} is neither valid JSON nor YAML: ${why}.${advice}`);
  }
  for (const { pos } of document.warnings.filter(isAboutTag))
    refuse(pos[0], "an unknown tag (!)", "Write the value itself, in quotes if it starts with !.");
  new YamlPitfalls(text, dialect, refuse).check(document.contents);
  const withLine = (message: string, place: string): string => {
    const offset = offsetOf(document.contents, `${place}.`);
    return offset === undefined
      ? message
      : `${message} See line ${lineCounter.linePos(offset).line}.`;
  };
  try {
    return { content: document.toJS(own), withLine };
  } catch {
    const what = "aliases (*) that expand too often, or a merge (<<) of a value that isn't a map";
    throw new UsageError(`The ${title} has ${what}.`);
  }
}

function isAboutTag({ code }: YAMLError): boolean {
  return code === "TAG_RESOLVE_FAILED" || code === "BAD_COLLECTION_TYPE";
}

/** The parser may notice a comment only in the next line. */
function adviceFor(text: string, line: number): string {
  const near = text.split("\n", line).slice(-2);
  if (near.some((one) => oddSpace.test(one)))
    return " Retype the no-break or invisible space there.";
  if (/:\s+\*/.test(near.at(-1) ?? "")) return " Put a string that starts with * in quotes.";
  return near.some((one) => /(?:^|[\s,])\/[/*]/.test(one)) ? " Start a comment with #." : "";
}

/** @param place Each name ends with a dot. A name may contain dots too, so the longest one wins. */
function offsetOf(node: unknown, place: string): number | undefined {
  const children = isMap(node)
    ? node.items.map(({ key, value }) => ({
        name: `${isScalar(key) ? key.source : ""}.`,
        key,
        value,
      }))
    : (isSeq(node) ? node.items : []).map((value, at) => ({ name: `${at}.`, key: value, value }));
  const [child] = children
    .filter(({ name }) => place.startsWith(name))
    .sort((one, other) => other.name.length - one.name.length);
  return child && (offsetOf(child.value, place.slice(child.name.length)) ?? startOf(child.key));
}
