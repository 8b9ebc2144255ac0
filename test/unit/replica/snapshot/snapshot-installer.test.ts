/**
 * Installing a snapshot, among everything else that happens on a node. The parts around it are
 * fakes whose calls a test can block.
 */
import { beforeEach, expect, test } from "vitest";

import type { Event, Persist } from "../../../../src/raft/index.ts";
import { SnapshotInstaller } from "../../../../src/replica/snapshot/snapshot-installer.ts";
import type { SnapshotInstallerParts } from "../../../../src/replica/snapshot/snapshot-installer.ts";
import type { StateMachine } from "../../../../src/state-machine/state-machine.ts";
import type { RaftLogAppend } from "../../../../src/storage/raft-log/raft-log.ts";
import { outcomeOf, settled } from "../../storage/simulated.ts";

/** The code under test only passes it on. */
const machine = Object.create(null) as StateMachine;

let installing: SnapshotInstaller;
/** The calls of the port, in order. */
let calls: string[];
/** A call with one of these names waits until it's removed. */
let held: Set<string>;
let events: Event["type"][];
/** What the Raft log has written, in order. */
let appends: RaftLogAppend[];
/** Tokens that were reported as durable. */
let tokens: number[];
/** The work that is paused while the snapshot is installed. */
let stopped: Set<string>;
let installed: number[];
let failures: string[];
/** A call with one of these names fails. */
let faults: Set<string>;
/** The term of the core. */
let term: number;

async function call(name: string): Promise<void> {
  calls.push(name);
  while (held.has(name)) await new Promise(setImmediate);
  if (faults.has(name)) throw new Error(`no ${name}`);
}

function stopper(name: string): { readonly pause: () => void; readonly resume: () => void } {
  return { pause: () => stopped.add(name), resume: () => stopped.delete(name) };
}

beforeEach(() => {
  [calls, events, appends, tokens, installed, failures] = [[], [], [], [], [], []];
  [held, stopped, faults] = [new Set(), new Set(), new Set()];
  term = 3;
  installing = new SnapshotInstaller({
    raftLog: {
      append: (append: RaftLogAppend, done: () => void) => {
        appends.push(append);
        queueMicrotask(done);
      },
    },
    applier: { ...stopper("applying"), replace: () => call("replace") },
    checkpointer: {
      ...stopper("checkpoints"),
      // A checkpoint under way ends only if nothing that it waits for is still to come.
      pause: () => stopped.add(stopped.has("waits") ? "checkpoints" : "checkpoints that wait"),
    },
    durable: {
      setAllDurable: (isAll: boolean) => (isAll ? stopped.add("waits") : stopped.delete("waits")),
    },
    hardState: () => ({ term, vote: "n1" }),
    dispatch: ({ type }: Event) => events.push(type),
    onPersisted: (token: number) => tokens.push(token),
    onInstalled: (index: number) => installed.push(index),
    onFailed: ({ message }: Error) => failures.push(message),
    logger: { warn: () => undefined },
  } as unknown as SnapshotInstallerParts);
});

/**
 * @param index The index of the snapshot that is fetched. If it's undefined, no member has a
 * snapshot.
 */
function start(index?: number): void {
  const configuration = JSON.stringify({ voters: [], learners: [] });
  installing.start({
    fetch: async () => {
      await call("fetch");
      if (index === undefined) return undefined;
      const install = async (): Promise<StateMachine> => {
        await call("install");
        return machine;
      };
      return { index, term: 2, configuration, install };
    },
    discard: () => call("discard"),
  });
}

function persist(token: number, snapshot?: Persist["snapshot"]): void {
  const about = { type: "persist", token, entries: [], ...(snapshot && { snapshot }) } as const;
  installing.persist({ truncateFrom: token, frames: [] }, about);
}

test("deletes files left by transfers at the start, and once after each transfer that breaks", async () => {
  start();
  for (const expected of [["discard"], ["discard", "fetch", "discard"]]) {
    for (let look = 0; look < 3; look += 1) {
      installing.tidy();
      await settled();
    }
    expect(calls).toEqual(expected);
    installing.fetch("n2", 5);
    // The transfer still uses its files.
    installing.tidy();
    await settled();
  }
  expect(events).toEqual(["snapshotFailed", "snapshotFailed"]);
});

test("a transfer starts only when the files of earlier ones are deleted", async () => {
  start(20);
  held.add("discard");
  installing.tidy();
  installing.fetch("n2", 5);
  await settled();
  expect(calls).toEqual(["discard"]);
  held.clear();
  await settled();
  expect(calls).toEqual(["discard", "fetch"]);
  expect(events).toEqual(["snapshotFetched"]);
});

test("one transfer runs at a time, however often the leader repeats its offer", async () => {
  start(20);
  held.add("fetch");
  for (let offer = 0; offer < 3; offer += 1) {
    installing.fetch("n2", 5);
    await settled();
  }
  held.clear();
  await settled();
  expect(calls).toEqual(["fetch"]);
  installing.fetch("n2", 25);
  await settled();
  expect(calls).toEqual(["fetch", "fetch"]);
});

test.each([
  [false, [{ truncateFrom: 1, coveredIndex: 20, frames: [] }]],
  [true, []],
])("everything goes on after a snapshot (keeps later entries: %s)", async (keepsSuffix, cut) => {
  start(20);
  installing.fetch("n2", 5);
  await settled();
  held.add("install");
  persist(7, { index: 20, term: 2, keepsSuffix });
  persist(8);
  await settled();
  expect(calls).toEqual(["fetch", "install"]);
  expect(installing.isBusy).toBe(true);
  expect([...stopped].sort()).toEqual(["applying", "checkpoints"]);
  // The snapshot's files are being installed, so nothing else may touch them.
  installing.fetch("n2", 30);
  installing.tidy();
  await settled();
  expect(events).toEqual(["snapshotFetched", "snapshotFailed"]);
  expect(calls).toEqual(["fetch", "install"]);
  expect(tokens).toEqual([]);
  held.clear();
  await settled();
  const hardState = { term: 3, vote: "n1" };
  expect(appends).toEqual([{ hardState, frames: [] }, ...cut, { truncateFrom: 8, frames: [] }]);
  expect([installed, tokens, [...stopped], installing.isBusy]).toEqual([[20], [7, 8], [], false]);
  installing.tidy();
  await settled();
  expect(calls.slice(2)).toEqual(["replace", "discard"]);
  expect(failures).toEqual([]);
});

test("the node fails if it's told to install a snapshot other than the fetched one", async () => {
  start(20);
  installing.fetch("n2", 5);
  await settled();
  persist(7, { index: 21, term: 2, keepsSuffix: false });
  await settled();
  expect(failures).toHaveLength(1);
  expect([installed, tokens]).toEqual([[], []]);
});

test("a failed deletion or transfer doesn't stop the node, nor the next transfer", async () => {
  start(20);
  faults = new Set(["discard", "fetch"]);
  installing.tidy();
  installing.fetch("n2", 5);
  await settled();
  faults.clear();
  installing.fetch("n2", 5);
  await settled();
  expect(calls).toEqual(["discard", "fetch", "fetch"]);
  expect([events, failures]).toEqual([["snapshotFailed", "snapshotFetched"], []]);
});

test("a snapshot writes the hard state of its own persist, not that of a later one", async () => {
  start(20);
  installing.fetch("n2", 5);
  await settled();
  persist(7, { index: 20, term: 2, keepsSuffix: true });
  term = 4;
  await settled();
  expect(appends).toEqual([{ hardState: { term: 3, vote: "n1" }, frames: [] }]);
});

test("after a failed install, nothing is applied, cut or reported as durable", async () => {
  start(20);
  installing.fetch("n2", 5);
  await settled();
  faults.add("install");
  persist(7, { index: 20, term: 2, keepsSuffix: false });
  persist(8);
  expect(await outcomeOf(installing.whenInstalled())).toBe("resolved");
  expect(failures).toContain("no install");
  expect([appends.length, tokens, installed]).toEqual([1, [], []]);
  expect([...stopped].sort()).toEqual(["applying", "checkpoints"]);
});

test.each(["fetch", "discard"])("a stop can wait for a running %s to finish", async (name) => {
  start();
  held.add(name);
  if (name === "fetch") installing.fetch("n2", 5);
  else installing.tidy();
  const waiting = installing.whenFetched();
  const early = await outcomeOf(waiting);
  held.clear();
  expect([early, await outcomeOf(waiting)]).toEqual(["pending", "resolved"]);
});
