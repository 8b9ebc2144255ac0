/**
 * In a guide, a TypeScript block that imports a client or `startNode` starts a program, and the
 * blocks after it continue that program. All programs compile with the starter's options, and print
 * what their pages show when they run one after the other on one cluster. Only addresses and
 * directories are replaced. The types come from dist, so this needs a full build.
 */
import { randomUUID } from "node:crypto";
import { once } from "node:events";
import { createServer } from "node:http";
import { join } from "node:path";
import { PassThrough } from "node:stream";
import { pipeline } from "node:stream/promises";
import { setTimeout as sleep } from "node:timers/promises";
import { format } from "node:util";

import ts from "typescript";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { z } from "zod";

import { StepFailed, Workflow } from "../../../docs/examples/workflows/durable.ts";
import * as http from "../../../src/client/http.ts";
import * as proglog from "../../../src/index.ts";
import { filesUnder, read, root } from "../../repo/tidy/tree.ts";
import { TestCluster } from "../../support/cluster/harness.ts";
import { showLogsOnFailure } from "../../support/cluster/show-logs.ts";
import { runBlock } from "./blocks.ts";

const pages = [...filesUnder("docs/guide"), "docs/reference/appends.md"];
/** Each of their blocks stands alone, and has a test that gives it a cluster of its own. */
const runsElsewhere = /\/(testing-your-program|chat-streams)\.md$/;
const startsProgram = /^import \{[^}]*\b(Client|HttpClient|startNode)\b/m;

const programs = pages.flatMap((page) => {
  const blocks = [...read(page).matchAll(/^```ts\n([^]*?)^```$(?:\n\n```text\n([^`]*)```)?/gm)];
  const starts = blocks.flatMap(([, text = ""], at) =>
    at === 0 || runsElsewhere.test(page) || startsProgram.test(text) ? at : [],
  );
  const groups = starts.map((start, nth) => blocks.slice(start, starts[nth + 1]));
  return groups.map((group, nth) => ({
    page,
    number: nth + 1,
    text: group.map(([, text]) => text).join("\n"),
    shown: group.map(([, , shown]) => shown).join(""),
  }));
});
const runnable = programs.filter(({ page }) => !runsElsewhere.test(page));

test("the programs have no type errors", () => {
  const files = new Map(
    programs.map(({ page, text }, at) => [join(root, `${page}.${at}.mts`), text]),
  );
  const starter = JSON.parse(read("docs/examples/starter/tsconfig.json")) as {
    readonly compilerOptions: object;
  };
  const { options } = ts.convertCompilerOptionsFromJson(starter.compilerOptions, root);
  const host = ts.createCompilerHost(options);
  host.readFile = (path) => files.get(path) ?? ts.sys.readFile(path);
  host.jsDocParsingMode = ts.JSDocParsingMode.ParseNone;
  const errors = ts.getPreEmitDiagnostics(ts.createProgram([...files.keys()], options, host));
  expect(ts.formatDiagnostics(errors, host)).toBe("");
});

test("no other program, guide or example uses a program's logs, so they can run in any order", () => {
  const opening = /(?:client\.log(?:<.*?>)?|createLog)\("([^"]+)"/g;
  const logsIn = (text: string): unknown[] =>
    Array.from(text.matchAll(opening), ([, name]) => name);
  const others = [...pages, "docs/recipes.md", ...filesUnder("docs/examples")];
  const uses = others.flatMap((other) => logsIn(read(other)).map((log) => ({ other, log })));
  expect(runnable.length).toBeGreaterThanOrEqual(25);
  for (const { page, number, text } of runnable) {
    const own = logsIn(text);
    const neighbours = runnable
      .filter((other) => other.page === page && other.number !== number)
      .flatMap((other) => logsIn(other.text).map((log) => ({ other: other.number, log })));
    const shared = [...uses, ...neighbours].filter(
      ({ other, log }) => other !== page && own.includes(log),
    );
    expect(shared, page).toEqual([]);
  }
});

describe("on one cluster", () => {
  let cluster: TestCluster;

  beforeAll(async () => {
    cluster = await TestCluster.start({ nodeCount: 3 });
  });
  afterAll(async () => cluster.close());
  showLogsOnFailure(() => cluster);

  test.for(runnable)("$page, program $number, prints what it shows", async ({ text, shown }) => {
    const ours = text
      .replace(/127\.0\.0\.1:840(\d)\b/g, (_, nth) => cluster.node(Number(nth)).rpcAddr)
      .replace(/http:\/\/127\.0\.0\.1:500(\d)\b/g, (_, nth) => cluster.node(Number(nth)).httpUrl)
      .replace("proglog-data", cluster.directory);
    // The test must never reach nodes that it hasn't started.
    expect(ours).not.toMatch(/:(500|840)\d\b/);
    let printed = "";
    const log = (...parts: unknown[]): void => void (printed += `${format(...parts)}\n`);
    await runBlock(ours, {
      ...(text.includes('"proglog/http"') ? http : proglog),
      z,
      sleep,
      once,
      createServer,
      PassThrough,
      pipeline,
      randomUUID,
      StepFailed,
      Workflow,
      console: { log, error: log },
      // A program that waits for a signal gets it at once.
      process: { once: (_signal: string, listener: () => void) => listener() },
    });
    expect(printed).toBe(shown);
  });
});
