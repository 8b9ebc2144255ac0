/**
 * Recovering a surviving node: a node that starts with the recovered directory leads alone and has
 * all its records. After a power cut at any point, the directory belongs to the old cluster or the
 * new one.
 */
import { describe, expect, test } from "vitest";

import { NodeDirectory } from "../../../src/agent/node-directory.ts";
import { recover } from "../../../src/restore/recover.ts";
import type { Recovered, RecoverParts } from "../../../src/restore/recover.ts";
import { Replay } from "../../../src/restore/replay.ts";
import { nodeOptions } from "../../../src/agent/options/options.ts";
import { droppedLines, verdictLines } from "../../../src/cli/proglog-node/recover-lines.ts";
import { present } from "../../../src/common/assert.ts";
import { decodeBatch, encodeRecords } from "../../../src/common/record.ts";
import { systemClock } from "../../../src/common/system.ts";
import {
  compare,
  isFurther,
  nodeReportOf,
  parseNodeReports,
} from "../../../src/restore/surviving-nodes.ts";
import type { NodeReport } from "../../../src/restore/surviving-nodes.ts";
import { saveDifference } from "../../../src/service/consistency-check/difference-files.ts";
import { encodeCommand } from "../../../src/state-machine/command.ts";
import { emptyCheckpoint } from "../../../src/storage/checkpoint/checkpoint.ts";
import { DamageError } from "../../../src/storage/damage.ts";
import { DiskError, readWholeFile, writeAll } from "../../../src/storage/disk/disk.ts";
import { controlFrame, frameKinds } from "../../../src/storage/frame.ts";
import { readIdentity, writeIdentity } from "../../../src/storage/identity.ts";
import { findRaftLog } from "../../../src/storage/raft-log/raft-log-recovery.ts";
import { RaftLogStore, raftLogDefaults } from "../../../src/storage/raft-log/raft-log.ts";
import { SeededRandom } from "../../../src/testing/seeded-random.ts";
import {
  SimulatedCheckpoints,
  checkpointFile,
} from "../../../src/testing/simulated/checkpoints.ts";
import type { SimulatedDisk } from "../../../src/testing/simulated/disk.ts";
import { SimulatedNetwork } from "../../../src/testing/simulated/network.ts";
import { SimulatedNode } from "../../../src/testing/simulated/node.ts";
import { Simulation } from "../../../src/testing/simulation.ts";
import { badFrame, plant, recordFrame } from "../../support/bad-entry.ts";
import { manualClock, quickDisk } from "../storage/simulated.ts";

const mebibyte = 1024 * 1024;

interface World {
  readonly simulation: Simulation;
  readonly nodes: readonly SimulatedNode[];
}

/** Creates a node for each disk. The first one founds a cluster unless its disk has one. */
function worldOf(
  disks: readonly SimulatedDisk[],
  checkpointBytes = mebibyte,
  failures?: Error[],
): World {
  const simulation = new Simulation(setImmediate);
  const network = new SimulatedNetwork(simulation, new SeededRandom(3));
  const nodes = disks.map((disk, at) => {
    const name = `n${String(at + 1)}`;
    const join = at === 0 ? [] : ["n1:81"];
    const given = { nodeName: name, httpAddr: `${name}:80`, rpcAddr: `${name}:81`, join };
    const options = {
      ...nodeOptions({ ...given, diskFreeBytesMin: 0 }, "host"),
      raftLogFileBytes: 64 * 1024,
      checkpointBytes,
      segmentBytes: 4096,
    };
    return new SimulatedNode({
      simulation,
      network,
      disk,
      options,
      random: new SeededRandom(4 + at),
      onFailed: (_node, error) => {
        if (failures === undefined) throw error;
        failures.push(error);
      },
    });
  });
  return { simulation, nodes };
}

const values = Array.from({ length: 60 }, (_, at) => `record ${String(at)} `.padEnd(200, "."));

/** The disk of one node of three after all of them crashed while records were written. */
async function survivor(checkpointBytes?: number): Promise<SimulatedDisk> {
  const disks = [quickDisk(1), quickDisk(2), quickDisk(3)];
  const { simulation, nodes } = worldOf(disks, checkpointBytes);
  const [first] = nodes;
  for (const node of nodes) node.start();
  const voters = (): number => first?.life?.core.replica.status().configuration.voters.length ?? 0;
  await simulation.run(() => voters() === 3);
  for (const value of values) {
    let isDone = false;
    const records = encodeRecords([{ value: Buffer.from(value) }]);
    void first?.life?.core.log.produce({ records }).then(() => (isDone = true));
    await simulation.run(() => isDone);
  }
  for (const node of nodes) node.crash("lose-unsynced");
  const [disk] = nodes.map((node) => node.disk);
  if (disk === undefined) throw new Error("there are three");
  return disk;
}

async function recovered(disk: SimulatedDisk, given: Partial<RecoverParts> = {}) {
  return recover({
    disk,
    clock: manualClock(),
    random: new SeededRandom(9),
    openCheckpoints: async () => Promise.resolve(new SimulatedCheckpoints(disk)),
    raftLogFileBytes: 64 * 1024,
    acceptsDamage: false,
    ...given,
  });
}

/** Starts a node with the disk and returns its cluster, records, last index and voters. */
async function started(disk: SimulatedDisk, isAlone: boolean) {
  const { simulation, nodes } = worldOf([disk]);
  const [node] = nodes;
  node?.start();
  const untilMs = simulation.nowMs + 5000;
  await simulation.run(() => {
    const isLeading = node?.life?.core.replica.isLeader === true;
    const isApplied = node?.life?.core.log.bounds().endOffset === values.length;
    return isAlone ? isLeading && isApplied : simulation.nowMs > untilMs;
  });
  if (node?.life === undefined) throw new Error("it did not start");
  const { core } = node.life;
  const found: string[] = [];
  const commitLog = core.replica.logs.default;
  for (let offset = commitLog.startOffset; offset < commitLog.endOffset;) {
    for (const batch of await commitLog.read(offset, mebibyte)) {
      for (const record of decodeBatch(batch)) found.push(record.value.toString());
      offset = batch.offset + batch.count;
    }
  }
  const { configuration, lastIndex } = core.replica.status();
  const { clusterId } = core;
  const state = { clusterId, found, lastIndex, voters: configuration.voters, simulation, core };
  node.crash("kill");
  return state;
}

describe("a recovered directory", () => {
  test("of a standby has an ordinary voter", async () => {
    const { simulation, nodes } = worldOf([quickDisk(1), quickDisk(2)]);
    for (const node of nodes) node.start();
    const far = present(nodes[1], "there are two");
    const learner = () => far.life?.core.replica.status().configuration.learners[0];
    await simulation.run(() => learner() !== undefined);
    const { id } = present(learner(), "it has joined");
    void nodes[0]?.life?.core.cluster.change({ type: "demote", id });
    const untilMs = simulation.nowMs + 1000;
    await simulation.run(() => simulation.nowMs > untilMs);
    expect(learner()?.isStandby).toBe(true);
    for (const node of nodes) node.crash("kill");
    await recovered(far.disk);
    const { voters } = await started(far.disk, false);
    expect(voters.map(({ isStandby }) => isStandby)).toEqual([undefined]);
  });

  test("whose Raft log has lost the checkpoint's term can be recovered again", async () => {
    const disk = await survivor();
    await recovered(disk);
    const checkpoints = new SimulatedCheckpoints(disk);
    await checkpoints.save({ ...present(await checkpoints.load(), "it is saved"), appliedTerm: 9 });
    await expect(recovered(disk)).rejects.toThrow(DamageError);
    await recovered(disk, { acceptsDamage: true });
    expect((await started(disk, true)).found).toEqual(values);
  });

  test("outlasts a power cut if the node was killed before it synced its term", async () => {
    const disk = await survivor();
    const ports = { disk, clock: systemClock, random: new SeededRandom(1) };
    const options = { ...raftLogDefaults, fileBytes: 64 * 1024 };
    const { log } = await RaftLogStore.open(ports, options, () => undefined);
    await new Promise<void>((resolve) => {
      let written: string | undefined;
      disk.onCall = ({ operation, path }) => {
        if (operation === "write" && path.endsWith(".raft")) written = path;
        if (operation !== "sync" || path !== written) return "ok";
        resolve();
        return { hangs: true };
      };
      log.append({ hardState: { term: 9, vote: "" }, frames: [] }, () => undefined);
    });
    disk.onCall = undefined;
    const killed = disk.crash("kill");
    expect((await findRaftLog(killed, options.directory)).hardState.term).toBe(9);
    expect(await recovered(killed)).toMatchObject({ endOffset: values.length });
    expect((await started(killed.crash("lose-unsynced"), true)).found).toEqual(values);
  });

  test.each([
    ["an old", mebibyte],
    ["a recent", 4096],
  ])("with %s checkpoint has all records, in a cluster of its own", async (_, checkpointBytes) => {
    const disk = await survivor(checkpointBytes);
    const before = await readIdentity(disk);
    const result = await recovered(disk);
    expect(result).toMatchObject({ nodeId: before?.nodeId, formerClusterId: before?.clusterId });
    expect(result).toMatchObject({ startOffset: 0, endOffset: values.length });
    expect(result.clusterId).not.toBe(before?.clusterId);
    const { clusterId, found, voters } = await started(disk, true);
    expect({ clusterId, found }).toEqual({ clusterId: result.clusterId, found: values });
    expect(voters).toMatchObject([{ id: before?.nodeId, name: "n1", rpcAddr: "n1:81" }]);
  });

  test("has no note that its node has left, even if the node had left the former cluster", async () => {
    const disk = await survivor();
    const before = await readIdentity(disk);
    if (before === undefined) throw new Error("it has an identity");
    await writeIdentity(disk, { ...before, hasLeft: true });
    await recovered(disk);
    expect(await readIdentity(disk)).toMatchObject({ hasLeft: false });
  });

  test("has no note that its node has left, even after a power cut before the identity was written", async () => {
    const disk = await survivor();
    const before = await readIdentity(disk);
    if (before === undefined) throw new Error("it has an identity");
    await writeIdentity(disk, { ...before, hasLeft: true });
    const { clusterId } = await recovered(disk);
    await writeIdentity(disk, { ...before, hasLeft: true });
    const directory = await NodeDirectory.open({
      disk,
      random: new SeededRandom(9),
      isFounding: false,
      openCheckpoints: async () => Promise.resolve(new SimulatedCheckpoints(disk)),
    });
    await directory.checkpoints.load();
    expect(directory.identity).toMatchObject({ clusterId, hasLeft: false });
    await directory.close();
  });

  test("can be recovered again, before and after its first start", async () => {
    const disk = await survivor();
    const first = await recovered(disk);
    const second = await recovered(disk, { random: new SeededRandom(10) });
    expect(second.formerClusterId).toBe(first.clusterId);
    expect((await started(disk, true)).found).toEqual(values);
    const third = await recovered(disk.fork("kill"), { random: new SeededRandom(11) });
    expect(third).toMatchObject({ formerClusterId: second.clusterId, endOffset: values.length });
  });
});

test("a crash at any disk call leaves a directory of the old cluster or the new one", async () => {
  const disk = await survivor();
  const old = await readIdentity(disk);
  const forks: SimulatedDisk[] = [];
  const trial = disk.fork("kill");
  trial.onCall = () => {
    forks.push(trial.fork("lose-unsynced"), trial.fork("kill"), trial.fork("keep-some"));
    return "ok";
  };
  const result: Recovered = await recovered(trial);
  forks.push(trial.fork("lose-unsynced"));
  const { lastIndex } = await started(disk, false);
  const seen = { old: 0, new: 0 };
  for (const fork of forks) {
    fork.onCall = undefined;
    const checkpoint = await new SimulatedCheckpoints(fork).load();
    const isNew = checkpoint?.clusterId === result.clusterId;
    seen[isNew ? "new" : "old"] += 1;
    const state = await started(fork, isNew);
    if (isNew) {
      expect(state).toMatchObject({ clusterId: result.clusterId, found: values });
      expect(state.voters).toHaveLength(1);
    } else {
      expect(state).toMatchObject({ clusterId: old?.clusterId, lastIndex });
      expect(state.voters).toHaveLength(3);
    }
  }
  expect(seen.old).toBeGreaterThan(20);
  expect(seen.new).toBeGreaterThan(3);
}, 120_000);

test("after a failed disk call, recovering again succeeds", async () => {
  const disk = await survivor();
  const whole = disk.fork("kill");
  const from = whole.callCount;
  await recovered(whole);
  const callCount = whole.callCount - from;
  for (let failing = 0; failing < callCount; failing += 3) {
    const tried = disk.fork("kill");
    const first = tried.callCount;
    tried.onCall = ({ ordinal }) => (ordinal - first === failing ? "io" : "ok");
    const outcome = await recovered(tried).catch((error: unknown) => error);
    tried.onCall = undefined;
    if (outcome instanceof Error) {
      expect(outcome).toBeInstanceOf(DiskError);
      const again = await recovered(tried.fork("kill"));
      expect(again.endOffset).toBe(values.length);
    }
  }
});

describe("recovery", () => {
  async function damaged(): Promise<SimulatedDisk> {
    const disk = await survivor();
    const names = (await disk.list("raft")).filter((name) => name.endsWith(".raft"));
    const file = await disk.open(`raft/${names[0] ?? ""}`);
    await writeAll(file, 4096 + 9000, Buffer.alloc(64, 0xaa));
    await file.close();
    return disk;
  }

  test("refuses a damaged Raft log and changes nothing", async () => {
    const disk = await damaged();
    const before = await readIdentity(disk);
    await expect(recovered(disk)).rejects.toThrow(DamageError);
    expect(await readIdentity(disk)).toEqual(before);
  });

  test("loses only the records after the damage if the damage is accepted", async () => {
    const disk = await damaged();
    await disk.makeDirectory("keys/0000000000");
    const { clusterId, endOffset } = await recovered(disk, { acceptsDamage: true });
    // An index by key may name the lost records.
    expect(await disk.list("keys")).toEqual([]);
    expect(endOffset).toBeGreaterThan(5);
    expect(endOffset).toBeLessThan(values.length);
    const { simulation, nodes } = worldOf([disk]);
    nodes[0]?.start();
    await simulation.run(() => nodes[0]?.life?.core.replica.isLeader === true);
    expect(nodes[0]?.life?.core.clusterId).toBe(clusterId);
    expect(nodes[0]?.life?.core.log.bounds().endOffset).toBe(endOffset);
  });

  test("names the readable entries after the damage, and keeps their files", async () => {
    const disk = await damaged();
    const held = { identity: await readIdentity(disk) };
    const inspection = { held, faults: [{ file: "raft/1.raft" }] } as never;
    const found = await nodeReportOf("d", { disk, clock: manualClock() }, inspection);
    const nodeReport = present(found, "it has an identity");
    const { endOffset, keptDirectory } = await recovered(disk, { acceptsDamage: true });
    expect([1, 2]).toContain(values.length - endOffset - (nodeReport.stranded?.records[0] ?? 0));
    expect(droppedLines(nodeReport).join()).toMatch(
      /can still be read.*default: up to \d+ records/,
    );
    expect(verdictLines(compare([nodeReport])).join()).not.toContain("keeps all its records");
    expect(await disk.list(`${keptDirectory}/raft`)).not.toEqual([]);
  });

  test("loses nothing to damage in a file that the checkpoint covers", async () => {
    const { simulation, nodes } = worldOf([quickDisk()]);
    const node = present(nodes[0], "there is one");
    node.start();
    await simulation.run(() => node.life?.core.replica.isLeader === true);
    const { log, replica } = present(node.life, "it runs").core;
    let isDone = false;
    const write = async (): Promise<void> => {
      for (let at = 0; at < 12; at += 1) {
        await log.produce({ records: encodeRecords([{ value: Buffer.alloc(10_000) }]) });
        if (at === 9) await replica.checkpoint(true);
      }
      isDone = true;
    };
    void write();
    await simulation.run(() => isDone);
    node.crash("kill");
    node.disk.corrupt(`raft/${"1".padStart(20, "0")}.raft`, 9000, 1);
    expect(await recovered(node.disk, { acceptsDamage: true })).toMatchObject({ endOffset: 12 });
  });

  test("refuses a missing checkpoint even if damage is accepted", async () => {
    const disk = await survivor(4096);
    expect(await readWholeFile(disk, checkpointFile)).not.toHaveLength(0);
    await disk.remove(checkpointFile);
    await expect(recovered(disk, { acceptsDamage: true })).rejects.toThrow("checkpoint is missing");
  });
});

test("recovery refuses an empty directory and a full disk", async () => {
  await expect(recovered(quickDisk())).rejects.toThrow("isn't a node's data directory");
  const disk = await survivor();
  disk.capacityBytes = disk.fileSystem.usedBytes();
  await expect(recovered(disk)).rejects.toMatchObject({ code: "disk-full" });
});

describe("an entry that can't be applied", () => {
  const trimTo = (startOffset: number) => encodeCommand(frameKinds.trim, { startOffset }, 1000);
  const rewriteWith = (runs: unknown) => {
    const result = { generation: 1, bytes: 100, checksum: 1 };
    const change = { type: "rewrite", log: 0, inputs: [[0, 0]], runs, result, settings: {} };
    return encodeCommand(frameKinds.cleaning, [change], 1000);
  };
  const garbage = () => controlFrame(frameKinds.logRecords, { key: 0, term: 0 }, Buffer.from("?"));

  /** The disk of a cluster of one node. */
  async function single(): Promise<SimulatedDisk> {
    const disk = await survivor();
    await recovered(disk, { random: new SeededRandom(8) });
    const { simulation, nodes } = worldOf([disk]);
    nodes[0]?.start();
    await simulation.run(() => simulation.nowMs > 2000);
    return disk.fork("kill");
  }

  /** Runs a node until it fails. */
  async function failureOn(disk: SimulatedDisk): Promise<string | undefined> {
    const failures: Error[] = [];
    const { simulation, nodes } = worldOf([disk], mebibyte, failures);
    nodes[0]?.start();
    await simulation.run(() => failures.length > 0 || simulation.nowMs > 5000);
    return failures[0]?.message;
  }

  async function reported(disk: SimulatedDisk, beforeEntry?: number) {
    const checkpoint = await new SimulatedCheckpoints(disk).load();
    const held = { identity: await readIdentity(disk), checkpoint, raft: undefined };
    return nodeReportOf(
      "/a",
      { disk, clock: manualClock(), beforeEntry },
      { held, faults: [], lines: [] },
    );
  }

  test.each([
    ["fails halfway", "logs", badFrame],
    ["can't be decoded", "logRecords", garbage],
    ["fails in the background", "cleaning", () => rewriteWith(null)],
    ["writes other bytes than it says", "cleaning", () => rewriteWith([1, 1])],
  ])("is named and can be dropped if it %s", async (_, kind, frame) => {
    const first = await single();
    const index = await plant(first, [frame(), recordFrame("lost"), recordFrame("", 0, true)]);
    const named = `Entry ${index} of kind ${kind} can't be applied`;
    expect(await failureOn(first)).toMatch(new RegExp(`^${named}.*damage.md`));
    const disk = first.fork("kill");
    expect(await reported(disk)).toMatchObject({ badEntry: { index, kind } });
    expect(await reported(disk, index)).toMatchObject({
      badEntry: undefined,
      endOffsetMax: values.length,
      dropped: { kinds: { [kind]: 1, records: 2 }, records: { 0: 2 }, erasureCount: 1 },
    });
    await expect(recovered(disk)).rejects.toThrow(named);
    await expect(recovered(disk, { beforeEntry: index + 1 })).rejects.toThrow(named);
    expect(await recovered(disk, { beforeEntry: index })).toMatchObject({ logs: [] });
    expect((await started(disk, true)).found).toEqual(values);
  });

  test("leaves no state that a checkpoint could save", async () => {
    const replay = await Replay.open({ disk: quickDisk(), clock: manualClock() }, emptyCheckpoint);
    const entry = { index: 1, term: 1, kind: "command", data: badFrame() } as const;
    await expect(async () => replay.apply(entry)).rejects.toThrow("Entry 1 of kind logs");
    expect(replay.has(1)).toBe(true);
    await expect(replay.finish()).rejects.toThrow("Entry 1 of kind logs");
  });

  test("doesn't hide the trims before it from a node report", async () => {
    const disk = await survivor();
    const index = await plant(disk, [trimTo(20), badFrame()]);
    expect(await reported(disk, index + 1)).toMatchObject({ startOffset: 20, endOffset: 20 });
  });

  test("is dropped with its files kept, even after a crash at any disk call", async () => {
    const disk = await survivor(4096);
    const beforeEntry = await plant(disk, [badFrame(), recordFrame("lost")]);
    const names = (await disk.list("raft")).filter((name) => name.endsWith(".raft"));
    const bytesIn = async (from: SimulatedDisk, directory: string) =>
      Buffer.concat(
        await Promise.all(names.map(async (name) => readWholeFile(from, `${directory}/${name}`))),
      );
    const old = await bytesIn(disk, "raft");
    const forks: SimulatedDisk[] = [];
    disk.onCall = ({ ordinal }) => {
      forks.push(disk.fork(ordinal % 2 === 0 ? "lose-unsynced" : "keep-some"));
      return "ok";
    };
    const { clusterId, formerClusterId } = await recovered(disk, { beforeEntry });
    for (const fork of forks) {
      fork.onCall = undefined;
      const isDone = (await new SimulatedCheckpoints(fork).load())?.clusterId === clusterId;
      const again = recovered(fork, { beforeEntry });
      await (isDone ? expect(again).rejects.toThrow("recovered already") : again);
      expect(old.equals(await bytesIn(fork, `damaged/${formerClusterId}/raft`))).toBe(true);
      expect(await started(fork, true)).toMatchObject({ clusterId, found: values });
    }
  }, 120_000);

  test("leaves files that erasures wait for, and that a second recovery keeps", async () => {
    const first = await survivor();
    await recovered(first, { beforeEntry: await plant(first, [badFrame()]) });
    const { simulation, nodes } = worldOf([first]);
    nodes[0]?.start();
    await simulation.run(() => simulation.nowMs > 2000);
    expect(await nodes[0]?.life?.core.replica.disk.wipeState()).toMatchObject({
      obstacle: "damaged",
    });
    const disk = first.fork("kill");
    const beforeEntry = await plant(disk, [badFrame()]);
    await recovered(disk, { beforeEntry, random: new SeededRandom(10) });
    expect(await disk.list("damaged")).toHaveLength(2);
  });

  test("stays if the index is wrong, or the disk has no room for the copy", async () => {
    const disk = await survivor();
    const beforeEntry = await plant(disk, [badFrame()]);
    await expect(recovered(disk, { beforeEntry: 9999 })).rejects.toThrow(
      `last entry is ${beforeEntry}`,
    );
    await expect(recovered(disk, { beforeEntry: 2 })).rejects.toThrow("can't be 2");
    disk.capacityBytes = disk.fileSystem.usedBytes() + 4 * mebibyte + 60_000;
    await expect(recovered(disk, { beforeEntry })).rejects.toMatchObject({ code: "disk-full" });
    expect(await disk.list("damaged")).toEqual([]);
  });
});

describe("a node report", () => {
  const member = (id: string) => ({ id, name: id, rpcAddr: "", httpAddr: "" });
  const nodeReport = (
    nodeId: string,
    lastTerm: number,
    lastIndex: number,
    voters = 3,
  ): NodeReport => ({
    directory: `/${nodeId}`,
    nodeId,
    name: nodeId,
    clusterId: "c",
    role: "voter",
    term: lastTerm,
    lastIndex,
    lastTerm,
    commitIndex: 0,
    startOffset: 0,
    endOffset: 0,
    endOffsetMax: 0,
    logs: [],
    damage: [],
    learners: [],
    voters: ["a", "b", "c", "d", "e"].slice(0, voters).map(member),
  });

  test("orders survivors as Raft does: by the last term, then by the length of the log", () => {
    const { best, order } = compare([
      nodeReport("a", 2, 90),
      nodeReport("b", 3, 4),
      nodeReport("c", 3, 5),
    ]);
    expect(best?.nodeId).toBe("c");
    expect(order.map(({ nodeId }) => nodeId)).toEqual(["c", "b", "a"]);
    expect(isFurther(nodeReport("b", 3, 4), nodeReport("a", 2, 90))).toBe(true);
    expect(isFurther(nodeReport("b", 3, 4), nodeReport("c", 3, 4))).toBe(false);
    expect(isFurther(nodeReport("a", 2, 90), nodeReport("b", 3, 4))).toBe(false);
  });

  test("warns of an outvoted member, and prefers another with the same Raft log", async () => {
    const disk = await survivor();
    const identity = present(await readIdentity(disk), "it has an identity");
    const checkpoint = await new SimulatedCheckpoints(disk).load();
    const inspection = { held: { identity, checkpoint, raft: undefined }, faults: [], lines: [] };
    const look = async (): Promise<NodeReport> =>
      present(
        await nodeReportOf("/a", { disk, clock: manualClock() }, inspection),
        "it's a node's",
      );
    const plain = await look();
    await saveDifference({ disk, identity }, "outvoted.json", {
      index: 1,
      parts: [],
      sides: [],
      verdict: "outvoted",
    });
    const outvoted = await look();
    expect(compare([outvoted, plain]).best).toBe(plain);
    expect(verdictLines(compare([outvoted])).join()).toContain("was outvoted");
    expect(verdictLines(compare([plain])).join()).not.toContain("outvoted");
  });

  test("prefers an undamaged directory among those with the same Raft log", () => {
    const damage = [{ file: "logs/0000000001/0.log", position: 0, what: "the file is missing" }];
    const damaged = { ...nodeReport("a", 3, 5), commitIndex: 5, damage };
    expect(compare([damaged, nodeReport("b", 3, 5)]).best?.nodeId).toBe("b");
    expect(compare([damaged, nodeReport("b", 3, 4)]).best?.nodeId).toBe("a");
  });

  test.each([
    [["a"], 1, true],
    [["a"], 2, false],
    [["a"], 3, false],
    [["a", "b"], 3, true],
    [["a", "b"], 4, false],
    [["a", "b", "c"], 4, true],
    [["a", "b"], 5, false],
    [["a", "b", "c"], 5, true],
  ])(
    "says whether %j of %i voters have every acknowledged record: %s",
    (ids, voters, isComplete) => {
      const all = ids.map((id) => nodeReport(id, 1, 1, voters));
      const comparison = compare(all);
      expect(comparison.isComplete).toBe(isComplete);
      expect(comparison.missing).toHaveLength(voters - ids.length);
      const [first, ...rest] = all;
      const fault = { file: "raft", position: 0, what: "damaged" };
      const damagedOne = first === undefined ? [] : [{ ...first, damage: [fault] }];
      expect(compare([...damagedOne, ...rest]).isComplete).toBe(false);
    },
  );

  test("is read from a report, and other text is refused", () => {
    const report = JSON.stringify({ directories: [nodeReport("a", 1, 1)] });
    expect(parseNodeReports(report)).toEqual([nodeReport("a", 1, 1)]);
    const badLogs = JSON.stringify({ directories: [{ ...nodeReport("a", 1, 1), logs: [null] }] });
    for (const text of ["", "{}", "[]", '{"directories":[{}]}', '{"directories":1}', badLogs]) {
      expect(parseNodeReports(text)).toBeUndefined();
    }
  });
});
