/** The library of the guide "Durable workflows" and its import, on a simulated cluster. */
import { expect, onTestFinished, test, vi } from "vitest";

import { openImports } from "../../../docs/examples/workflows/document-import.ts";
import { StepFailed, Workflow } from "../../../docs/examples/workflows/durable.ts";
import type { Step, Steps } from "../../../docs/examples/workflows/durable.ts";
import { GiveUp, RetryAfter } from "../../../src/index.ts";
import { TestCluster } from "../../../src/testing/index.ts";
import { blocksOf, runBlock } from "../../e2e/documents/blocks.ts";
import { read } from "../../repo/tidy/tree.ts";

const dayMs = 86_400_000;
const quiet = { concurrency: 20, onError: () => undefined };

async function newCluster(nodes: number): Promise<TestCluster> {
  const cluster = await TestCluster.start({ nodes });
  onTestFinished(async () => cluster.close());
  return cluster;
}

/** A cluster with one task, which does what `behave` says, and otherwise returns its input. */
async function start(behave: (input: string, step: Step) => unknown = () => undefined) {
  const cluster = await newCluster(1);
  const client = cluster.client();
  const calls: string[] = [];
  const run = async (input: string, step: Step): Promise<string> => {
    calls.push(input);
    await behave(input, step);
    return input;
  };
  const tasks = { echo: { run, queue: { attempts: 3 } } };
  let workers: { close(): Promise<void> } | undefined;
  /** Replaces the workers with those of another function. */
  const deploy = async (flow: (steps: Steps<typeof tasks>) => Promise<unknown>) => {
    await workers?.close();
    const workflow = new Workflow(client, "flow", tasks, flow);
    workers = workflow.work(quiet);
    const statusLater = async (key = "run") => {
      await cluster.advance(15_000);
      return workflow.status(key);
    };
    return { workflow, statusLater };
  };
  return { cluster, client, calls, deploy };
}

test("the library has at most 250 lines, and the guide shows the import as it is", () => {
  const folder = "docs/examples/workflows";
  expect(read(`${folder}/durable.ts`).trimEnd().split("\n").length).toBeLessThanOrEqual(250);
  const [shown] = /^function openImports[^]*?^}$/m.exec(read("docs/guide/workflows.md")) ?? [];
  expect(read(`${folder}/document-import.ts`)).toContain(`export ${shown}`);
});

test("the import reads 200 pages, reminds after two days, and expires after three", async () => {
  const cluster = await newCluster(3);
  const emails: string[] = [];
  const services = {
    readPage: vi.fn(async () => "text"),
    email: async (text: string) => void emails.push(`${Math.floor(cluster.nowMs / dayMs)} ${text}`),
    publish: vi.fn(async () => undefined),
  };
  const imports = openImports(cluster.client(), services);
  imports.work({ concurrency: 20 });
  expect(await imports.start("acme/1", { file: "a.pdf", pageCount: 200 })).toBe(true);
  expect(await imports.start("acme/1", { file: "b.pdf", pageCount: 1 })).toBe(false);
  await cluster.skip(3 * dayMs + 60_000);
  expect(await imports.status("acme/1")).toEqual({ state: "done", value: "expired", jobs: [] });
  expect(emails).toEqual(["0 Please approve a.pdf.", "2 a.pdf expires tomorrow."]);
  expect(services.readPage).toHaveBeenCalledTimes(200);
  expect(services.publish).not.toHaveBeenCalled();
  expect(await imports.send("acme/1", "approval", true)).toBe(false);
  expect(await imports.send("acme/2", "approval", true)).toBe(false);
});

test("the function catches a step that gives up or has no attempt left", async () => {
  const { calls, deploy } = await start((input) => {
    const count = calls.filter((one) => one === input).length;
    if (input === "gives up") throw new GiveUp("never");
    if (input === "fails" || (input === "flaky" && count < 3)) throw new Error("not now");
    if (input === "postponed" && count < 5) throw new RetryAfter(100);
  });
  const inputs = ["gives up", "fails", "flaky", "postponed"];
  const { workflow, statusLater } = await deploy(async (steps) => {
    const caught = (error: unknown) => error instanceof StepFailed && error.message;
    return Promise.all(inputs.map(async (one) => steps.call("echo", one, one).catch(caught)));
  });
  await workflow.start("run", null);
  expect(await statusLater()).toEqual({
    state: "done",
    value: [
      '"gives up" failed: GiveUp: never',
      '"fails" failed: Error: not now',
      ...inputs.slice(2),
    ],
    jobs: [],
  });
  expect(inputs.map((input) => calls.filter((one) => one === input).length)).toEqual([1, 3, 3, 5]);
});

test("a race keeps its winner after the loser has ended", async () => {
  const { cluster, deploy } = await start(async (input) => {
    if (input === "slow") await cluster.clock.sleep(5000);
  });
  const { workflow, statusLater } = await deploy(async (steps) => {
    const both = ["slow", "quick"].map(async (one) => steps.call("echo", one, one));
    const winner = await Promise.race(both);
    await Promise.all(both);
    return [winner, await steps.receive("go")];
  });
  await workflow.start("run", null);
  expect(await statusLater()).toEqual({ state: "running", value: undefined, jobs: [] });
  for (const value of ["first", "second"]) await workflow.send("run", "go", value);
  expect(await statusLater()).toMatchObject({ value: ["quick", "first"] });
});

test("an uncaught failure stops a run, and resume() retries only what has stopped it", async () => {
  let isDown = true;
  const { calls, deploy } = await start((input) => {
    if (isDown && input !== "fine") throw new GiveUp("down");
  });
  const { workflow, statusLater } = await deploy(async (steps) => {
    const first = await steps.call("echo", "caught", "caught").catch(() => "fallback");
    const rest = ["a", "fine", "b"].map(async (one) => steps.call("echo", one, one));
    return [first, ...(await Promise.all(rest))];
  });
  await workflow.start("run", null);
  expect(await statusLater()).toMatchObject({
    state: "stopped",
    jobs: [{ task: "_replay", state: "dead", error: 'Error: "a" failed: GiveUp: down' }],
  });
  isDown = false;
  calls.length = 0;
  await Promise.all([workflow.resume("run"), workflow.resume("run")]);
  const value = ["fallback", "a", "fine", "b"];
  expect(await statusLater()).toEqual({ state: "done", value, jobs: [] });
  expect(calls).toEqual(["a", "b"]);
});

test("a step that times out for the last time stops its run until resume()", async () => {
  const cluster = await newCluster(1);
  let sleepMs = dayMs;
  const run = async (_: null, { signal }: Step) => cluster.clock.sleep(sleepMs, signal);
  const tasks = { slow: { run, queue: { attempts: 1 } } };
  const workflow = new Workflow(cluster.client(), "flow", tasks, async (steps) =>
    steps.call("slow", "one", null),
  );
  workflow.work({ ...quiet, timeoutMs: 1000 });
  await workflow.start("run", null);
  await cluster.advance(5000);
  const jobs = [{ task: "slow", id: "one", state: "dead" }];
  expect(await workflow.status("run")).toMatchObject({ state: "stopped", jobs });
  sleepMs = 1;
  await workflow.resume("run");
  await cluster.advance(5000);
  expect(await workflow.status("run")).toMatchObject({ state: "done" });
});

test("a function that no longer fits its journal stops its run, and says where", async () => {
  const { calls, deploy } = await start();
  const flowOf = (ids: string[]) => async (steps: Parameters<Parameters<typeof deploy>[0]>[0]) => {
    for (const id of ids) await steps.call("echo", id, id);
    return steps.receive("go");
  };
  await (await deploy(flowOf(["a", "b"]))).workflow.start("run", null);
  const has = 'Offset 3 of the journal has the step "b" (echo), but the function';
  await (await deploy(flowOf(["a", "b"]))).statusLater();
  for (const [ids, error] of [
    [["a", "new", "b"], `${has} asks for "new" (echo).`],
    [["a"], `${has} doesn't ask for it.`],
  ] as const) {
    const { workflow, statusLater } = await deploy(flowOf([...ids]));
    await workflow.send("run", "go", "sent");
    expect(await statusLater()).toMatchObject({ state: "stopped", jobs: [{ error }] });
  }
  const { workflow, statusLater } = await deploy(flowOf(["a", "b", "c"]));
  await workflow.resume("run");
  expect(await statusLater()).toEqual({ state: "done", value: "sent", jobs: [] });
  expect(calls).toEqual(["a", "b", "c"]);
});

test("a repeated id, or a wait for something else, stops the run", async () => {
  const { deploy } = await start();
  const twice = await deploy(async (steps) =>
    Promise.all([steps.sleep("a", 1), steps.sleep("a", 1)]),
  );
  await twice.workflow.start("twice", null);
  expect((await twice.statusLater("twice"))?.jobs[0]?.error).toContain('Two steps have the id "a"');
  const { workflow, statusLater } = await deploy(async () => new Promise(() => undefined));
  await workflow.start("run", null);
  expect((await statusLater())?.jobs[0]?.error).toContain("awaits something other than steps");
});

test("a sleep without a duration stops the run, and doesn't end at once", async () => {
  const { calls, deploy } = await start();
  const { workflow, statusLater } = await deploy(async (steps) => {
    await steps.sleep("wait", undefined as never);
    await steps.call("echo", "after", "after");
  });
  await workflow.start("run", null);
  expect((await statusLater())?.jobs[0]?.error).toContain("sleep() needs an id and a duration");
  expect(calls).toEqual([]);
});

test("parallel steps start even if their inputs don't fit into one commit", async () => {
  const { calls, deploy } = await start();
  const { workflow, statusLater } = await deploy(async (steps) => {
    const ids = Array.from({ length: 24 }, (_, nth) => String(nth));
    await Promise.all(ids.map(async (id) => steps.call("echo", id, id.padEnd(200_000))));
  });
  await workflow.start("run", null);
  expect(await statusLater()).toMatchObject({ state: "done" });
  expect(calls).toHaveLength(24);
});

test("a result that can't be stored stops the run, and doesn't repeat its step", async () => {
  const cluster = await newCluster(1);
  const results = { large: "x".repeat(2 ** 21), odd: 1n };
  const run = vi.fn((name: keyof typeof results) => results[name]);
  const flow = new Workflow(cluster.client(), "flow", { get: { run } }, async (steps) =>
    Promise.all([steps.call("get", "large", "large"), steps.call("get", "odd", "odd")]),
  );
  await flow.start("run", null);
  flow.work(quiet);
  await cluster.advance(60_000);
  expect(run).toHaveBeenCalledTimes(2);
  expect((await flow.status("run"))?.jobs).toMatchObject([{ state: "dead" }, { state: "dead" }]);
});

test("a replay that commits after its job was retried adds no step", async () => {
  const cluster = await newCluster(1);
  const client = cluster.client();
  const run = vi.fn((_: null) => null);
  const flow = new Workflow(client, "flow", { get: { run } }, async (steps) => {
    await steps.call("get", "one", null);
    await steps.receive("go");
  });
  await flow.start("run", null);
  const transaction = client.transaction.bind(client);
  vi.spyOn(client, "transaction").mockImplementationOnce(async (...given) => {
    await cluster.clock.sleep(20_000);
    return transaction(...given);
  });
  flow.work({ ...quiet, timeoutMs: 1000 });
  await cluster.advance(10_000);
  expect(run).toHaveBeenCalledOnce();
  await cluster.advance(20_000);
  expect(run).toHaveBeenCalledOnce();
});

test("a step gets its input as it was at the call, and may postpone its last attempt", async () => {
  const cluster = await newCluster(1);
  const run = vi.fn((at: { page: number }) => at.page);
  run.mockImplementationOnce(() => {
    throw new RetryAfter(100);
  });
  const tasks = { read: { run, queue: { attempts: 1 } } };
  const flow = new Workflow(cluster.client(), "flow", tasks, async (steps) => {
    const at = { page: 1 };
    const reading = steps.call("read", "one", at);
    at.page = 2;
    return reading;
  });
  flow.work(quiet);
  await flow.start("run", null);
  await cluster.advance(5000);
  expect(await flow.status("run")).toMatchObject({ state: "done", value: 1 });
});

test("cancel() aborts a run's steps, and drops its timers", async () => {
  const signals: AbortSignal[] = [];
  const { cluster, calls, deploy } = await start(async (_, { signal }) => {
    signals.push(signal);
    await cluster.clock.sleep(dayMs, signal);
  });
  const { workflow, statusLater } = await deploy(async (steps) => {
    await Promise.race([steps.call("echo", "a", "a"), steps.sleep("timer", 60_000)]);
    await steps.call("echo", "b", "b");
  });
  await workflow.start("run", null);
  expect((await statusLater())?.jobs).toMatchObject([
    { id: "a", state: "active" },
    { id: "timer", state: "delayed" },
  ]);
  expect(await workflow.cancel("run")).toBe(true);
  await cluster.skip(2 * dayMs);
  expect(await statusLater()).toEqual({ state: "cancelled", value: undefined, jobs: [] });
  expect([calls, signals[0]?.aborted]).toEqual([["a"], true]);
});

test.each([3, 20, 60])("erase() after %i ms leaves nothing of a customer's runs", async (ms) => {
  const { cluster, client, deploy } = await start(async () => cluster.clock.sleep(1));
  const { workflow, statusLater } = await deploy(async (steps) => {
    const chain = async (name: string) => {
      for (let nth = 0; nth < 5; nth += 1) await steps.call("echo", `${name}${nth}`, "secret");
    };
    await Promise.all([chain("a"), chain("b"), chain("c"), steps.sleep("timer", 10_000)]);
  });
  await cluster.advance(1000);
  const runs = ["acme/1", "acme/2", "globex/1"];
  await Promise.all(runs.map(async (run) => workflow.start(run, "secret")));
  await cluster.advance(ms);
  await workflow.erase({ keyPrefix: "acme/" });
  expect(await statusLater("acme/1")).toBeUndefined();
  expect(await workflow.status("globex/1")).toMatchObject({ state: "done", jobs: [] });
  for (const name of ["flow", "flow.echo", "flow._timer"]) {
    const log = client.log(name);
    for (const run of ["acme/1", "acme/2"])
      expect((await log.stream(run).read()).records).toEqual([]);
    for (const { waiting, delayed, dead } of await log.queues())
      expect(waiting + delayed + dead).toBe(0);
  }
  expect(await workflow.start("acme/1", "again")).toBe(true);
  expect(await statusLater("acme/1")).toMatchObject({ state: "done" });
});

test("the guide's answer to a 429 rests the whole queue, and resumes it", async () => {
  const cluster = await newCluster(1);
  const client = cluster.client();
  const requestsMs: number[] = [];
  const fetch = async (): Promise<Pick<Response, "ok" | "status" | "headers" | "text">> => {
    requestsMs.push(cluster.nowMs);
    await cluster.clock.sleep(100);
    const ok = cluster.nowMs > 600_000;
    const headers = new Map([["retry-after", "600"]]) as unknown as Headers;
    return { ok, status: ok ? 200 : 429, headers, text: async () => "text" };
  };
  let fetchPage: (url: string, signal: AbortSignal) => Promise<string>;
  const imports = openImports(client, {
    readPage: async (file, _page, signal) => fetchPage(file, signal),
    email: async () => undefined,
    publish: async () => undefined,
  });
  const use = async (shown: typeof fetchPage): Promise<void> => {
    fetchPage = shown;
    imports.work({ concurrency: 20 });
    await imports.start("run", { file: "a.pdf", pageCount: 200 });
    await imports.send("run", "approval", true);
    await cluster.skip(700_000);
  };
  const block = blocksOf("docs/guide/workflows.md").find(({ text }) => text.includes("429"));
  await runBlock(`${block?.text}await use(fetchPage);`, {
    client,
    imports,
    fetch,
    RetryAfter,
    use,
  });
  expect(await imports.status("run")).toMatchObject({ value: "published" });
  // The steps that start before the pause is committed are refused too.
  expect(requestsMs.filter((ms) => ms < 600_000).length).toBeLessThanOrEqual(40);
});
