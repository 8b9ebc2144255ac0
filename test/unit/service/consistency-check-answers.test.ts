/** Which answers of the other members make a node stop serving, and how it remembers that. */
import { expect, test, vi } from "vitest";

import type { StateRequest } from "../../../src/common/api/comparison.ts";
import { silentLogger } from "../../../src/observability/logger.ts";
import { ConsistencyCheck } from "../../../src/service/consistency-check/consistency-check.ts";
import type { ConsistencyCheckParts } from "../../../src/service/consistency-check/consistency-check.ts";
import { loadDifference } from "../../../src/service/consistency-check/difference-files.ts";
import { formatVersionMax } from "../../../src/storage/checkpoint/checkpoint.ts";
import { replaceFile } from "../../../src/storage/disk/disk.ts";
import { manualClock, quickDisk } from "../storage/simulated.ts";

const identity = { nodeId: "a", clusterId: "c" };
const other = { tables: { logs: 1, cursors: 2 } };

/** Node a among these members. Each answers like a, but for the given fields, or is down. */
function start(answers: Record<string, object | undefined>, heardFormat = formatVersionMax) {
  const [clock, disk] = [manualClock(), quickDisk()];
  const voters = ["a", ...Object.keys(answers)].map((id) => ({ id, name: id, rpcAddr: id }));
  const digest = { tables: { logs: 1, cursors: 1 }, logs: {} };
  const task = { periodic: vi.fn(), forget: vi.fn(), succeeded: vi.fn(), failed: vi.fn() };
  const state = { clusterId: "c", appliedIndex: 5 };
  const outvotedMembers = { isOutvoted: false, stop: vi.fn(), noteOutvoted: vi.fn() };
  const replica = {
    state,
    outvotedMembers,
    snapshotCount: 0,
    appliedIndex: 5,
    onChange: vi.fn(),
    background: { task: () => task },
    status: () => ({ id: "a", lastIndex: 5, configuration: { voters, learners: [] } }),
    keptStates: { keep: () => true, digestAt: async () => digest },
    addresses: { current: (member: object) => member, heard: () => ({ format: heardFormat }) },
  };
  const alarmed: string[] = [];
  const call = async (id: string, _: string, { isAlarm }: StateRequest) => {
    if (isAlarm) alarmed.push(id);
    if (answers[id] === undefined) throw new Error("down");
    return { id, format: formatVersionMax, ...state, ...digest, ...answers[id] };
  };
  const parts = {
    replica,
    clock,
    peers: { call },
    catchUp: { isDone: true },
    directory: { disk, identity },
    logger: silentLogger,
    signal: new AbortController().signal,
    intervalMs: 1000,
  };
  const consistencyCheck = new ConsistencyCheck(parts as unknown as ConsistencyCheckParts);
  consistencyCheck.start();
  const check = async (): Promise<void> => {
    clock.advance(1500);
    await task.periodic.mock.calls[0]?.[1]();
  };
  return { consistencyCheck, outvotedMembers, disk, alarmed, check };
}

test.each([
  [other, true],
  [{ ...other, id: "b" }, false],
  [{ ...other, clusterId: "x" }, false],
  [{ ...other, format: formatVersionMax - 1 }, false],
  [{ ...other, format: formatVersionMax + 1 }, false],
  [{ ...other, isOutvoted: true }, false],
  [{ tables: { ...other.tables, queues: 1 } }, false],
  [{}, false],
  [undefined, false],
])("the deciding answer %j stops a node: %s", async (c, isStopped) => {
  const { consistencyCheck, outvotedMembers, disk, check } = start({ b: other, c });
  await check();
  expect(outvotedMembers.stop).toHaveBeenCalledTimes(Number(isStopped));
  expect(consistencyCheck.isUndisputed).toBe(false);
  expect(
    await loadDifference({ disk: disk.crash("lose-unsynced"), identity }, "outvoted.json"),
  ).toEqual(isStopped ? consistencyCheck.difference : undefined);
});

test.each([
  [formatVersionMax, "outvoted"],
  [formatVersionMax - 1, "mixed-releases"],
])("beside an absent member of format %i, the verdict is %s", async (format, verdict) => {
  const { consistencyCheck, outvotedMembers, check } = start(
    { b: other, c: other, d: other, e: undefined },
    format,
  );
  await check();
  expect(consistencyCheck.difference?.verdict).toBe(verdict);
  expect(outvotedMembers.stop).toHaveBeenCalledTimes(Number(verdict === "outvoted"));
});

test("a node is undisputed only once a majority agrees, with no alarm meanwhile", async () => {
  const answers: Record<string, object | undefined> = { b: {}, c: undefined, d: undefined };
  const { consistencyCheck, check } = start(answers);
  await check();
  expect(consistencyCheck.isUndisputed).toBe(false);
  answers["c"] = {};
  await Promise.all([
    check(),
    consistencyCheck.answer({ index: 5, isAlarm: true, wantsLogs: false, wantsTables: false }),
  ]);
  expect(consistencyCheck.isUndisputed).toBe(false);
  await check();
  expect(consistencyCheck.isUndisputed).toBe(true);
});

test("an outvoted member is alarmed, and avoided until it agrees and serves", async () => {
  const answers: Record<string, object | undefined> = {
    b: { isAlarmed: true },
    c: { ...other, isAlarmed: true },
  };
  const { outvotedMembers, alarmed, check } = start(answers);
  await check();
  expect(alarmed).toEqual(["c"]);
  for (const isOutvoted of [true, false]) {
    expect(outvotedMembers.noteOutvoted).toHaveBeenLastCalledWith("c", true);
    answers["c"] = { isOutvoted };
    await check();
  }
  expect(outvotedMembers.noteOutvoted).toHaveBeenLastCalledWith("c", false);
});

test("the verdict is saved after a failed write, and counts only for this node", async () => {
  const { disk, check } = start({ b: other, c: other });
  disk.onCall = () => "io";
  await check();
  await expect(loadDifference({ disk, identity }, "outvoted.json")).rejects.toThrow();
  disk.onCall = () => "ok";
  await check();
  expect(await loadDifference({ disk, identity }, "outvoted.json")).toMatchObject({ index: 5 });
  for (const ids of [{ nodeId: "x" }, { clusterId: "x" }]) {
    expect(
      await loadDifference({ disk, identity: { ...identity, ...ids } }, "outvoted.json"),
    ).toBeUndefined();
  }
  for (const text of ["{", "null", JSON.stringify({ ...identity, parts: [], sides: [1] })]) {
    await replaceFile(disk, "outvoted.json", Buffer.from(text));
    expect(await loadDifference({ disk, identity }, "outvoted.json")).toBeUndefined();
  }
});
