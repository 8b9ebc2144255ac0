/**
 * A cluster of the last release is upgraded one node at a time, after a first try that goes back.
 * That release's clients and gateway keep working throughout, and nothing is lost or doubled.
 */
import { join } from "node:path";

import { expect, onTestFinished, test } from "vitest";

import type * as Http from "../../../src/client/http.ts";
import type * as Library from "../../../src/index.ts";
import { GatewayProcess } from "../../support/cluster/gateway-process.ts";
import { TestCluster } from "../../support/cluster/harness.ts";
import { briefly, until } from "../../support/cluster/poll.ts";
import { showLogsOnFailure } from "../../support/cluster/show-logs.ts";
import { buildLastRelease } from "../../support/last-release.ts";
import { skipWithout } from "../../support/needs.ts";

let cluster: TestCluster;
showLogsOnFailure(() => cluster);

/** A program that appends, runs a transaction with a job, changes a setting, and consumes. */
class Shop {
  readonly sent: string[] = [];
  readonly consumed: string[] = [];
  readonly mailed = new Set<string>();
  readonly #client: Library.Client | Http.HttpClient;
  readonly #name: string;
  readonly #stop = new AbortController();
  #isOver = false;
  #loops: Promise<unknown> = Promise.resolve();

  constructor(name: string, client: Library.Client | Http.HttpClient) {
    this.#name = name;
    this.#client = client;
  }

  get #orders() {
    return (this.#client as Library.Client).log(`${this.#name}-orders`, { create: { keys: true } });
  }

  async start(): Promise<void> {
    const client = this.#client as Library.Client;
    await client.createLog(`${this.#name}-orders`, { keys: true });
    const mails = client.log(`${this.#name}-mails`, { create: true }).queue("senders");
    const worker = mails.work((job) => void this.mailed.add(job.text()));
    const write = async (): Promise<void> => {
      while (!this.#isOver) {
        const value = String(this.sent.length);
        await client.produce(`${this.#name} ${value}`);
        await client.transaction(async (tx) => {
          await tx.last(this.#orders, "ada");
          tx.produce(this.#orders, value, { key: "ada" });
          tx.add(mails, value, { attempts: 9 });
        });
        await client.createLog(`${this.#name}-mails`, { retentionMs: 1e9 + this.sent.length });
        this.sent.push(value);
        await briefly(10);
      }
    };
    const consume = async (): Promise<void> => {
      const options = { cursor: "billing", shared: true, follow: true, signal: this.#stop.signal };
      for await (const record of this.#orders.consume(options)) {
        this.consumed.push(record.text());
        await record.commit();
      }
    };
    const consuming = consume().catch((error: unknown) => {
      if (!this.#stop.signal.aborted) throw error;
    });
    this.#loops = Promise.all([write(), consuming]).finally(async () => worker.close());
  }

  /** Rejects if a call has failed. */
  async untilMore(): Promise<void> {
    const wanted = this.sent.length + 5;
    const more = until("more orders", async () => this.consumed.length >= wanted || undefined);
    await Promise.race([more, this.#loops]);
  }

  async check(): Promise<void> {
    this.#isOver = true;
    await briefly(500);
    const isDone = (): boolean =>
      this.mailed.size === this.sent.length && this.consumed.length >= this.sent.length;
    await until("all orders and mails", async () => isDone() || undefined);
    this.#stop.abort();
    await this.#loops;
    expect(this.consumed).toEqual(this.sent);
    const stored: string[] = [];
    for await (const record of this.#client.consume()) stored.push(record.text());
    const own = stored.filter((text) => text.startsWith(this.#name));
    expect(own).toEqual(this.sent.map((value) => `${this.#name} ${value}`));
  }
}

test("a cluster of the last release is upgraded node by node, and can go back", async (context) => {
  const checkout = await buildLastRelease();
  if (typeof checkout !== "string") {
    skipWithout(context, checkout.lacks, "the last release can't be built");
    return;
  }
  const { Client } = (await import(join(checkout, "dist/index.js"))) as typeof Library;
  const { HttpClient } = (await import(join(checkout, "dist/client/http.js"))) as typeof Http;
  cluster = await TestCluster.start({ checkout });
  onTestFinished(async () => cluster.close());
  const servers = cluster.nodes.map(({ rpcAddr }) => rpcAddr);
  const gateway = await GatewayProcess.start(cluster.directory, servers, [], { checkout });
  onTestFinished(async () => gateway.close());
  await gateway.untilReady();
  const clients = {
    grpc: new Client({ servers }),
    http: new HttpClient({ servers: [gateway.httpUrl] }),
  };
  onTestFinished(async () => {
    await Promise.all([clients.grpc.close(), clients.http.close()]);
  });
  const shops = Object.entries(clients).map(([name, client]) => new Shop(name, client));
  await Promise.all(shops.map(async (shop) => shop.start()));

  const install = async (nodes: typeof cluster.nodes, release?: string): Promise<void> => {
    for (const node of nodes) {
      await Promise.all(shops.map(async (shop) => shop.untilMore()));
      await node.terminate();
      node.install(release);
      node.restart();
      await cluster.untilVoters(3);
    }
  };
  const logs = (): string => cluster.nodes.map((node) => node.log(Infinity)).join("");
  await install(cluster.nodes.slice(1));
  await install(cluster.nodes.slice(1), checkout);
  expect(logs()).not.toContain("format-raised");
  await install(cluster.nodes);
  await until("the new format", async () => logs().includes("format-raised") || undefined);
  await Promise.all(shops.map(async (shop) => shop.untilMore()));
  await Promise.all(shops.map(async (shop) => shop.check()));
  await cluster.untilLevel();
  expect(logs()).not.toMatch(/peer-refused|members-differ|task-bug/);
}, 600_000);
