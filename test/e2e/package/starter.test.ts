/** A copy of docs/examples/starter, made and used as its guide says. */
import { execFile, spawn } from "node:child_process";
import { once } from "node:events";
import { mkdtemp, readFile, rename, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { promisify, stripVTControlCharacters } from "node:util";

import { expect, onTestFinished, test } from "vitest";

import { filesUnder, read, root } from "../../repo/tidy/tree.ts";
import { until } from "../../support/cluster/poll.ts";
import { cleanEnvironment } from "../../support/environment.ts";
import { skipWithout } from "../../support/needs.ts";
import { installTimeoutMs } from "./project.ts";

const starter = "docs/examples/starter";

/** @returns What npm has printed, if it has failed. */
async function npm(cwd: string, ...words: readonly string[]): Promise<string> {
  const options = { cwd, timeout: installTimeoutMs };
  return promisify(execFile)("npm", words, options).then(
    () => "",
    (error: unknown) => `${String(error)}\n${(error as { stdout: string }).stdout}`,
  );
}

function start(cwd: string, script: string, invoiceMs: number) {
  const env = { ...cleanEnvironment(), PORT: "0", DASHBOARD_PORT: "0", INVOICE_MS: `${invoiceMs}` };
  const child = spawn("npm", ["run", script], { cwd, env, detached: true });
  let printed = "";
  let isClosed = false;
  const closed = once(child, "close").then(() => (isClosed = true));
  for (const pipe of [child.stdout, child.stderr])
    pipe.on("data", (chunk) => (printed += String(chunk)));
  /** Signals all of its processes, as a terminal does. */
  const stop = async (signal: string): Promise<void> => {
    if (!isClosed) process.kill(-Number(child.pid), signal);
    await closed;
  };
  onTestFinished(async () => stop("SIGKILL"));
  const seen = async (pattern: RegExp, count = 1): Promise<string> =>
    until(String(pattern), async () => printed.match(pattern)?.[count - 1] ?? expect.fail(printed));
  return {
    stop,
    closed,
    seen,
    url: async () => `${await seen(/(?<=Listening on )\S+/g)}/orders/1`,
  };
}

test("the starter is short, and has the versions of packages that this project tests", () => {
  const files = filesUnder(starter).filter((path) => !path.endsWith(".test.ts"));
  expect(files.map(read).join("").split("\n").length).toBeLessThanOrEqual(300);
  const { dependencies, devDependencies } = JSON.parse(read(`${starter}/package.json`));
  const tested = JSON.parse(read("package.json")).devDependencies;
  const typescript = tested["@typescript/native"].replace("npm:typescript@", "");
  expect({ ...tested, typescript }).toMatchObject({ ...dependencies, ...devDependencies });
});

test(
  "a copy passes its tests, serves requests, and restarts during a job",
  { timeout: installTimeoutMs },
  async (context) => {
    const app = await mkdtemp(join(tmpdir(), "proglog starter-"));
    onTestFinished(async () => rm(app, { recursive: true, force: true }));
    const failure = await npm(root, "run", "starter", "--", app);
    const isOffline = /\b(ENOTFOUND|EAI_AGAIN|ECONNREFUSED|ETIMEDOUT)\b/.test(failure);
    skipWithout(context, "registry", isOffline ? "no package registry can be reached" : undefined);
    expect(failure).toBe("");
    expect(await npm(root, "run", "starter", "--", app)).toContain("already exists");
    // This checks the types too. `node --test` would also succeed if it found no tests.
    const { stdout } = await promisify(execFile)("npm", ["test"], { cwd: app });
    expect(stripVTControlCharacters(stdout)).toMatch(/ pass 7\n.* fail 0\n/);

    const plan = start(app, "plan", 0);
    const change = await plan.seen(/^\{.*"orders".*\}$/gm);
    await plan.closed;

    const dev = start(app, "dev", 600_000);
    expect(await dev.seen(/^\{.*"orders".*\}$/gm)).toBe(change);
    const body = JSON.stringify({ item: "tea", cents: 450 });
    expect((await fetch(await dev.url(), { method: "PUT", body })).status).toBe(201);
    await fetch(`${await dev.url()}/payment`, { method: "POST" });
    await dev.seen(/Writing/g);
    const path = join(app, "src", "shop.ts");
    for (const count of [2, 3]) {
      // Many editors replace the file, after which some watchers miss the next change.
      await writeFile(`${path}~`, `${await readFile(path, "utf8")}\n`);
      await rename(`${path}~`, path);
      await dev.seen(/Writing/g, count);
    }
    await dev.stop("SIGINT");

    const service = start(app, "start", 0);
    const url = await service.url();
    // Each of the three stops has interrupted the job, and none has used up its attempt.
    const outcomes = ["postponed", "postponed", "postponed", "done"];
    await until("the invoice", async () => {
      expect(await (await fetch(url)).json()).toMatchObject({
        job: { attempts: outcomes.map((outcome) => ({ attempt: 1, outcome })) },
        invoice: { text: "Invoice 1: tea, 450 cents" },
      });
      return true;
    });
    const get = async (path: string): Promise<unknown> => (await fetch(new URL(path, url))).json();
    await fetch(new URL("/orders/2", url), { method: "PUT", body });
    expect(await get("/orders?limit=1")).toEqual({
      orders: [{ id: "1", status: "paid" }],
      next: "1",
    });
    expect(await get("/orders?after=1")).toMatchObject({ orders: [{ id: "2" }], next: null });
    expect(await get("/orders/1/history?limit=1")).toMatchObject({
      events: [{ type: "paid" }],
      next: 1,
    });
    expect(await get("/orders/1/history?before=1")).toMatchObject({
      events: [{ type: "placed" }],
      next: null,
    });
    for (const path of ["/orders?limit=0", "/orders/1/history?before=x"])
      expect((await fetch(new URL(path, url))).status).toBe(400);
    await service.stop("SIGTERM");
  },
);
