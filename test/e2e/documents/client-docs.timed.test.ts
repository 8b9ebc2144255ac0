/**
 * Checks the client's pages against the code. The reference must name every option and method. The
 * table of what each call does without a quorum is tried row by row.
 */
import { afterAll, beforeAll, describe, expect, test } from "vitest";

import { ClientLog } from "../../../src/client/grpc/client-log.ts";
import { HttpClient } from "../../../src/client/http.ts";
import * as proglog from "../../../src/index.ts";
import { membersIn } from "../../repo/docs/tables.ts";
import { read } from "../../repo/tidy/tree.ts";
import { TestCluster } from "../../support/cluster/harness.ts";
import { until } from "../../support/cluster/poll.ts";

describe("the sections of the reference", () => {
  /** The options of a client, from the error that lists them. */
  function optionsOf(make: () => unknown): string[] {
    try {
      make();
    } catch (error) {
      const [, names = ""] = /(?:are|:) ((?:\w+, )+(?:and |or )?\w+)\.?$/.exec(String(error)) ?? [];
      return names.split(/\W+/).filter((name) => !["and", "or"].includes(name));
    }
    return [];
  }

  test("name every option of both clients", () => {
    const servers = ["http://127.0.0.1:1"];
    const unknown = { servers, unknown: true };
    const both = [
      { type: "ClientOptions", options: optionsOf(() => new proglog.Client(unknown)) },
      { type: "HttpClientOptions", options: optionsOf(() => new HttpClient(unknown)) },
    ];
    for (const { type, options } of both) {
      expect(options.length).toBeGreaterThanOrEqual(5);
      expect(options.filter((name) => !membersIn(type).includes(name))).toEqual([]);
    }
  });

  test("name every method", async () => {
    await using client = new proglog.Client({ servers: ["127.0.0.1:1"] });
    const methodsOf = (prototype: object): string[] =>
      Object.getOwnPropertyNames(prototype).filter((name) => name !== "constructor");
    const named = [...membersIn("Client"), ...membersIn("ClientLog")];
    const admin = methodsOf(Object.getPrototypeOf(client.cluster) as object);
    const own = methodsOf(proglog.Client.prototype);
    const methods = [...own, ...methodsOf(ClientLog.prototype)];
    expect(methods.filter((name) => !named.includes(name))).toEqual([]);
    expect(admin.filter((name) => !membersIn("ClusterAdmin").includes(name))).toEqual([]);
    const http = methodsOf(HttpClient.prototype);
    expect(http.filter((name) => !membersIn("HttpClient").includes(name))).toEqual([]);
  });
});

describe("what each call does without a quorum", () => {
  const timeoutMs = 2_000;
  const patienceMs = 8_000;
  const recordCount = 20;
  let few: TestCluster;
  let client: proglog.Client;
  let http: HttpClient;
  /** A record of a cursor from each client, taken while there was a quorum. */
  let taken: Readonly<Record<"client" | "http", { commit(): Promise<unknown> }>>;

  beforeAll(async () => {
    few = await TestCluster.start({ nodeCount: 3 });
    const limits = { deliveryTimeoutMs: timeoutMs, readTimeoutMs: timeoutMs };
    client = new proglog.Client({ servers: few.nodes.map(({ rpcAddr }) => rpcAddr), ...limits });
    http = new HttpClient({ servers: few.nodes.map(({ httpUrl }) => httpUrl), ...limits });
    await client.produceBatch(Array.from({ length: recordCount }, (_, nth) => `record ${nth}`));
    await client.log("named", { create: true }).produce("kept");
    taken = {
      client: await firstOf(client.consume({ cursor: "client", exclusive: false })),
      http: await firstOf(http.consume({ cursor: "http", exclusive: false })),
    };
    await few.untilLevel();
    const [survivor, ...others] = few.nodes;
    await Promise.all(others.map(async (node) => node.kill9()));
    await until("the survivor to notice", async () => {
      const { quorum } = (await survivor?.status()) ?? {};
      return quorum === false ? true : undefined;
    });
  });

  afterAll(async () => {
    await client.close();
    void http.close();
    await few.close();
  });

  async function firstOf<Item>(records: AsyncIterable<Item>): Promise<Item> {
    for await (const record of records) return record;
    return expect.unreachable("the log has records");
  }

  async function countOf(records: AsyncIterable<unknown>): Promise<number> {
    let count = 0;
    for await (const _record of records) count += 1;
    return count;
  }

  type Calls = Readonly<Record<string, readonly (() => Promise<unknown>)[]>>;

  /** The calls of each row, by its first cell. */
  const ofClient: Calls = {
    "`produce`, `produceBatch`, and those of a `producer`": [
      async () => client.produce("late"),
      async () => client.produceBatch(["late"]),
      async () => client.produce("late", { w: "all" }),
      async () => client.producer().produce("late"),
      async () => client.producer({ id: "late" }).produce("late", { sequence: 1 }),
    ],
    "a record's `commit()`": [async () => taken.client.commit()],
    "`consume({ follow: true })`": [async () => countOf(client.consume({ follow: true }))],
    "`consume()`": [async () => countOf(client.consume())],
    "`consume` from `latest`, `-n` or a time": [
      async () => countOf(client.consume({ from: "latest" })),
      async () => countOf(client.consume({ from: -5 })),
      async () => countOf(client.consume({ from: new Date(0) })),
    ],
    "the same with `follow: true`": [
      async () => countOf(client.consume({ from: "latest", follow: true })),
      async () => countOf(client.consume({ from: new Date(0), follow: true })),
    ],
    "`read` of a record that is there": [async () => client.read(3)],
    "`read` of a record that isn't there": [async () => client.read(1_000)],
    "`endOffset()`": [async () => client.endOffset()],
    "`status()`": [async () => client.status()],
    "`cluster.status()`": [
      async () => {
        expect(await client.cluster.status()).toMatchObject({ leader: null, quorum: false });
      },
    ],
    "`cluster.explain()`": [
      async () => {
        expect(await client.cluster.explain()).toMatchObject({ leader: null, source: "local" });
      },
    ],
    "`logs()`": [
      async () => {
        expect(await client.logs()).toMatchObject([
          { name: "default", endOffset: recordCount },
          { name: "named" },
        ]);
      },
    ],
    "`createLog`, `deleteLog`, other calls of `cluster`": [
      async () => client.createLog("late"),
      async () => client.deleteLog("late"),
      async () => client.cluster.addMember(few.node(0).rpcAddr),
      async () => client.cluster.removeMember("nobody"),
      async () => client.cluster.promoteMember("nobody"),
      async () => client.cluster.demoteMember("nobody"),
      async () => client.cluster.transferLeader(undefined),
    ],
  };
  const ofHttpClient: Calls = {
    "`produce`, `produceBatch`, and those of a `producer`": [
      async () => http.produce("late"),
      async () => {
        const servers = [few.node(0).httpUrl];
        await new HttpClient({ servers, deliveryTimeoutMs: timeoutMs }).produce("late");
      },
    ],
    "a record's `commit()`": [async () => taken.http.commit()],
    "`consume({ follow: true })`": [async () => countOf(http.consume({ follow: true }))],
    "`consume()`": [async () => countOf(http.consume())],
    "`consume` from `latest`, `-n` or a time": [
      async () => countOf(http.consume({ from: "latest" })),
      async () => countOf(http.consume({ from: -5 })),
    ],
    "the same with `follow: true`": [
      async () => countOf(http.consume({ from: "latest", follow: true })),
    ],
    "`read` of a record that is there": [async () => http.read(3)],
    "`read` of a record that isn't there": [async () => http.read(1_000)],
    "`status()`": [async () => http.status()],
  };

  /** The rows of the table: the call, how long it waits, and what happens then. */
  function tableRows(): string[][] {
    const [, table = ""] = read("docs/reference/clients.md").split("| call of `Client` ");
    const lines = (table.split("\n\n")[0] ?? "").split("\n").slice(2);
    return lines.map((line) =>
      line
        .split("|")
        .slice(1, 4)
        .map((cell) => cell.trim()),
    );
  }

  /** Makes a call, and describes what happens in the words of the table. */
  async function resultOf(
    call: () => Promise<unknown>,
  ): Promise<{ waits: string; says: string[] }> {
    const start = performance.now();
    const waiting = new Promise<"waiting">((resolve) => {
      setTimeout(resolve, patienceMs, "waiting").unref();
    });
    try {
      const result = await Promise.race([call(), waiting]);
      return { waits: result === "waiting" ? "until there is a quorum" : "no", says: [] };
    } catch (error) {
      if (!(error instanceof proglog.ProglogError)) throw error;
      expect(performance.now() - start).toBeGreaterThan(timeoutMs - 100);
      const outcome = error.outcome === "not_applied" ? ["`not_applied`"] : [];
      return { waits: "TimeoutMs", says: [`\`${error.code}\``, ...outcome] };
    }
  }

  test.concurrent.each([
    { head: "`Client`", calls: ofClient },
    { head: "`HttpClient`", calls: ofHttpClient },
  ])("matches the table with $head", async ({ calls }) => {
    expect(tableRows().map(([name]) => name)).toEqual(Object.keys(ofClient));
    const rows = tableRows().filter(([name = ""]) => name in calls);
    expect(rows.map(([name]) => name)).toEqual(Object.keys(calls));
    const wrong = rows.flatMap(([name = "", waits = "", then = ""]) =>
      (calls[name] ?? []).map(async (call, nth) => {
        const result = await resultOf(call);
        const isRight =
          waits.includes(result.waits) && result.says.every((word) => then.includes(word));
        return isRight ? [] : [{ name, nth, ...result }];
      }),
    );
    expect((await Promise.all(wrong)).flat()).toEqual([]);
  });

  test.concurrent("a new client reads a named log only with local consistency", async () => {
    const servers = [few.node(0).rpcAddr];
    await using late = new proglog.Client({ servers, readTimeoutMs: timeoutMs });
    await expect(late.log("named").read(0)).rejects.toThrow(proglog.ProglogError);
    await until("a local read", async () => late.log("named").read(0, { consistency: "local" }));
    expect((await client.log("named").read(0)).text()).toBe("kept");
  });

  test("local reads don't wait", async () => {
    const consistency = "local";
    expect(await client.endOffset({ consistency })).toBe(recordCount);
    expect(await countOf(client.consume({ consistency }))).toBe(recordCount);
    expect(await countOf(client.consume({ consistency, from: -5 }))).toBe(5);
    expect(await countOf(http.consume({ consistency }))).toBe(recordCount);
    expect(await countOf(http.consume({ consistency, from: -5 }))).toBe(5);
    await expect(client.read(1_000, { consistency })).rejects.toThrow("1000");
  });

  test("both clients still read the records that are there", async () => {
    for (const follow of [false, true]) {
      for (const records of [client.consume({ follow }), http.consume({ follow })]) {
        const offsets: number[] = [];
        for await (const { offset } of records) {
          offsets.push(offset);
          if (offset === recordCount - 1) break;
        }
        expect(offsets).toHaveLength(recordCount);
      }
    }
  });
});
