/**
 * Runs the programs in docs/examples against real nodes. Those of the recipes are started with the
 * commands that the recipes print; only addresses and directories are replaced.
 */
import { execFile, spawn } from "node:child_process";
import type { ChildProcess } from "node:child_process";
import {
  appendFileSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";

import { afterAll, afterEach, beforeAll, describe, expect, test } from "vitest";

import { Client, json } from "../../../src/index.ts";
import type { ClientLog, ConsumedRecord, ConsumeOptions } from "../../../src/index.ts";
import { sectionsOf } from "../../repo/docs/sections.ts";
import { filesUnder, read, root } from "../../repo/tidy/tree.ts";
import { TestCluster } from "../../support/cluster/harness.ts";
import { until } from "../../support/cluster/poll.ts";
import { showLogsOnFailure } from "../../support/cluster/show-logs.ts";
import { skipWithout } from "../../support/needs.ts";
import { openBrowser, whyNoBrowser } from "../../support/browser.ts";

let cluster: TestCluster;
let other: TestCluster;
let client: Client;
let directory: string;

beforeAll(async () => {
  cluster = await TestCluster.start({ nodeCount: 3 });
  other = await TestCluster.start({ nodeCount: 1 });
  client = new Client({ servers: addresses(cluster) });
  directory = mkdtempSync(join(tmpdir(), "proglog-examples-"));
});

afterAll(async () => {
  await client.close();
  await cluster.close();
  await other.close();
  rmSync(directory, { recursive: true, force: true });
});

showLogsOnFailure(() => cluster);

function addresses(of: TestCluster): string[] {
  return of.nodes.map((node) => node.rpcAddr);
}

async function recordsOf(from: ClientLog, options: ConsumeOptions = {}): Promise<ConsumedRecord[]> {
  const records: ConsumedRecord[] = [];
  for await (const record of from.consume(options)) records.push(record);
  return records;
}

const ran = new Set<string>();

/** Runs a program to its end and returns the lines that it printed. */
async function run(name: string, args: readonly string[]): Promise<string[]> {
  ran.add(name);
  const path = join(root, "docs", "examples", name);
  return new Promise((resolve, reject) => {
    execFile(process.execPath, [path, ...args], { timeout: 60_000 }, (error, output, errors) => {
      if (error === null && errors === "") resolve(output.trim().split("\n"));
      else reject(new Error(`${name}: ${error?.message ?? ""}\n${output}\n${errors}`));
    });
  });
}

const recipePages = ["docs/recipes.md", "docs/guide/compaction.md"];
/** A recipe is a section with a `##` heading. */
const recipes = recipePages.flatMap((page) =>
  sectionsOf(page).filter(
    ({ level, anchor, text }) =>
      level === 2 &&
      // The recipes for queues are snippets, and nest-module.test.ts runs the one that is code.
      (page === "docs/recipes.md"
        ? !/^(recipes-for-queues|more-examples)$/.test(anchor)
        : text.includes("node docs/examples/")),
  ),
);

/** The recipe that starts a program. */
function recipeOf(program: string): string {
  const recipe = recipes.find(({ text }) => text.includes(`node docs/examples/${program}`));
  return recipe?.text ?? expect.unreachable(`no recipe starts ${program}`);
}

/** The commands with which a recipe starts its program, with the addresses of this cluster. */
function commandsOf(program: string): string[] {
  const commands = recipeOf(program).match(/^(PORT=\d+ )?node docs\/examples\/.*$/gm) ?? [];
  return commands.map((command) =>
    command
      .replace(/PORT=\d+/, "PORT=0")
      .replace(/\.\/(keys|outbox|customers\.json)/, join(directory, "$1"))
      .replace("127.0.0.1:8400", addresses(cluster).join(" ")),
  );
}

/** A program that runs until it is killed. */
class Program {
  readonly #child: ChildProcess;
  readonly #exit: Promise<number | null>;
  #output = "";
  #errors = "";

  constructor(command: string) {
    ran.add(/docs\/examples\/(\S+)/.exec(command)?.[1] ?? "");
    this.#child = spawn("sh", ["-c", `exec env ${command}`], {
      cwd: root,
      stdio: ["ignore", "pipe", "pipe"],
    });
    this.#child.stdout?.on("data", (text: Buffer) => (this.#output += text.toString()));
    this.#child.stderr?.on("data", (text: Buffer) => (this.#errors += text.toString()));
    this.#exit = new Promise((resolve) => this.#child.once("exit", resolve));
    programs.push(this);
  }

  /** The lines that it has printed so far. */
  get lines(): string[] {
    return this.#output.split("\n").slice(0, -1);
  }

  /** Waits until it prints its URL. */
  async url(): Promise<string> {
    return until("the program to listen", async () => {
      if (this.#child.exitCode !== null) throw new Error(this.#errors);
      return /http:\/\/\S+/.exec(this.#output)?.[0];
    });
  }

  signal(name: NodeJS.Signals): void {
    this.#child.kill(name);
  }

  /** Waits until it ends. Returns its exit code, or null if a signal has ended it. */
  async exit(): Promise<number | null> {
    return this.#exit;
  }

  async kill(): Promise<void> {
    this.signal("SIGKILL");
    await this.exit();
  }
}

const programs: Program[] = [];

afterEach(async () => {
  await Promise.all(programs.splice(0).map(async (program) => program.kill()));
});

test("produce-and-consume.mjs reads what it appended", async () => {
  const lines = await run("produce-and-consume.mjs", addresses(cluster));
  expect(lines[0]).toMatch(/^"hello" is at offset \d+$/);
  expect(lines.slice(2, 5).map((line) => line.split(" ").slice(1).join(" "))).toEqual([
    'order-1 {"order":1}',
    'order-2 {"order":2}',
    'order-3 {"order":3}',
  ]);
  expect(lines.at(-1)).toBe("followed: one more");
});

test("event-sourcing.mjs never overdraws the account, even if it runs twice at once", async () => {
  const servers = addresses(cluster);
  const alone = await run("event-sourcing.mjs", servers);
  expect(alone).toEqual(["3 withdrawals of 30 were paid; 10 is left"]);
  const printed = await Promise.all([1, 2].map(async () => run("event-sourcing.mjs", servers)));
  const paid = printed.map(([line]) => Number.parseInt(line ?? "", 10));
  // Both runs share a balance of 210, which is enough for seven withdrawals of 30.
  expect(paid.reduce((sum, count) => sum + count, 0)).toBe(7);

  const events = await recordsOf(client.log("accounts"), { key: "account-7" });
  let balance = 0;
  for (const event of events) {
    balance += (event.json() as { readonly amount: number }).amount;
    expect(balance).toBeGreaterThanOrEqual(0);
  }
  expect([events.length, balance]).toEqual([3 + 3 + 7, 0]);
});

test("transfer.mjs pays each transfer once, and never more than there is", async () => {
  const pay = async (id: string) => run("transfer.mjs", [cluster.node(0).rpcAddr, "ada", "40", id]);
  expect(await pay("t1")).toEqual(["done"]);
  const printed = await Promise.all(["t1", "t2", "t3"].map(pay));
  expect(printed.flat().sort()).toEqual(["already done", "done", "not enough money"]);
  const balances = async (log: string) =>
    (await recordsOf(client.log(log))).map((record) => record.json());
  expect(await balances("checking")).toEqual([60, 20]);
  expect(await balances("savings")).toEqual([140, 180]);
});

test("projection.mjs and fill-database.mjs take each sale once", async () => {
  const sales = client.log("sales", { create: true });
  const table = join(directory, "sales.json");
  for (const cents of [1, 2]) {
    await sales.produceBatch(
      Array.from({ length: 600 }, (_, nth) => json({ customer: `c${nth % 3}`, cents })),
    );
    await run("projection.mjs", addresses(cluster));
    await run("fill-database.mjs", [table, ...addresses(cluster)]);
    await sales.setCursor("database", 550, { reset: true });
  }
  expect((await client.log("totals").stream("c0").last())?.json()).toBe(600);
  expect(Object.keys(JSON.parse(readFileSync(table, "utf8")))).toHaveLength(1200);
});

test("emmett-event-store.mjs refuses an append to another version of the stream", async () => {
  expect(await run("emmett-event-store.mjs", addresses(cluster))).toEqual([
    "the stream has version 2, not 1",
    "version 2 has apple and pear",
  ]);
});

test("exactly-once-pipe.mjs copies each record once, even if it runs twice at once", async () => {
  const pipe = [addresses(cluster).join(","), addresses(other).join(",")];
  await using target = new Client({ servers: addresses(other) });
  await run("exactly-once-pipe.mjs", pipe);
  expect(await target.endOffset()).toBe(await client.endOffset());
  expect(await run("exactly-once-pipe.mjs", pipe)).toEqual(["copied 0 records"]);
  await Promise.all(Array.from({ length: 50 }, async (_, nth) => client.produce(`more ${nth}`)));
  await Promise.all([1, 2].map(async () => run("exactly-once-pipe.mjs", pipe)));
  const texts = async (of: Client): Promise<string[]> =>
    (await recordsOf(of)).map((record) => `${record.isJson} ${record.text()}`);
  expect(await texts(target)).toEqual(await texts(client));
});

test("embedding.mjs keeps its log from run to run", async () => {
  const dataDir = join(directory, "embedded");
  const [first] = await run("embedding.mjs", [dataDir]);
  expect(first).toBe("this is run 1; the earlier ones:");
  const again = await run("embedding.mjs", [dataDir]);
  expect(again).toHaveLength(2);
  expect(again[0]).toBe("this is run 2; the earlier ones:");
});

test("testing-with-faults.mjs passes its own tests", async () => {
  const lines = await run("testing-with-faults.mjs", []);
  expect(lines.filter((line) => /^(# |ℹ )(pass|fail) /.test(line)).map((line) => line.slice(2)))
    // Node's own runner counts them.
    .toEqual(["pass 4", "fail 0"]);
});

describe("order-service.mjs", () => {
  const program = "order-service.mjs";

  /** Starts two copies, as the recipe does, and returns their URLs. */
  async function startCopies(): Promise<string[]> {
    const copies = commandsOf(program).map((command) => new Program(command));
    expect(copies).toHaveLength(2);
    return Promise.all(copies.map(async (copy) => copy.url()));
  }

  /** Sends a request, and sends it again if the service asks for that. */
  async function send(url: string, method = "GET"): Promise<Response> {
    return until(`an answer to ${method} ${url}`, async () => {
      const response = await fetch(url, { method });
      return response.status === 503 ? undefined : response;
    });
  }

  test("answers the requests of its recipe as printed", async () => {
    const urls = await startCopies();
    const text = recipeOf(program);
    const printed: unknown = JSON.parse(/```json\n([\s\S]*?)```/.exec(text)?.[1] ?? "");
    const requests = [...text.matchAll(/^curl -s (?:-X (\w+) )?'?http:.*?:300(\d)([^'\s]+)/gm)];
    expect(requests).toHaveLength(2);
    for (const [, method, copy, path] of requests) {
      const response = await send(`${urls[Number(copy)]}${path}`, method);
      expect(await response.json()).toEqual(printed);
    }
  });

  test("two copies never sell more than there is", async () => {
    const urls = await startCopies();
    const ids = Array.from({ length: 12 }, (_, nth) => `order-at-once-${nth}`);
    // Each order reaches both copies, and one of them twice, as if its sender had tried again.
    const sent = ids.flatMap((id, nth) =>
      [...urls, urls[nth % 2]].map(async (url) => {
        const { status } = await send(`${url}/orders/${id}?tickets=2`, "PUT");
        return `${id} ${status}`;
      }),
    );
    // All three answers to an order are the same.
    const answers = [...new Set(await Promise.all(sent))];
    expect(answers).toHaveLength(ids.length);
    // The recipe sells ten tickets, and two of them are gone.
    const sold = answers.filter((answer) => answer.endsWith(" 200"));
    expect(sold).toHaveLength(4);

    const orders = await recordsOf(client.log("tickets"), { key: "concert-7" });
    const placed = orders.map((order) => (order.json() as { readonly id: string }).id);
    expect(
      placed
        .slice(1)
        .map((id) => `${id} 200`)
        .sort(),
    ).toEqual(sold.sort());
  });
});

test("feature-flags.mjs serves the newest value of a flag, in at most 15 lines", async () => {
  expect(read("docs/examples/feature-flags.mjs").trim().split("\n").length).toBeLessThan(16);
  const [command = ""] = commandsOf("feature-flags.mjs");
  const url = `${await new Program(command).url()}/dark-mode`;
  const served = async (): Promise<unknown> => (await fetch(url)).json();
  for (const value of [true, null]) {
    await client.log("flags").produce(json(value), { key: "dark-mode" });
    await expect.poll(served, { timeout: 20_000 }).toBe(value ?? false);
  }
});

test("nightly-calls.mjs has a schedule, a limit for all copies and a job's state in 30 lines", async () => {
  expect(read("docs/examples/nightly-calls.mjs").trim().split("\n").length).toBeLessThan(31);
  const [command = ""] = commandsOf("nightly-calls.mjs");
  const copies = [new Program(command), new Program(command)];
  const [url = ""] = await Promise.all(copies.map(async (copy) => copy.url()));
  const nights = client.log("nights");
  const inBerlin = (await nights.schedules()).map(({ nextMs }) =>
    new Date(nextMs).toLocaleTimeString("de", { timeZone: "Europe/Berlin" }),
  );
  expect(inBerlin).toEqual(["03:00:00"]);
  await nights.unschedule("sync");
  expect((await fetch(`${url}/jobs/1000`)).status).toBe(404);

  const callers = client.log("partner-calls").queue("callers");
  const lastJob = async (): Promise<unknown> => {
    const response = await fetch(`${url}/jobs/29`);
    return response.ok ? response.json() : undefined;
  };
  await callers.pause();
  await nights.produce("sync");
  expect(await until("the night's jobs", lastJob)).toMatchObject({ offset: 29, state: "waiting" });
  const startMs = performance.now();
  await callers.resume();
  const called = await until("30 calls", async () => {
    const lines = copies.flatMap((copy) => copy.lines.slice(1));
    return lines.length >= 30 ? lines : undefined;
  });
  // The third ten can't start before two seconds have passed.
  expect(performance.now() - startMs).toBeGreaterThan(2000);
  expect(new Set(called).size).toBe(30);
  await expect.poll(lastJob, { timeout: 20_000 }).toMatchObject({ state: "finished" });
});

test("standby-worker.mjs takes over from a worker that is stopped, killed or paused", async () => {
  const [command = ""] = commandsOf("standby-worker.mjs");
  const from = await client.endOffset();
  await client.setCursor("worker", from);
  const workers = [1, 2, 3, 4].map(() => new Program(command));
  const offsetsOf = (worker: Program): number[] =>
    worker.lines.map((line) => Number.parseInt(line, 10));

  /** Appends records, and returns the worker that handles them as soon as it has begun. */
  const busyWorker = async (): Promise<Program> => {
    const { offset } = await client.produceBatch(Array.from({ length: 20 }, () => "work"));
    return until("a worker to take over", async () =>
      workers.find((worker) => offsetsOf(worker).some((handled) => handled >= offset)),
    );
  };
  /** Does what the cluster does after 30 seconds without a sign of life. */
  const endClaim = async (): Promise<void> => {
    const { epoch } = await client.cursor("worker");
    const url = `${cluster.node(0).httpUrl}/logs/default/cursors/worker/claim?epoch=${epoch}`;
    expect((await fetch(url, { method: "DELETE" })).ok).toBe(true);
  };

  const stopped = await busyWorker();
  stopped.signal("SIGTERM");
  expect(await stopped.exit()).toBe(0);
  const killed = await busyWorker();
  await killed.kill();
  await endClaim();
  const paused = await busyWorker();
  paused.signal("SIGSTOP");
  await endClaim();
  const last = await busyWorker();
  paused.signal("SIGCONT");
  expect(await paused.exit()).toBe(1);
  const end = await client.endOffset();
  await until("all records", async () => offsetsOf(last).includes(end - 1) || undefined);

  const inTurn = [stopped, killed, paused, last];
  expect(new Set(inTurn).size).toBe(4);
  const handled = inTurn.flatMap(offsetsOf);
  const all = Array.from({ length: end - from }, (_, nth) => from + nth);
  expect([...new Set(handled)].sort((one, next) => one - next)).toEqual(all);
  // The killed worker and the paused one each leave at most one record that is handled again.
  expect(handled.length - all.length).toBeLessThanOrEqual(2);
  const epochs = inTurn.map(({ lines }) => Number(/epoch (\d+)/.exec(lines[0] ?? "")?.[1]));
  expect(epochs).toEqual([...new Set(epochs)].sort((one, next) => one - next));
});

test("invoice-pipeline.mjs writes each invoice once, however often it is killed", async () => {
  const [command = ""] = commandsOf("invoice-pipeline.mjs");
  const orders = client.log("orders", { create: true });
  const invoices = client.log("invoices", { create: true });
  const customers = Array.from({ length: 100 }, (_, nth) => `customer ${nth}`);
  await orders.produceBatch(customers.map((customer) => json({ customer, cents: 100 })));

  for (let kills = 0; kills < 3; kills += 1) {
    const pipeline = new Program(command);
    await until("some invoices", async () => pipeline.lines.length > 10 || undefined);
    await pipeline.kill();
  }
  const copies = [new Program(command), new Program(command)];
  await until("all invoices", async () => (await invoices.endOffset()) >= 100 || undefined);
  // A copy that is behind would write an invoice twice now.
  await orders.produce(json({ customer: "last", cents: 100 }));
  await until("the last one", async () => (await invoices.endOffset()) > 100 || undefined);
  await Promise.all(copies.map(async (copy) => copy.kill()));

  const written = (await recordsOf(invoices)).map((invoice) => invoice.json());
  const expected = [...customers, "last"].map((customer, order) => ({
    order,
    customer,
    cents: 100,
  }));
  expect(written).toEqual(expected);
});

test("publish-changes.mjs and copy-table.mjs lose and repeat nothing when they are killed", async () => {
  const [publish = "", copy = ""] = commandsOf("publish-changes.mjs");
  const changes = Array.from({ length: 120 }, (_, nth) => ({
    key: `${nth % 7}`,
    row: nth % 5 === 4 ? null : { nth },
  }));
  const text = changes.map((change) => `${JSON.stringify(change)}\n`).join("");
  const table = join(directory, "outbox", "customers");
  const saved = join(directory, "customers.json");
  mkdirSync(join(directory, "outbox"));
  let written = 0;
  /** Writes up to this share of all changes. That may be the middle of a line. */
  const write = (share: number): void => {
    const end = Math.floor(text.length * share);
    appendFileSync(table, text.slice(written, end));
    written = end;
  };
  const untilPublished = async (count: number): Promise<void> => {
    await until(`${count} changes in the log`, async () => {
      const end = await client.log("tables.customers").endOffset();
      return end >= count || undefined;
    });
  };

  write(0.3);
  const publishers = [new Program(publish), new Program(publish)];
  await untilPublished(10);
  await publishers[0]?.kill();
  const killed = new Program(copy);
  write(0.7);
  await untilPublished(50);
  await publishers[1]?.kill();
  await until("a first copy", async () => existsSync(saved) || undefined);
  await killed.kill();
  new Program(publish);
  new Program(copy);
  write(1);

  const copied = await until("a complete copy", async () => {
    const { next, rows } = JSON.parse(readFileSync(saved, "utf8")) as {
      readonly next: number;
      readonly rows: [string, unknown][];
    };
    return next >= changes.length ? rows : undefined;
  });
  const published = await recordsOf(client.log("tables.customers"));
  expect(published.map((record) => ({ key: record.key, row: record.json() }))).toEqual(changes);
  const rows = new Map(changes.map(({ key, row }) => [key, row]));
  expect(new Map(copied)).toEqual(new Map([...rows].filter(([, row]) => row !== null)));
});

describe("audit-page.mjs", () => {
  const start = async (): Promise<string> => {
    const [command = ""] = commandsOf("audit-page.mjs");
    return new Program(command).url();
  };

  /** Follows the events until one has this value; returns the offsets of all. */
  async function eventsUntil(url: string, value: string, lastId?: number): Promise<number[]> {
    const headers = lastId === undefined ? undefined : { "last-event-id": String(lastId) };
    const { body } = await fetch(`${url}/events`, {
      ...(headers === undefined ? {} : { headers }),
    });
    let text = "";
    for await (const chunk of body as unknown as AsyncIterable<Uint8Array>) {
      text += Buffer.from(chunk).toString();
      if (text.includes(`"value":${JSON.stringify(value)}}\n\n`)) break;
    }
    return [...text.matchAll(/^id: (\d+)$/gm)].map(([, id]) => Number(id));
  }

  test("sends the newest records and then new ones, and continues where it was after a break", async () => {
    const url = await start();
    const following = eventsUntil(url, "new");
    const { offset } = await client.produce("new");
    const first = await following;
    expect(first.at(-1)).toBe(offset);
    expect(first).toEqual(first.map((_, nth) => (first[0] ?? 0) + nth));
    await client.produceBatch(["one", "two"]);
    expect(await eventsUntil(url, "two", offset)).toEqual([offset + 1, offset + 2]);
  });

  test("shows records in a browser as text", async (context) => {
    skipWithout(context, "browser", whyNoBrowser);
    const { page, close } = await openBrowser();
    try {
      await page.goto(`${await start()}/`);
      await client.produce("<b>bold</b>", { key: "markup" });
      await page.locator("tbody tr:first-child", { hasText: "<b>bold</b>" }).waitFor();
      expect(await page.locator("tbody tr").first().innerText()).toMatch(/\tmarkup\t<b>bold<\/b>$/);
      expect(await page.locator("#state").innerText()).toBe("Live");
    } finally {
      await close();
    }
  });
});

test("erasing-data.mjs erases a person, even if a backup brings the key back", async () => {
  const program = "erasing-data.mjs";
  const [command = ""] = commandsOf(program);
  const [, name = "", ...args] = command.split(" ");
  const [keys = ""] = args;
  const from = await client.endOffset();
  const withoutOffsets = (lines: readonly string[]): string[] =>
    lines.map((line) => line.replace(/^\d+/, ""));
  const printed = /```text\n([\s\S]*?)\n```/.exec(recipeOf(program))?.[1]?.split("\n") ?? [];
  const lines = await run(name.replace("docs/examples/", ""), args);
  expect(withoutOffsets(lines)).toEqual(withoutOffsets(printed));

  const records = await recordsOf(client, { from });
  expect(records.filter((record) => record.text().includes("Street"))).toEqual([]);
  const erased = records.find(({ headers }) => headers["erased"] === "true")?.key ?? "";
  expect(readdirSync(keys)).toHaveLength(1);
  writeFileSync(join(keys, `${erased}.key`), "from a backup");
  await run(name.replace("docs/examples/", ""), args);
  expect(readdirSync(keys)).toHaveLength(2);
  expect(readdirSync(keys)).not.toContain(`${erased}.key`);
});

test("all programs are run, and a page with recipes links to each", () => {
  // test/e2e/package/starter.test.ts runs the starter.
  const programs = filesUnder("docs/examples")
    .filter((path) => !/\/(starter|workflows)\//.test(path))
    .map((path) => path.split("/").at(-1) ?? "");
  expect([...ran].sort()).toEqual(programs.sort());
  const pages = recipePages.map(read).join("\n");
  expect(programs.filter((name) => !pages.includes(`examples/${name})`))).toEqual([]);
});

test.each(recipes)("$anchor shows its program as it is", ({ text }) => {
  const started = [...text.matchAll(/node (docs\/examples\/\S+)/g)].map(
    ([, program = ""]) => program,
  );
  const program = [...new Set(started)].map(read).join("\n");
  const withoutIndent = (code: string): string => code.replace(/^ +/gm, "");
  const blocks = [...text.matchAll(/^```js\n([\s\S]*?)^```$/gm)].map(([, code]) => code ?? "");
  for (const code of blocks) expect(withoutIndent(program)).toContain(withoutIndent(code));
  // Each command is the one that the program's own comment gives.
  const commands = text.match(/node docs\/examples\/.*$/gm) ?? [];
  expect(commands.length).toBeGreaterThan(0);
  for (const command of commands) expect(program).toContain(` ${command}\n`);
});
