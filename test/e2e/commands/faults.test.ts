/** The long runs of `npm run faults`: all scenarios, every offered bug, and an interruption. */
import { readdirSync, readFileSync } from "node:fs";

import { describe, expect, test } from "vitest";

import { offeredBugs } from "../../faults/planted.ts";
import { realScenarios } from "../../faults/real-scenarios.ts";
import { simulatedScenarios } from "../../faults/simulated-scenarios.ts";
import { read } from "../../repo/tidy/tree.ts";
import { until } from "../../support/cluster/poll.ts";
import { FaultsCommand } from "../faults/faults-command.ts";

/** The command lines of the processes that name this directory. */
function processesIn(directory: string): string[] {
  const commandOf = (pid: string): string => {
    try {
      return readFileSync(`/proc/${pid}/cmdline`, "utf8");
    } catch {
      // The process has just ended.
      return "";
    }
  };
  const pids = readdirSync("/proc").filter((name) => /^\d+$/.test(name));
  return pids.map(commandOf).filter((command) => command.includes(directory));
}

describe("npm run faults", { timeout: 900_000 }, () => {
  test("passes every scenario", async () => {
    const command = new FaultsCommand();
    const { code, lines } = await command.run();
    const names = [...realScenarios, ...simulatedScenarios].map(({ name }) => name);
    expect([code, lines.at(-1)], command.output).toEqual([0, `${names.length} passed, 0 failed`]);
    expect(lines.flatMap((line) => /^ok +([\w-]+):/.exec(line)?.[1] ?? [])).toEqual(names);
    expect(command.output).toMatch(/^ok +isolate-leader: .* Also checked quorum\.$/m);
    expect(command.output).toMatch(/^ok +kill-all: .* plus [\d.]+ s without a majority\.$/m);
    expect(command.files).toEqual([]);
  });

  test.each(offeredBugs)("finds $name, and leaves the checkout unchanged", async (bug) => {
    const before = read(bug.file);
    const command = new FaultsCommand();
    const { code, lines } = await command.run("--plant", bug.name, "--only", "simulated");
    expect(code, command.output).toBe(1);
    expect(lines.at(-1)).toMatch(/^\d+ passed, 1 failed$/);
    expect(command.output).toMatch(/Broken guarantee: \w+\. /);
    expect(command.output).toMatch(new RegExp(`Repeat it: npm run faults .* --plant ${bug.name}`));
    expect([read(bug.file) === before, command.files]).toEqual([true, []]);
  });

  test.each([
    ["pause-leader", "--node-name\0n3"],
    ["simulated-power-cuts", "bundle.mjs"],
  ])("leaves no process or file after Ctrl-C during %s", async (name, program) => {
    const command = new FaultsCommand();
    const running = command.run("--only", name, "--minutes", "10");
    const isBusy = async (): Promise<true | undefined> =>
      processesIn(command.directory).some((line) => line.includes(program)) || undefined;
    await until("the scenario to start", isBusy, { timeoutMs: 300_000 });
    command.pressCtrlC();
    const { code, lines } = await running;
    expect(code).not.toBe(0);
    expect(lines.at(-1), command.output).toMatch(/^\d+ passed, 0 failed$/);
    await until("its processes to end", async () => {
      return processesIn(command.directory).length === 0 || undefined;
    });
    expect(command.files).toEqual([]);
  });
});
