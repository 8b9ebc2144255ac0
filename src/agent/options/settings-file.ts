/**
 * Reads the small JSON or YAML files that people write for a node.
 *
 * Errors never quote the file, because it can contain secrets.
 */
import { statSync } from "node:fs";

import { parse as parseYaml, YAMLParseError } from "yaml";
import type { ParseOptions, SchemaOptions, ToJSOptions } from "yaml";

import { ownerAdvice } from "../../common/denied-file.js";
import { UsageError } from "../../common/usage-error.js";

const bytesMax = 1024 * 1024;

/**
 * Reads and parses a file.
 *
 * @param what The kind of file, for errors: "options file".
 * @param readFile Returns the text of a file, or throws.
 * @throws UsageError
 */
export function readSettings(
  what: string,
  path: string,
  readFile: (path: string) => string,
): unknown {
  let content: string;
  try {
    content = readFile(path);
  } catch (error) {
    throw unreadable(what, path, error);
  }
  if (content.includes("\0") || content.startsWith("\ufffd")) {
    throw new UsageError(`The ${what} ${path} isn't UTF-8. Save it again as UTF-8, not as UTF-16.`);
  }
  if (content.length > bytesMax) throw new UsageError(`The ${what} ${path} is larger than 1 MiB.`);
  return parseSettings(`${what} ${path}`, content);
}

/** Says why a file can't be read. */
export function unreadable(what: string, path: string, error: unknown): UsageError {
  const { code = "unknown error" } = error as NodeJS.ErrnoException;
  const why = code === "ENOENT" ? "doesn't exist" : `can't be read: ${code}`;
  const advice = code === "EACCES" ? ownerAdvice(path, statSync) : "";
  return new UsageError(`The ${what} ${path} ${why}.${advice}`, { cause: error });
}

/** @param title The kind and the path of the file. @throws UsageError */
export function parseSettings(
  title: string,
  content: string,
  options: ParseOptions & SchemaOptions & ToJSOptions = {},
): unknown {
  try {
    // JSON is YAML too, so one parser reads both. Warnings are off, because they quote the file.
    return parseYaml(content, { ...options, logLevel: "error" }) as unknown;
  } catch (error) {
    if (!(error instanceof YAMLParseError)) {
      // The parser's own message would quote the alias.
      throw new UsageError(`The ${title} has an alias (*) that can't be resolved.`);
    }
    const [at = { line: 1, col: 1 }] = error.linePos ?? [];
    const where = `line ${String(at.line)}, column ${String(at.col)}`;
    const why = `${error.code.toLowerCase().replaceAll("_", " ")} at ${where}`;
    if (error.code === "MULTIPLE_DOCS")
      throw new UsageError(`The ${title} has a second document at ${where}. Make them one.`);
    const hasStar = /:\s+\*/.test(content.split("\n")[at.line - 1] ?? "");
    const advice = hasStar ? " Put a text that starts with * in quotes." : "";
    throw new UsageError(`The ${title} is neither valid JSON nor YAML: ${why}.${advice}`);
  }
}
