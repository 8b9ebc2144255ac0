/**
 * Many writers change the same orders through a real cluster, while leaders are killed and paused.
 * Each record says how many records of its order the writer had seen. In the end, none may have
 * missed one.
 *
 * PROGLOG_KEYS_SECONDS sets how long they write (default 8). From 30 seconds on, leaders are also
 * cut off. The nodes then reach each other through proxies in this process, which needs an idle
 * machine.
 */
import { afterEach, expect, test } from "vitest";

import { Client } from "../../../src/client/client.ts";
import { TestCluster } from "../../support/cluster/harness.ts";
import { briefly, report } from "../../support/cluster/poll.ts";
import { showLogsOnFailure } from "../../support/cluster/show-logs.ts";
import { LinkedCluster } from "../core/soak/peer-links.ts";

const seconds = Number(process.env["PROGLOG_KEYS_SECONDS"] ?? 8);
const hasCuts = seconds >= 30;
const writerCount = 200;
const orderCount = 50;

let cluster: TestCluster;
let linked: LinkedCluster | undefined;
afterEach(async () => {
  await (linked ?? cluster)?.close();
});
// Hooks run in reverse order, so the logs are printed before the cluster is removed.
showLogsOnFailure(() => cluster);

test(
  "every accepted change of an order has seen all earlier ones, although leaders fail",
  async () => {
    const flags = ["--voters", "3", "--checkpoint-bytes", "1MiB"];
    linked = hasCuts ? await LinkedCluster.start(3, flags) : undefined;
    cluster = linked?.cluster ?? (await TestCluster.start({ flags }));
    const servers = cluster.nodes.map(({ rpcAddr }) => rpcAddr);
    // Several clients, because the updates of one client take turns.
    const clients = Array.from({ length: 8 }, () => new Client({ servers }));
    const [client] = clients;
    if (client === undefined) throw new Error("there are clients");
    await client.createLog("orders", { keys: true });
    const endMs = Date.now() + seconds * 1000;
    let changes = 0;
    let failures = 0;
    const write = async (writer: number): Promise<void> => {
      const log = clients[writer % clients.length]?.log("orders");
      for (let nth = 0; Date.now() < endMs; nth += 1) {
        const stream = log?.stream(`order-${(writer + nth * 7) % orderCount}`);
        try {
          await stream?.update(({ records }) => String(records.length), { timeoutMs: 20_000 });
          changes += 1;
        } catch {
          failures += 1;
        }
      }
    };
    const writing = Promise.all(Array.from({ length: writerCount }, async (_, at) => write(at)));
    for (let nth = 0; Date.now() < endMs - 2000; nth += 1) {
      await briefly(1500);
      const leader = await cluster.leader();
      if (nth % 3 === 2 && linked !== undefined) {
        for (const other of cluster.nodes) if (other !== leader) linked.cut(leader, other);
        await briefly(2000);
        linked.heal();
      } else if (nth % 3 === 0) {
        await leader.kill9();
        await briefly(500);
        leader.restart();
      } else {
        leader.stop();
        await briefly(1500);
        leader.cont();
      }
    }
    await writing;
    let records = 0;
    for (let order = 0; order < orderCount; order += 1) {
      const found = await client.log("orders").stream(`order-${order}`).read();
      records += found.records.length;
      const seen = found.records.map((record) => Number(record.text()));
      expect(seen, `order-${order}`).toEqual(seen.map((_, at) => at));
    }
    report(`${changes} changes and ${failures} failures left ${records} records`);
    expect(records).toBeGreaterThanOrEqual(changes);
    expect(changes).toBeGreaterThan(orderCount);
    await Promise.all(clients.map(async (each) => each.close()));
  },
  60_000 + 3 * seconds * 1000,
);
