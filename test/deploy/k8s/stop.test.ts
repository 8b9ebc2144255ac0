/**
 * When the chart's preStop hook, deploy/helm/proglog/files/stop.mjs, lets a node stop. The node is
 * a small server that describes a cluster.
 */
import { once } from "node:events";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { join } from "node:path";

import { expect, test } from "vitest";

import { chartDirectory } from "./helm.ts";
import { run } from "./programs.ts";

const program = join(chartDirectory, "files", "stop.mjs");
const resolver = join(import.meta.dirname, "resolver.mjs");

const kinds = {
  up: { voter: true, alive: true, matchIndex: 100 },
  down: { voter: true, alive: false, matchIndex: 100 },
  behind: { voter: true, alive: true, matchIndex: 7 },
  /** As a node without a leader sees another one. */
  heard: { voter: true, alive: true, matchIndex: null },
  learner: { voter: false, alive: true, matchIndex: 100 },
};

/** The members, in the order of their ids. */
type View = readonly (keyof typeof kinds)[];

interface Situation {
  /** What the node answers at each look. The last answer is repeated. */
  readonly views: readonly View[];
  /** The id of the node that is to stop. The default is the first member. */
  readonly id?: number;
  /** The node refuses this many looks at first. */
  readonly refusalCount?: number;
  readonly quorum?: boolean;
  readonly waitSeconds?: number;
  readonly pauseSeconds?: number;
  readonly onLook?: () => void;
  readonly env?: Readonly<Record<string, string>>;
}

/** Runs the hook to its end. */
async function stop(situation: Situation): Promise<{ code: number | null; lookCount: number }> {
  const { views, id = 0, quorum = true, refusalCount = 0, waitSeconds = 60, env } = situation;
  let lookCount = 0;
  const server = createServer(({ url, headers }, response) => {
    const view = views[lookCount] ?? views.at(-1) ?? [];
    lookCount += 1;
    situation.onLook?.();
    const members = view.map((kind, id) => ({ id, ...kinds[kind] }));
    const isAllowed = headers.authorization === "Bearer read" && lookCount > refusalCount;
    response.statusCode = url === "/cluster" && isAllowed ? 200 : 401;
    response.end(JSON.stringify({ node: { id }, quorum, commitIndex: 100, members }));
  });
  await once(server.listen(0, "127.0.0.1"), "listening");
  const variables = {
    PROGLOG_HTTP_ADDR: `[::]:${(server.address() as AddressInfo).port}`,
    PROGLOG_JOIN: "set:8400",
    HOSTS: JSON.stringify({ set: ["127.0.0.1"] }),
    STATUS_TOKEN: "read\n",
    ...env,
  };
  const words = [
    "--import",
    resolver,
    program,
    String(waitSeconds),
    String(situation.pauseSeconds ?? 0),
  ];
  const { code } = await run(process.execPath, words, { env: variables });
  server.close();
  return { code, lookCount };
}

test.concurrent.each<[string, View]>([
  ["all voters run", ["up", "up", "up"]],
  ["one of five is down", ["up", "up", "up", "up", "down"]],
  ["it doesn't vote", ["learner", "up", "up", "down"]],
  ["two voters can never spare one", ["up", "up"]],
  ["it has no cluster", []],
])("a node stops at once if %s", async (_, view) => {
  expect(await stop({ views: [view] })).toEqual({ code: 0, lookCount: 1 });
});

test.concurrent.each<[string, View]>([
  ["one of three is down", ["up", "up", "down"]],
  ["one of three is behind", ["up", "up", "behind"]],
  ["two of five are down", ["up", "up", "up", "down", "down"]],
  ["a learner runs instead of a voter", ["up", "up", "down", "learner"]],
  ["there is an election", ["up", "heard", "heard"]],
])("a node waits while %s", async (_, view) => {
  const views = [view, view, view.map(() => "up" as const)];
  expect(await stop({ views })).toEqual({ code: 0, lookCount: 3 });
});

test.concurrent(
  "after a voter returns, a node waits for those with lower ids to stop",
  async () => {
    const views: View[] = [
      ["up", "up", "down"],
      ["up", "up", "up"],
      ["up", "up", "up"],
      ["down", "up", "up"],
    ];
    expect(await stop({ views, id: 0 })).toEqual({ code: 0, lookCount: 2 });
    expect(await stop({ views, id: 1, waitSeconds: 2 })).toMatchObject({ code: 1 });
  },
);

test.concurrent(
  "nodes don't take turns if a voter only lagged, so all can stop together",
  async () => {
    const views: View[] = [
      ["up", "up", "behind"],
      ["up", "up", "up"],
    ];
    expect(await stop({ views, id: 1 })).toEqual({ code: 0, lookCount: 2 });
  },
);

test.concurrent("turns count from the voter's return, not from the hook's start", async () => {
  const views = [...Array<View>(6).fill(["up", "up", "down"]), ["up", "up", "up"] as const];
  const looksMs: number[] = [];
  // This pause shortens a turn to one second.
  await stop({ views, id: 1, pauseSeconds: -9, onLook: () => looksMs.push(performance.now()) });
  expect(performance.now() - (looksMs[5] ?? NaN)).toBeGreaterThan(1000);
});

const needed: readonly View[] = [["up", "up", "down"]];

test.concurrent("a node stops if the quorum stays lost anyway", async () => {
  const { code, lookCount } = await stop({ views: [["up", "down", "down"]], quorum: false });
  expect([code, lookCount > 1]).toEqual([0, true]);
});

test.concurrent("a node stops if the release is uninstalled", async () => {
  expect(await stop({ views: needed, env: { HOSTS: "{}" } })).toEqual({ code: 0, lookCount: 1 });
});

test.concurrent("the hook fails when its time is up", async () => {
  expect(await stop({ views: needed, waitSeconds: 1 })).toMatchObject({ code: 1 });
  const env = { STATUS_TOKEN: "" };
  expect(await stop({ views: needed, waitSeconds: 1, env })).toMatchObject({ code: 1 });
});

test.concurrent("a node waits while it refuses the hook", async () => {
  const views: View[] = [["up", "up", "up"]];
  expect(await stop({ views, refusalCount: 4 })).toEqual({ code: 0, lookCount: 5 });
});
