/**
 * `npm run faults`: the command that runs the harness and the simulator (docs/fault-injection.md).
 *
 * The exit code is 0 if every check passed, 1 if one failed, and 2 if an argument is wrong. However
 * the run ends, its processes and its temporary files go with it. Only the evidence of a failure
 * stays.
 */
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { constants, tmpdir } from "node:os";
import { join } from "node:path";

import { help, optionsOf } from "./options.ts";
import type { Options } from "./options.ts";
import { pageOf } from "./page.ts";
import { Report } from "./report.ts";
import { Suite } from "./suite.ts";

function optionsOrExit(): Options {
  try {
    const options = optionsOf(process.argv.slice(2));
    if (options === "help") {
      process.stdout.write(`${help}\n`);
      process.exit(0);
    }
    if (options.real.length > 0 && process.platform !== "linux") {
      throw new Error("The scenarios on real nodes need Linux. Try --only simulated.");
    }
    return options;
  } catch (error) {
    process.stderr.write(`${(error as Error).message}\nFor help, run: npm run faults -- --help\n`);
    process.exit(2);
  }
}

/** Gives the harness and the simulator a temporary directory that is deleted at the exit. */
function useScratchDirectory(): void {
  const scratch = mkdtempSync(join(tmpdir(), "proglog-faults-"));
  process.env["TMPDIR"] = scratch;
  // Their own listeners come first, and kill their processes. A dying node may still add a file.
  process.once("exit", () => rmSync(scratch, { recursive: true, force: true, maxRetries: 5 }));
}

const options = optionsOrExit();
const report = new Report(options.bug);
const suite = new Suite(options, report, join(tmpdir(), "proglog-failure-"));

/** Writes the page of all that has run so far, prints the last line, and exits. */
function finish(code?: number): never {
  const { html, bug } = options;
  if (html !== undefined && suite.sections.length > 0) {
    const planted = bug === undefined ? "" : `, with the planted bug ${bug.name}`;
    try {
      writeFileSync(html, pageOf(suite.sections, `The whole run: ${report.total}${planted}.`));
      report.heading(`The charts are in ${html}`);
    } catch (error) {
      report.fail(`The charts couldn't be written: ${(error as Error).message}`);
    }
  }
  report.end();
  process.exit(code ?? (report.hasFailed ? 1 : 0));
}

for (const signal of ["SIGINT", "SIGTERM", "SIGHUP"] as const) {
  process.on(signal, () => {
    report.heading("Interrupted.");
    finish(128 + constants.signals[signal]);
  });
}
// The reader has gone, as in `npm run faults | head`.
process.stdout.on("error", () => process.exit(1));
// This also gets a failed build, and an error in a client of the load.
process.on("uncaughtException", (error) => {
  report.fail(`The run couldn't continue: ${error.stack ?? error.message}`);
  finish();
});

useScratchDirectory();
report.begin();
await suite.run();
finish();
