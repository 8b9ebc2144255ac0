/** `--set exports`: what reading many records as JSON costs a node, beside a bare server. */
import { fork } from "node:child_process";
import { randomUUID } from "node:crypto";
import { once } from "node:events";
import { join } from "node:path";

import { present } from "../../../src/common/assert.ts";
import { median } from "../../../test/support/cluster/poll.ts";
import { times } from "../loads/bulk.ts";
import { markdownTable } from "../markdown-table.ts";
import type { BenchOptions } from "../options.ts";
import { processorClock } from "../paired/processor-clock.ts";
import { startNodes, untilIdle } from "../sizes/growth/nodes.ts";

interface Server {
  readonly url: string;
  readonly pid: number | undefined;
}

/** Reads all records. @returns Their number. */
type Read = (url: string) => Promise<number>;

const total = 200_000;
const pageRecords = 1000;

const reads: Readonly<Record<string, Read>> = {
  "an NDJSON export": async (url) => {
    const headers = { accept: "application/x-ndjson" };
    return (await fetchText(`${url}/Data`, { headers })).trimEnd().split("\n").length;
  },
  "pages of 1000": async (url) => {
    let count = 0;
    for (let from = 0; from < total; from += pageRecords) {
      const page = JSON.parse(await fetchText(`${url}/Data?from=${from}`)) as { messages: [] };
      count += page.messages.length;
    }
    return count;
  },
};

async function fetchText(url: string, init?: RequestInit): Promise<string> {
  const answer = await fetch(url, init);
  if (!answer.ok) throw new Error(await answer.text());
  return answer.text();
}

/** About 190 bytes. */
function order(at: number): string {
  const items = [{ sku: `sku-${at % 500}`, count: 1 }];
  const origin = { customer: `customer-${at}`, source: "web-shop", country: "DE" };
  return JSON.stringify({ id: randomUUID(), type: "order-placed", cents: at, items, ...origin });
}

async function fill({ url }: Server): Promise<void> {
  for (let count = 0; count < total; count += pageRecords) {
    const body = times(pageRecords, (at) => order(count + at)).join("\n");
    await fetchText(`${url}/Data?body=lines`, { method: "POST", body });
  }
}

/** The server's processor time for each record, in microseconds. */
async function costOf(read: Read, { url, pid }: Server): Promise<number> {
  const lap = processorClock([present(pid, "the server runs")]);
  const count = await read(url);
  if (count !== total) throw new Error(`${url} returned ${count} of ${total} records.`);
  return lap() / total;
}

export async function measureExports(
  { within, rounds }: BenchOptions,
  say: (line: string) => void,
): Promise<object> {
  await using nodes = await startNodes({ within });
  using child = fork(join(import.meta.dirname, "bare-server.mjs"), { execArgv: [] });
  const [port] = (await once(child, "message")) as [number];
  const node = { url: nodes.node.httpUrl, pid: nodes.node.pid };
  const bare = { url: `http://127.0.0.1:${port}`, pid: child.pid };
  for (const server of [node, bare]) await fill(server);
  await untilIdle(nodes.node);
  const rows = [];
  for (const [name, read] of Object.entries(reads)) {
    const nodeUs = [];
    const bareUs = [];
    for (let round = 0; round <= rounds; round += 1) {
      nodeUs.push(await costOf(read, node));
      bareUs.push(await costOf(read, bare));
    }
    // The first round warms the servers up.
    rows.push({ name, nodeUs: median(nodeUs.slice(1)), bareUs: median(bareUs.slice(1)) });
  }
  const table = markdownTable(
    [
      { title: "µs per record", of: ({ name }) => name, isText: true },
      { title: "a node", of: ({ nodeUs }) => nodeUs.toFixed(2) },
      { title: "a bare server", of: ({ bareUs }) => bareUs.toFixed(2) },
      { title: "ratio", of: ({ nodeUs, bareUs }) => (nodeUs / bareUs).toFixed(1) },
    ],
    rows,
  );
  say(table.join("\n"));
  return { exports: rows };
}
