/** What a run with faults leaves to examine: the nodes' records, and files that explain a failure. */
import { mkdtempSync, writeFileSync } from "node:fs";
import { join } from "node:path";

import { textOf } from "../../../simulation/history/history.ts";
import type { FinalLog, History } from "../../../simulation/history/history.ts";
import type { DiaryLine } from "../../../support/cluster/faults.ts";
import type { NodeProcess, TestCluster } from "../../../support/cluster/harness.ts";
import { readAll } from "../../../support/cluster/http-client.ts";
import { nameOfMessage } from "./messages.ts";

/**
 * Reads the records of these nodes, after the clients have ended. An append that has timed out may
 * still be committed meanwhile. Then the records are read again.
 */
export async function finalLogs(
  cluster: TestCluster,
  nodes: readonly NodeProcess[],
): Promise<FinalLog[]> {
  for (;;) {
    const endOffset = await cluster.untilLevel();
    const logs: FinalLog[] = [];
    for (const node of nodes) {
      const held = await readAll(node.httpUrl);
      const records = held.map(({ offset, message }) => ({
        offset,
        value: nameOfMessage(message),
      }));
      logs.push({ node: node.name, records });
    }
    if ((await cluster.untilLevel()) === endOffset) return logs;
  }
}

export interface Evidence {
  readonly history: History;
  readonly diary: readonly DiaryLine[];
  readonly nodes: readonly NodeProcess[];
}

/** Saves it in a new directory whose path starts with the prefix, and returns that path. */
export function saveEvidence(prefix: string, { history, diary, nodes }: Evidence): string {
  const directory = mkdtempSync(prefix);
  writeFileSync(join(directory, "history.json"), textOf(history));
  const lines = diary.map((line) => `${textOfLine(line, diary[0]?.atMs ?? 0)}\n`);
  writeFileSync(join(directory, "faults.txt"), lines.join(""));
  for (const node of nodes) {
    writeFileSync(join(directory, `${node.name}.log`), node.log(64 * 1024 * 1024));
  }
  return directory;
}

export function textOfLine({ atMs, what }: DiaryLine, startMs: number): string {
  return `${((atMs - startMs) / 1000).toFixed(2)} s: ${what}`;
}
