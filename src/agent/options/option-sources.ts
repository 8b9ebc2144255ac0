/**
 * Finds the value of each option: in the flags, then in the environment, then in the options file.
 *
 * The caller passes in all three sources, so nothing here depends on the process. An unknown flag
 * or file key is an error. So is a misspelt variable. Any other unknown `PROGLOG_` variable is
 * only a warning, because other programs set variables too.
 */
import { isPemText, mayHoldSecret } from "../../common/text/secret-text.ts";
import { listedIn } from "../../observability/trace-settings.ts";
import type { OptionRow } from "./option-kinds.ts";
import { optionTable } from "./option-table.ts";
import {
  completeOptions,
  environmentNameOf,
  flagOf,
  isOptionKey,
  optionKeys,
  parseOption,
} from "./options.ts";
import type { OptionKey, OptionValues } from "./options.ts";
import { readSettings } from "./settings-file.ts";
import { checkVariables } from "./unknown-variables.ts";
import { UsageError } from "../../common/usage-error.ts";

/** Where a value was set, and the name that it has there. */
export type OptionSource =
  | { readonly kind: "flag"; readonly name: string }
  | { readonly kind: "environment"; readonly name: string }
  | { readonly kind: "file"; readonly name: string; readonly path: string }
  | { readonly kind: "default" };

export interface OptionInputs {
  /** Values by their flags, without the leading dashes. */
  readonly argv: Readonly<Record<string, unknown>>;
  readonly env: Readonly<Record<string, string | undefined>>;
  /** Returns the text of a file, or throws. */
  readonly readFile: (path: string) => string;
  readonly hostname: string;
  /** The default of `--memory-bytes`. */
  readonly memoryBytes?: number | undefined;
}

export interface ResolvedOptions {
  readonly values: OptionValues;
  readonly sources: Readonly<Record<OptionKey, OptionSource>>;
  /** What was ignored, in sentences for the operator. */
  readonly warnings: readonly string[];
}

/** If this variable asks for OTLP without an endpoint, OpenTelemetry's default applies. */
const exporterName = "OTEL_TRACES_EXPORTER";
const otlpDefault = "http://localhost:4318";

/**
 * Finds the value of each option, and where the value was set.
 *
 * @throws UsageError that names the option and says what is allowed.
 */
export function resolveOptions(inputs: OptionInputs): ResolvedOptions {
  const { argv, env, hostname, readFile, memoryBytes = 0 } = inputs;
  const given: Partial<Record<OptionKey, unknown>> = {};
  const sources: Partial<Record<OptionKey, OptionSource>> = {};
  const take = (key: OptionKey, value: unknown, source: OptionSource, name: string): void => {
    if (value === undefined || sources[key] !== undefined) return;
    given[key] = parseOption(key, value, name);
    sources[key] = source;
  };
  refuseUnknownFlags(argv);
  const warnings = checkVariables(env);
  for (const key of optionKeys) {
    const flag = `--${flagOf(key)}`;
    take(key, flagValue(key, argv[flagOf(key)]), { kind: "flag", name: flag }, flag);
    const name = environmentNameOf(key);
    // An empty variable counts as not set, because compose files pass on unset variables as empty.
    const value = env[name] === "" ? undefined : env[name];
    if (value !== undefined && isPath(key, value)) checkPath(name, value);
    take(key, value, { kind: "environment", name }, name);
  }
  const path = given.config;
  if (typeof path === "string") {
    eachFileValue(path, readFile, (key, value) => {
      take(key, value, { kind: "file", name: key, path }, `${key} in ${path}`);
    });
  }
  for (const key of optionKeys) {
    for (const name of sharedNamesOf(key)) {
      try {
        take(key, env[name] === "" ? undefined : env[name], { kind: "environment", name }, name);
      } catch (error) {
        if (!(error instanceof UsageError)) throw error;
        warnings.push(`${error.message} It is ignored.`);
      }
    }
  }
  if (listedIn(env[exporterName]).includes("otlp")) {
    take("otlpEndpoint", otlpDefault, { kind: "environment", name: exporterName }, exporterName);
  }
  const values = completeOptions({ memoryBytes, ...given } as Partial<OptionValues>, hostname);
  const all = optionKeys.map((key) => [key, sources[key] ?? { kind: "default" }] as const);
  const complete = Object.fromEntries(all) as Record<OptionKey, OptionSource>;
  return { values, sources: complete, warnings };
}

function sharedNamesOf(key: OptionKey): readonly string[] {
  const row: OptionRow = optionTable[key];
  return row.sharedNames ?? [];
}

/** A source as `proglog-node config` prints it. */
export function describeSource(source: OptionSource): string {
  switch (source.kind) {
    case "flag":
      return `flag ${source.name}`;
    case "environment":
      return `environment ${source.name}`;
    case "file":
      return `file ${source.path}`;
    case "default":
      return "default";
  }
}

function refuseUnknownFlags(argv: OptionInputs["argv"]): void {
  const known = new Set(optionKeys.map(flagOf));
  const unknown = Object.keys(argv).find((flag) => !known.has(flag));
  if (unknown !== undefined) throw new UsageError(`There is no option --${unknown}.`);
}

const listKinds: ReadonlySet<string> = new Set(["addresses", "origins", "hosts", "tags"]);

/** Only a list can be given more than once. Its parts are joined. */
function flagValue(key: OptionKey, value: unknown): unknown {
  if (!Array.isArray(value)) return value;
  if (listKinds.has(optionTable[key].kind)) return value.join(",");
  throw new UsageError(`--${flagOf(key)} is given ${String(value.length)} times. Use it once.`);
}

function isPath(key: OptionKey, value: string): boolean {
  const { kind } = optionTable[key];
  return kind === "path" || (kind === "pem" && !isPemText(value));
}

/**
 * Refuses a path that is in quotes or ends with white space. Env files and mounted secrets can
 * pass these characters on literally. A node would then keep its data in a directory that nobody
 * expects.
 *
 * @throws UsageError
 */
function checkPath(name: string, value: string): void {
  const isQuoted = /^(["']).*\1$/s.test(value.trim());
  if (!isQuoted && !/\s$/.test(value)) return;
  const what = isQuoted ? "has quotes around its path" : "ends with a line break or a space";
  throw new UsageError(`${name} ${what}. Remove that: it would become part of the value.`);
}

function eachFileValue(
  path: string,
  readFile: OptionInputs["readFile"],
  take: (key: OptionKey, value: unknown) => void,
): void {
  const { content, withLine } = readSettings("options file", path, readFile);
  if (content === null || content === undefined) return;
  if (typeof content !== "object" || Array.isArray(content)) {
    throw new UsageError(
      `The options file ${path} must consist of keys and values, such as voters: 3.`,
    );
  }
  for (const [key, value] of Object.entries(content)) {
    if (!isOptionKey(key) || "isNotInFile" in optionTable[key]) {
      const shown = mayHoldSecret(key) ? "whose name is PEM text" : key;
      const message = `There is no option ${shown}, but the options file ${path} sets it.`;
      throw new UsageError(withLine(message, key));
    }
    try {
      take(key, value);
    } catch (error) {
      throw error instanceof UsageError ? new UsageError(withLine(error.message, key)) : error;
    }
  }
}
