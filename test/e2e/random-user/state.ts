/** Makes a cluster idle, and reads what it holds over REST, so that states can be compared. */
import { createHash } from "node:crypto";
import { setTimeout } from "node:timers/promises";

import { expect } from "vitest";

import { openingName } from "../../../src/common/api/log-description.ts";
import type { NodeProcess } from "../../support/cluster/harness.ts";
import { ask } from "../../support/cluster/http-client.ts";
import { until } from "../../support/cluster/poll.ts";
import { hangMs } from "./tally.ts";

/** By the kind and the name of each thing. */
export type State = Record<string, unknown>;

interface Row extends Record<string, unknown> {
  readonly name: string;
  readonly log: string;
}

interface Page {
  readonly messages: readonly { readonly offset: number; readonly key?: string }[];
  readonly next: number;
}

const neverMs = 10 ** 10;
/** For each table of a log: a row that doesn't change by itself. */
const quietRows = {
  cursors: { offset: 0 },
  queues: {},
  schedules: { everyMs: neverMs, message: "" },
};
/** Fields that depend on the moment, on a node's files, or on a leader's memory. */
const passingFields = {
  logs: ["bytes", "indexedOffset", "indexBytes", "compactedOffset", "erasing", "localBytesUsed"],
  cursors: ["holder", "epoch", "consumers"],
  queues: ["waiting", "active", "delayed", "dead", "oldestMs", "workers", "counting"],
};

/** Sends a request such as `PUT /logs/work`, and repeats it while the cluster is unavailable. */
export async function must<Body>(node: NodeProcess, request: string, body?: object): Promise<Body> {
  const [method = "", path = ""] = request.split(" ");
  const sent = body && {
    headers: { "content-type": "application/json" },
    body: JSON.stringify(body),
  };
  const what = `${request} on ${node.name}`;
  const tryOnce = async () => {
    const answer = await ask(`${node.httpUrl}${path}`, { method, ...sent });
    const { retryable } = (answer.body ?? {}) as { retryable?: boolean };
    if (answer.status > 500 || retryable === true) throw new Error(answer.text);
    return answer;
  };
  const answer = await until(what, tryOnce, { timeoutMs: hangMs });
  if (answer.status >= 300) throw new Error(`${what}: ${answer.text}`);
  return answer.body as Body;
}

function pathOf(...parts: string[]): string {
  return `/logs/${parts.map(encodeURIComponent).join("/")}`;
}

/** All pages of a list. */
async function rowsAt(node: NodeProcess, path: string): Promise<Row[]> {
  const rows: Row[] = [];
  for (let query = ""; ;) {
    const { next, ...page } = await must<Record<string, unknown>>(node, `GET ${path}${query}`);
    rows.push(...(page[path.slice(path.lastIndexOf("/") + 1)] as Row[]));
    if (typeof next === "string") query = `?after=${encodeURIComponent(next)}`;
    else if (typeof next === "number") query = `?from=${next}`;
    else return rows;
  }
}

/** Creates a log that no user knows, with this many rows in each table. */
export async function addQuietLog(node: NodeProcess, log: string, count: number): Promise<void> {
  await must(node, `PUT ${pathOf(log)}`, {});
  for (const [table, row] of Object.entries(quietRows)) {
    const paths = Array.from({ length: count }, (_, at) => pathOf(log, table, `row${at}`));
    await Promise.all(paths.map(async (path) => must(node, `PUT ${path}`, row)));
  }
}

/** Turns off whatever changes the state by itself. @returns The state, once it stays the same. */
export async function stateAtRest(node: NodeProcess): Promise<State> {
  const logs = await rowsAt(node, "/logs");
  const keepAll = { retentionMs: 0, retentionBytes: 0, compact: false, tombstoneMs: neverMs };
  for (const row of logs) {
    // A topic's further partitions have the settings of its first one.
    if (!row.name.includes("~")) await must(node, `PUT ${pathOf(row.name)}`, keepAll);
    const log = openingName(row);
    for (const { name } of await rowsAt(node, pathOf(log, "schedules"))) {
      await must(node, `PUT ${pathOf(log, "schedules", name)}`, quietRows.schedules);
    }
  }
  for (const { log, name } of await rowsAt(node, "/queues")) {
    const listed = logs.find((row) => row.name === log) ?? { name: log };
    await must(node, `PUT ${pathOf(openingName(listed), "queues", name)}`, {
      paused: true,
      deadMs: neverMs,
      only: "all",
    });
  }
  const ifAtRest = async (): Promise<State> => {
    for (const { name } of logs) {
      const erasures = await rowsAt(node, pathOf(name, "erasures"));
      expect(erasures.map(({ state }) => state)).not.toContain("pending");
    }
    const state = await stateOf(node);
    await setTimeout(1000);
    expect(await stateOf(node)).toEqual(state);
    return state;
  };
  return until("the cluster to rest", ifAtRest, { timeoutMs: hangMs });
}

/** Also checks the log's index by key against its records. */
async function digestOf(node: NodeProcess, log: Row): Promise<string> {
  const request = `GET ${pathOf(openingName(log), "data")}`;
  const hash = createHash("sha256");
  let last: number | undefined;
  for (let from = Number(log["startOffset"]); from < Number(log["endOffset"]);) {
    const { messages, next } = await must<Page>(node, `${request}?from=${from}&limit=1000`);
    for (const message of messages) hash.update(JSON.stringify(message));
    last = messages.findLast(({ key }) => key === "k1")?.offset ?? last;
    expect(next, `the next page of ${log.name}`).toBeGreaterThan(from);
    from = next;
  }
  if (log["keys"] === true) {
    const { messages } = await must<Page>(node, `${request}?key=k1&last=1`);
    expect(messages[0]?.offset, `the index of ${log.name} on ${node.name}`).toBe(last);
  }
  return hash.digest("hex");
}

/** A node answers with its own records, but with its own tables only while it leads. */
export async function stateOf(node: NodeProcess): Promise<State> {
  const state: State = {};
  for (const [table, passing] of Object.entries(passingFields)) {
    for (const row of await rowsAt(node, `/${table}`)) {
      const name = table === "logs" ? row.name : `${row.log}/${row.name}`;
      const fields = Object.entries(row);
      expect(
        fields.filter(([, one]) => typeof one === "number" && one < 0),
        name,
      ).toEqual([]);
      state[`${table} ${name}`] = Object.fromEntries(
        fields.filter(([field]) => !passing.includes(field)),
      );
      if (table !== "logs") continue;
      state[`records ${name}`] = await digestOf(node, row);
      state[`schedules ${name}`] = await rowsAt(node, pathOf(openingName(row), "schedules"));
    }
  }
  return state;
}
