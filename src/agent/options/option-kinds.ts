/**
 * The kinds of options: what a row of an option table can say, and which values it allows.
 *
 * A value that doesn't fit its row is refused, never adjusted. Zero is a value like any other and
 * never means "use the default".
 */
import { formatValue } from "../../common/format-value.ts";
import {
  isPemText,
  isPlainPath,
  mayHoldSecret,
  withoutUrlSecrets,
} from "../../common/text/secret-text.ts";
import { byteUnits, parseSize } from "../../common/text/size.ts";
import { parseTags, tagCountMax, tagsText } from "../../common/tags.ts";
import type { Tags } from "../../common/tags.ts";
import { durationMsOf } from "../../common/time-values.ts";
import { parseAddress } from "../../wire/addresses.ts";
import { refuseShellPath } from "./shell-paths.ts";
import { bucketAddressRule, parseBucketAddress } from "../bucket/address.ts";
import { formatDuration, parseDuration } from "../../common/text/duration.ts";
import { UsageError } from "../../common/usage-error.ts";

export const kibibyte = 2 ** 10;
export const mebibyte = 2 ** 20;
export const gibibyte = 2 ** 30;

/** Maximum number of addresses, origins or names in a list. */
const listMax = 64;
const hostPattern = /^(?:\*|(?:\*\.)?[\w-]{1,63}(?:\.[\w-]{1,63}){0,126})$/;

/** The type of the value for each kind of option. */
interface KindValues {
  readonly integer: number;
  readonly bytes: number;
  /** Milliseconds, or seconds if the row says so. Text may have units, as in `1h30m`. */
  readonly duration: number;
  readonly boolean: boolean;
  /** One of the row's `words`. */
  readonly word: string;
  readonly name: string;
  readonly path: string;
  /** The path of a PEM file, or its text. Errors never show the value, which may be a key. */
  readonly pem: string;
  /** An address of a web server. */
  readonly url: string;
  /** `s3://name/prefix`. Errors never show the value, which may have credentials. */
  readonly bucket: string;
  readonly address: string;
  /** An address that may have port 0, which takes any free port. */
  readonly listenAddress: string;
  readonly addresses: readonly string[];
  /** Origins of web pages as browsers send them, or `*`. */
  readonly origins: readonly string[];
  /** DNS names in lower case. Each may start with `*.`, or be `*`. */
  readonly hosts: readonly string[];
  readonly tags: Tags;
  readonly tagValue: string;
}

/** The values that some defaults depend on. */
export interface DefaultInputs {
  readonly hostname: string;
  readonly join?: readonly string[] | undefined;
  readonly bootstrap?: boolean | undefined;
  readonly accessFile?: string | undefined;
  readonly memoryBytes?: number | undefined;
  readonly maxRecordBytes?: number | undefined;
  readonly compress?: boolean | undefined;
  readonly tlsCert?: string | undefined;
}

interface Row<Kind extends keyof KindValues> {
  readonly kind: Kind;
  /**
   * Describes the option to operators, in Markdown. `--help` and docs/reference/options.md show it.
   */
  readonly help: string;
  /** `undefined` if the option can be absent. */
  readonly default: KindValues[Kind] | undefined | ((inputs: DefaultInputs) => KindValues[Kind]);
  /** Describes a default that isn't a fixed value. */
  readonly defaultText?: string;
  /** A gateway has this option too. */
  readonly isForGateways?: true;
  /** The options file can't set it. */
  readonly isNotInFile?: true;
  /**
   * Environment variables that other programs use too. These variables apply if the option isn't
   * set in any other way. An invalid value is ignored with a warning.
   */
  readonly sharedNames?: readonly string[];
}

interface NumberLimits {
  readonly range: readonly [min: number, max: number];
  readonly isOdd?: true;
  /** 0 is allowed although the range starts above it. */
  readonly orZero?: true;
}

interface DurationLimits extends NumberLimits {
  /** The value, the range and plain numbers are seconds. */
  readonly isInSeconds?: true;
}

/** One option. */
export type OptionRow =
  | (Row<"integer" | "bytes"> & NumberLimits)
  | (Row<"duration"> & DurationLimits)
  | (Row<"word"> & { readonly words: readonly string[] })
  | Row<"boolean">
  | Row<"name" | "path" | "pem" | "url" | "bucket" | "address">
  | (Row<"listenAddress"> & { readonly examplePort: number })
  | Row<"addresses" | "origins" | "hosts" | "tags" | "tagValue">;

/** Options by their keys. */
export type OptionRows = Readonly<Record<string, OptionRow>>;

/** The type of a table's values. */
export type ValuesOf<Rows extends OptionRows> = {
  readonly [Key in keyof Rows]:
    | (Rows[Key] extends { readonly words: readonly (infer Word)[] }
        ? Word
        : KindValues[Rows[Key]["kind"]])
    | (Rows[Key] extends { readonly default: undefined } ? undefined : never);
};

/** The type of one option's value. */
export type ValueOf<Option extends OptionRow> = ValuesOf<{ value: Option }>["value"];

/**
 * Reads a value: text from a flag or the environment, anything from a file or a program.
 *
 * @param name Where the value was given: a flag, an environment variable or a key of the file.
 * @throws UsageError that says what is allowed.
 */
export function readValue<Option extends OptionRow>(
  row: Option,
  given: unknown,
  name: string,
): NonNullable<ValueOf<Option>> {
  const value = parse(row, given);
  if (row.kind === "path" && typeof value === "string") refuseShellPath(name, value);
  if (value !== undefined) return value as NonNullable<ValueOf<Option>>;
  throw new UsageError(`${name} can't be ${refusedText(row, given)}. Use ${allowedText(row)}.`);
}

/** A refused value for an error message, without the secrets that it may have. */
function refusedText({ kind }: OptionRow, given: unknown): string {
  if (given === undefined) return "nothing";
  if ((kind === "pem" || kind === "bucket") && given !== "") return "this value";
  const isText = typeof given === "string";
  const shown = formatValue(isText && kind === "url" ? withoutUrlSecrets(given) : given);
  return mayHoldSecret(isText ? given : shown) ? "the content of a file" : shown;
}

/** Adds the defaults of a table to the values that were given. */
export function withDefaults<Rows extends OptionRows>(
  rows: Rows,
  given: Partial<ValuesOf<Rows>>,
  inputs: DefaultInputs,
): ValuesOf<Rows> {
  const defaults = Object.entries(rows).map(([key, row]) => [
    key,
    typeof row.default === "function" ? row.default(inputs) : row.default,
  ]);
  return { ...Object.fromEntries(defaults), ...given } as ValuesOf<Rows>;
}

function parse(row: OptionRow, given: unknown): unknown {
  switch (row.kind) {
    case "integer":
      return parseInteger(given, row);
    case "bytes":
      return withinLimits(typeof given === "string" ? parseSize(given) : given, row);
    case "duration": {
      const ms = typeof given === "string" ? parseDuration(given) : durationMsOf(given);
      return parseInteger(ms === undefined ? given : ms / unitMsOf(row), row);
    }
    case "boolean":
      // A flag without a value arrives as an empty string.
      if (given === "" || given === "true" || given === true) return true;
      return given === "false" || given === false ? false : undefined;
    case "word":
      return row.words.find((word) => word === given);
    case "name":
      return parseText(given, /^[A-Za-z0-9][A-Za-z0-9._-]{0,62}$/);
    case "path":
      return parsePath(given);
    case "pem":
      return parseText(given, /^[^\0]{1,1048576}$/);
    case "url":
      return URL.canParse(String(given)) ? parseText(given, /^https?:\/\/\S{1,2048}$/) : undefined;
    case "bucket":
      return parseBucketAddress(given)?.text;
    case "address":
      return parseHostAndPort(given, 1);
    case "listenAddress":
      return parseHostAndPort(given, 0);
    case "addresses":
      return parseList(given, (item) => parseHostAndPort(item, 1));
    case "origins":
      return parseList(given, parseOrigin);
    case "hosts":
      return parseList(given, (item) => parseText(item, hostPattern)?.toLowerCase());
    case "tags":
      return parseTags(given);
    case "tagValue":
      return parseTags({ given })?.["given"];
  }
}

/** Reads a whole number. Text must be digits: `1e3`, `0x10` and `5.0` are refused. */
export function parseInteger(given: unknown, limits: NumberLimits): number | undefined {
  const isDigits = typeof given === "string" && /^\d{1,15}$/.test(given);
  return withinLimits(isDigits ? Number(given) : given, limits);
}

function unitMsOf({ isInSeconds }: DurationLimits): number {
  return isInSeconds === true ? 1000 : 1;
}

function withinLimits(value: unknown, { range, isOdd, orZero }: NumberLimits): number | undefined {
  if (typeof value !== "number" || !Number.isSafeInteger(value)) return undefined;
  if (value === 0 && orZero === true) return value;
  if (value < range[0] || value > range[1]) return undefined;
  return isOdd === true && value % 2 === 0 ? undefined : value;
}

function parseText(given: unknown, pattern: RegExp): string | undefined {
  return typeof given === "string" && pattern.test(given) ? given : undefined;
}

/** Refuses the content of a file, because later errors would quote it as the path. */
function parsePath(given: unknown): string | undefined {
  const path = parseText(given, /^[^\0]{1,4096}$/);
  return path === undefined || mayHoldSecret(path) ? undefined : path;
}

function parseHostAndPort(given: unknown, portMin: number): string | undefined {
  if (typeof given !== "string") return undefined;
  const port = parseAddress(given)?.port;
  return port === undefined || port < portMin ? undefined : given;
}

/** Reads an origin as browsers send it: without a path, a default port or capitals. */
function parseOrigin(given: unknown): string | undefined {
  const origin = parseText(given, /^(?:\*|[a-z][a-z0-9+.-]*:\/\/[^\s/?#@*A-Z]{1,255})$/);
  if (origin === undefined || !URL.canParse(origin)) return origin === "*" ? origin : undefined;
  // For http and https, `URL` gives the origin as browsers send it. Other origins aren't compared.
  return !origin.startsWith("http") || new URL(origin).origin === origin ? origin : undefined;
}

function parseList(
  given: unknown,
  parseItem: (item: unknown) => string | undefined,
): readonly string[] | undefined {
  const list = typeof given === "string" ? splitList(given) : given;
  if (!Array.isArray(list) || list.length > listMax) return undefined;
  const items = list.map(parseItem).filter((item) => item !== undefined);
  return items.length < list.length ? undefined : [...new Set(items)];
}

function splitList(given: string): string[] {
  return given.trim() === "" ? [] : given.split(",").map((item) => item.trim());
}

/** The values that an option allows, as the end of a sentence that starts with "Use". */
export function allowedText(row: OptionRow): string {
  switch (row.kind) {
    case "integer":
    case "bytes": {
      const number = row.isOdd === true ? "an odd number" : "a whole number";
      const what = row.kind === "bytes" ? "a size" : number;
      return `${row.orZero === true ? "0 or " : ""}${what} from ${rangeText(row)}`;
    }
    case "duration": {
      const unit = row.isInSeconds === true ? "seconds" : "milliseconds";
      const zero = row.orZero === true ? "0 or " : "";
      return `${zero}a time from ${rangeText(row)}, or an integer in ${unit}`;
    }
    case "boolean":
      return "true or false";
    case "word":
      return `${row.words.slice(0, -1).join(", ")} or ${row.words.at(-1) ?? ""}`;
    case "name":
      return "1 to 63 letters, digits, dots, hyphens and underscores, with a letter or digit first";
    case "path":
      return "a path";
    case "pem":
      return "a path, or PEM text of up to 1 MiB";
    case "url":
      return "a URL that starts with http:// or https://";
    case "bucket":
      return bucketAddressRule;
    case "address":
      return "host:port with a port from 1 to 65535";
    case "listenAddress":
      return `host:port, such as 127.0.0.1:${row.examplePort}`;
    case "addresses":
      return `host:port, or up to ${String(listMax)} of them, separated by commas`;
    case "origins":
      return "origins such as https://app.example.com (no path), separated by commas, or *";
    case "hosts":
      return "names such as log.example.com or *.example.com (no port), separated by commas, or *";
    case "tagValue":
      return "1 to 63 letters, digits and ._:/-";
    case "tags":
      return (
        `name=value, or up to ${String(tagCountMax)} of them, separated by commas; ` +
        "at most 63 letters, digits and ._:/- for each name and value"
      );
  }
}

/** The range of a number, or the words to choose from. Empty for other kinds. */
export function rangeText(row: OptionRow): string {
  if (row.kind === "word") return row.words.join(", ");
  if (row.kind === "duration") {
    return row.range.map((limit) => formatDuration(limit * unitMsOf(row))).join(" to ");
  }
  if (row.kind !== "integer" && row.kind !== "bytes") return "";
  return row.range.map((limit) => valueText(row, limit)).join(" to ");
}

/** The text without the backticks of Markdown, for a terminal. */
export function plainText(markdown: string): string {
  return markdown.replaceAll("`", "");
}

/** The default in Markdown, or an empty string. */
export function defaultText(row: OptionRow): string {
  if (row.defaultText !== undefined) return row.defaultText;
  const value = typeof row.default === "function" ? "" : valueText(row, row.default);
  return value === "" ? "" : `\`${value}\``;
}

type AnyValue = KindValues[keyof KindValues] | undefined;

/** A value as it can be typed. Empty for `undefined`. */
export function valueText({ kind }: OptionRow, value: AnyValue): string {
  if (kind === "bytes") return formatBytes(Number(value)).replace(" ", "");
  if (kind === "tags") return tagsText(value as Tags);
  return String((value as Exclude<AnyValue, Tags>) ?? "");
}

/** A value as it can be printed. PEM text, and the password and query of a URL, are left out. */
export function printableValue<Value>({ kind }: OptionRow, value: Value): Value | string {
  if (typeof value !== "string") return value;
  if (kind === "url") return withoutUrlSecrets(value);
  if (kind !== "pem" || isPlainPath(value)) return value;
  return isPemText(value) ? "(PEM text)" : "(not shown: it may be a key)";
}

/** A size in the largest unit that leaves no fraction, such as `64 MiB`. */
export function formatBytes(bytes: number): string {
  const found = Object.entries(byteUnits).find(([, unit]) => bytes >= unit && bytes % unit === 0);
  return found === undefined ? String(bytes) : `${String(bytes / found[1])} ${found[0]}`;
}
