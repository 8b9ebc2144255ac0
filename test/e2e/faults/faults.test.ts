/** A short run of `npm run faults`. The long ones are in test/e2e/commands/faults.test.ts. */
import { readFileSync } from "node:fs";
import { join } from "node:path";

import { expect, test } from "vitest";

import { FaultsCommand } from "./faults-command.ts";

test("kills a real leader, reports it in a line, draws it, and cleans up", async () => {
  const command = new FaultsCommand();
  const html = join(command.directory, "run.html");
  const { code, lines } = await command.run("--only", "kill-leader", "--html", html);
  expect([code, lines.at(-1)], command.output).toEqual([0, "1 passed, 0 failed"]);
  expect(command.output).toMatch(
    /^ok +kill-leader: Killed .* [1-9]\d+ appends acknowledged, longest outage [\d.]+ s\.$/m,
  );
  expect(command.output).toMatch(/^Every scenario checks these guarantees:\n +durability /m);
  const page = readFileSync(html, "utf8");
  expect(page).toMatch(/<path class="acknowledged" d="M\d+ \d+h0/);
  expect(page).toMatch(/>kill n\d<[^]*>restart n\d<[^]*>n\d leads</);
  expect(command.files).toEqual([]);
}, 600_000);
