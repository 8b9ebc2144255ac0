/**
 * Generates two things from the option table in src/agent/options/option-table.ts: the tables in
 * docs/reference/options.md, and the options in the schema of the Helm chart's values.
 *
 * scripts/gen.ts uses it.
 */
import { readFileSync } from "node:fs";
import { join, resolve } from "node:path";

import { format, resolveConfig } from "prettier";

import { durationPattern } from "../src/common/text/duration.ts";
import {
  allowedText,
  defaultText,
  plainText,
  rangeText,
} from "../src/agent/options/option-kinds.ts";
import type { OptionRow, OptionRows } from "../src/agent/options/option-kinds.ts";
import { optionGroups, optionTable } from "../src/agent/options/option-table.ts";
import { environmentNameOf, flagOf } from "../src/agent/options/options.ts";

const root = resolve(import.meta.dirname, "..");

/** Options that the chart sets itself or has no use for, so that its users can't set them. */
const chartKeys: ReadonlySet<string> = new Set([
  ...["nodeName", "dataDir", "httpAddr", "rpcAddr", "advertiseHttpAddr", "advertiseRpcAddr"],
  ...["slotsDir", "rpcProxyAddr", "kafkaAddr", "advertiseKafkaAddr", "probeAddr"],
  ...["join", "bootstrap", "formation", "formationSettleMs", "leaveOnTerminate"],
  ...["accessFile", "tls", "tlsCert", "tlsKey", "tlsCa", "allowUnauthenticated", "config"],
]);

function pageWithTables(page: string): string {
  const tables = Object.entries(optionGroups).map(
    ([title, rows]) => `### ${title}\n\n${tableOf(rows)}`,
  );
  const generated = /(?<=<!-- Generated[^>]*-->\n)[^]*(?=<!-- End of the generated part -->)/;
  if (!generated.test(page))
    throw new Error("docs/reference/options.md lacks the marks of its tables.");
  return page.replace(generated, () => `\n${tables.join("\n\n")}\n\n`);
}

function tableOf(rows: OptionRows): string {
  const lines = Object.entries(rows).map(([key, row]) => {
    const names = [`--${flagOf(key)}`, environmentNameOf(key), ...(row.isNotInFile ? [] : [key])];
    const gateway = row.isForGateways === true ? "yes" : "";
    return [names.map(code).join("<br>"), row.help, defaultText(row), allowedCell(row), gateway];
  });
  const head = ["option", "meaning", "default", "allowed values", "gateway"];
  return [head, head.map(() => "---"), ...lines]
    .map((cells) => `| ${cells.join(" | ")} |`)
    .join("\n");
}

/** Shorter than in an error message, because the page says once how to write each kind of value. */
function allowedCell(row: OptionRow): string {
  switch (row.kind) {
    case "integer":
    case "bytes":
    case "duration":
      return `${row.orZero === true ? "0, or " : ""}${rangeText(row)}`;
    case "address":
    case "listenAddress":
      return "host:port";
    default:
      return allowedText(row).replace(", separated by commas", "");
  }
}

function code(text: string): string {
  return `\`${text}\``;
}

function schemaWithOptions(schema: string): string {
  const content = JSON.parse(schema);
  const rows = Object.entries<OptionRow>(optionTable).filter(([key]) => !chartKeys.has(key));
  content.properties.options.properties = Object.fromEntries(
    rows.map(([key, row]) => [key, schemaOf(row)]),
  );
  return JSON.stringify(content, null, 2);
}

/**
 * The JSON schema of an option's value. If it allows text, it also allows an empty text, which a
 * node treats as an option that isn't set.
 */
function schemaOf(row: OptionRow): object {
  const description = plainText(row.help);
  const standard = typeof row.default === "function" ? {} : { default: row.default };
  return { description, ...standard, ...typeOf(row) };
}

function typeOf(row: OptionRow): object {
  switch (row.kind) {
    case "integer":
    case "duration":
    case "bytes": {
      const [minimum, maximum] = row.range;
      const limits = { minimum: row.orZero === true ? 0 : minimum, maximum };
      if (row.kind === "integer") return { type: "integer", ...limits };
      const text = row.kind === "bytes" ? "[0-9]+ ?([KMG]iB)?" : `[0-9]+|${durationPattern}`;
      return { type: ["integer", "string"], ...limits, pattern: `^(${text})?$` };
    }
    case "boolean":
      return { type: "boolean" };
    case "word":
      return { enum: ["", ...row.words] };
    default:
      return { type: "string" };
  }
}

/** The up-to-date text of each generated file, by its path. */
export async function optionFiles(): Promise<ReadonlyMap<string, string>> {
  const makers = {
    "docs/reference/options.md": pageWithTables,
    "deploy/helm/proglog/values.schema.json": schemaWithOptions,
  };
  const files = Object.entries(makers).map(async ([path, make]) => {
    const filepath = join(root, path);
    const text = make(readFileSync(filepath, "utf8"));
    return [path, await format(text, { ...(await resolveConfig(filepath)), filepath })] as const;
  });
  return new Map(await Promise.all(files));
}
