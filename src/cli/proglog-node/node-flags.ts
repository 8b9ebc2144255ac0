/**
 * Makes flags from option tables. yargs only splits the command line. The tables say which values
 * are allowed, so that flags, the environment and files follow the same rules.
 */
import type { Argv } from "yargs";

import { defaultText, plainText, rangeText, readValue } from "../../agent/options/option-kinds.ts";
import type { OptionRow, OptionRows, ValuesOf } from "../../agent/options/option-kinds.ts";
import { resolveOptions } from "../../agent/options/option-sources.ts";
import type { ResolvedOptions } from "../../agent/options/option-sources.ts";
import { optionGroups } from "../../agent/options/option-table.ts";
import { flagOf, optionKeys } from "../../agent/options/options.ts";
import type { ProcessContext } from "../process-context.ts";

/** The arguments of a command as yargs split them. */
export type SplitArguments = Readonly<Record<string, unknown>>;

/** Adds the options of a node or a gateway to a command. */
export function addNodeFlags(yargs: Argv, keys: readonly string[] = optionKeys): Argv {
  for (const [group, rows] of Object.entries(optionGroups)) {
    const chosen = Object.entries(rows).filter(([key]) => keys.includes(key));
    addFlags(yargs, Object.fromEntries(chosen), group);
  }
  return yargs;
}

/** Adds a flag for each row of a table. */
export function addFlags(yargs: Argv, rows: OptionRows, group = "Options"): Argv {
  for (const [key, row] of Object.entries(rows)) {
    yargs.option(flagOf(key), {
      string: true,
      describe: describe(row),
      group: `${group}:`,
      ...(row.kind === "boolean" ? {} : { nargs: 1 }),
    });
  }
  return yargs;
}

function describe(row: OptionRow): string {
  const standard = defaultText(row);
  const notes = [rangeText(row), standard === "" ? "" : `default: ${standard}`];
  const shown = notes.filter((note) => note !== "").join("; ");
  return plainText(shown === "" ? row.help : `${row.help} [${shown}]`);
}

/** Reads the flags of a table. @throws UsageError */
export function readFlags<Rows extends OptionRows>(
  rows: Rows,
  split: SplitArguments,
): Partial<ValuesOf<Rows>> {
  const given = Object.entries(rows).flatMap(([key, row]) => {
    const flag = flagOf(key);
    return split[flag] === undefined ? [] : [[key, readValue(row, split[flag], `--${flag}`)]];
  });
  return Object.fromEntries(given) as Partial<ValuesOf<Rows>>;
}

/** Decides the options of a node from its flags and process context. @throws UsageError */
export function optionsFrom(split: SplitArguments, context: ProcessContext): ResolvedOptions {
  const { env, hostname, readFile, memoryBytes } = context;
  const argv = Object.fromEntries(optionKeys.map(flagOf).map((flag) => [flag, split[flag]]));
  return resolveOptions({ argv, env, hostname, readFile, memoryBytes });
}
