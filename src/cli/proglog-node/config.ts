/**
 * `proglog-node config`: prints the value of every option and where it was set. It starts nothing,
 * so you can check the options of a node before you start it. It also checks the access
 * file. It never prints a secret.
 */
import { accessOf } from "../../agent/options/access-file.ts";
import {
  defaultText,
  plainText,
  printableValue,
  valueText,
} from "../../agent/options/option-kinds.ts";
import { describeSource } from "../../agent/options/option-sources.ts";
import type { ResolvedOptions } from "../../agent/options/option-sources.ts";
import { optionTable } from "../../agent/options/option-table.ts";
import { flagOf, optionKeys } from "../../agent/options/options.ts";
import type { OptionKey } from "../../agent/options/options.ts";
import { UsageError } from "../../common/usage-error.ts";
import { exitCodes } from "../process-context.ts";
import type { ProcessContext } from "../process-context.ts";

/**
 * Prints the options first, because they show where the path of a wrong file was set.
 * A wrong access file then gives the same line and exit code as at a start.
 */
export function runConfig(
  resolved: ResolvedOptions,
  asJson: boolean,
  context: ProcessContext,
): number {
  printOptions(resolved, asJson, context);
  try {
    accessOf(resolved.values);
    return exitCodes.asAsked;
  } catch (error) {
    if (!(error instanceof UsageError)) throw error;
    context.complain(error.message);
    return exitCodes.couldNotRun;
  }
}

/** Prints a table, or a JSON object with `{value, source, name?, path?}` for each key. */
function printOptions(
  resolved: ResolvedOptions,
  asJson: boolean,
  { print, complain }: ProcessContext,
): void {
  for (const warning of resolved.warnings) complain(warning);
  const rows = optionKeys.map((key) => ({
    name: flagOf(key),
    value: shown(key, resolved),
    source: describeSource(resolved.sources[key]),
  }));
  if (asJson) {
    const entries = optionKeys.map((key) => {
      const source = resolved.sources[key];
      const value = printableValue(optionTable[key], resolved.values[key] ?? null);
      return [key, { value, ...sourceFields(source) }];
    });
    print(JSON.stringify(Object.fromEntries(entries), null, 2));
    return;
  }
  const nameWidth = Math.max(...rows.map(({ name }) => name.length));
  const valueWidth = Math.min(60, Math.max(...rows.map(({ value }) => value.length)));
  for (const { name, value, source } of rows) {
    print(`${name.padEnd(nameWidth)}  ${value.padEnd(valueWidth)}  ${source}`);
  }
}

function sourceFields(source: ResolvedOptions["sources"][OptionKey]): object {
  const { kind, ...where } = source;
  return { source: kind, ...where };
}

function shown(key: OptionKey, { values }: ResolvedOptions): string {
  const row = optionTable[key];
  const value = valueText(row, printableValue(row, values[key]));
  if (value !== "") return value;
  const standard = plainText(defaultText(row));
  return `(${standard === "" ? "none" : standard})`;
}
