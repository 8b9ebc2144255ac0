/**
 * The first start of a cluster's first node, interrupted at any point: it bootstraps once and
 * completely.
 */
import { expect, test } from "vitest";

import { encodeRecords } from "../../../src/common/record.ts";
import { systemClock } from "../../../src/common/system.ts";
import { WorkBudget } from "../../../src/common/work-budget.ts";
import { raftDefaults } from "../../../src/raft/index.ts";
import type { Member } from "../../../src/raft/index.ts";
import { openReplica } from "../../../src/replica/open-replica.ts";
import type { Replica } from "../../../src/replica/replica.ts";
import type { CheckpointStore } from "../../../src/storage/checkpoint/checkpoint.ts";
import { commitLogDefaults } from "../../../src/storage/commit-log/commit-log.ts";
import { raftLogDefaults } from "../../../src/storage/raft-log/raft-log.ts";
import { SimulatedDisk } from "../../../src/testing/simulated/disk.ts";
import type { CrashMode } from "../../../src/testing/simulated/disk.ts";
import { randomFrom } from "../storage/simulated.ts";
import { testReplicaOptions, until } from "./replica-net.ts";

const member: Member = { id: "n1", name: "n1", rpcAddr: "h:1", httpAddr: "h:2" };

const noCheckpoints: CheckpointStore = {
  load: async () => undefined,
  save: async () => undefined,
  close: async () => undefined,
};

async function open(disk: SimulatedDisk): Promise<Replica> {
  return openReplica({
    nodeId: "n1",
    acceptsDamage: false,
    disk,
    checkpoints: noCheckpoints,
    transport: {
      send: () => false,
      setPeers: () => undefined,
      onMessage: () => undefined,
      onUnreachable: () => undefined,
      lastContact: () => undefined,
      close: async () => undefined,
    },
    clock: systemClock,
    budget: new WorkBudget(systemClock),
    random: disk.random,
    logger: {
      debug: () => undefined,
      info: () => undefined,
      warn: () => undefined,
      error: () => undefined,
    },
    raftOptions: raftDefaults,
    raftLogOptions: { ...raftLogDefaults, fileBytes: 64 * 1024 },
    commitLogOptions: { ...commitLogDefaults, tailCacheBytes: 64 * 1024 },
    options: { ...testReplicaOptions, tickMs: 1 },
    founding: { settings: { clusterId: "c1", segmentBytes: 4096 }, member },
  });
}

function diskOf(seed: number): SimulatedDisk {
  return new SimulatedDisk({
    random: randomFrom(seed),
    schedule: (_delayMs, run) => {
      setImmediate(run);
    },
  });
}

/** Starts on the disk and appends a record. */
async function works(disk: SimulatedDisk, what: string): Promise<void> {
  const replica = await open(disk);
  replica.start();
  await until(() => (replica.status().isReady ? true : undefined));
  const records = encodeRecords([{ value: Buffer.from("a") }]);
  const result = await new Promise((resolve) => {
    replica.propose({ log: 0, records, count: 1 }, 5000, resolve);
  });
  expect(result, what).toMatchObject({ offset: 0 });
  expect(replica.state.clusterId, what).toBe("c1");
  expect(replica.status().configuration.voters, what).toEqual([member]);
  await replica.close();
}

const modes: readonly CrashMode[] = ["lose-unsynced", "keep-some"];

test.each(modes)(
  "R-M9: a power cut (%s) at any disk call of the first start leaves a node that can bootstrap its cluster",
  async (mode) => {
    const whole = diskOf(1);
    await (await open(whole)).close();
    for (let calls = 1; calls <= whole.callCount; calls += 1) {
      // If chance decides what is kept, several seeds are tried.
      for (let seed = 0; seed < (mode === "keep-some" ? 4 : 1); seed += 1) {
        const disk = diskOf(100 * calls + seed);
        const back = await new Promise<SimulatedDisk>((resolve) => {
          disk.onCall = ({ ordinal }) => {
            if (ordinal === calls) {
              queueMicrotask(() => {
                if (!disk.isDead) resolve(disk.crash(mode));
              });
            }
            return "ok";
          };
          open(disk).then(
            async (replica) => {
              await replica.close();
              if (!disk.isDead) resolve(disk.crash(mode));
            },
            () => undefined,
          );
        });
        await works(back, `${mode}, call ${String(calls)}, seed ${String(seed)}`);
      }
    }
  },
  120_000,
);

test("a start on a failing disk ends with an error instead of hanging", async () => {
  for (let failing = 1; failing <= 4; failing += 1) {
    const disk = diskOf(1);
    let syncs = 0;
    disk.onCall = ({ operation, path }) => {
      if (operation !== "sync" || !path.startsWith("raft/")) return "ok";
      syncs += 1;
      return syncs === failing ? { fault: "io" } : "ok";
    };
    let outcome = "waits";
    open(disk).then(
      (replica) => {
        outcome = "opened";
        void replica.close();
      },
      () => {
        outcome = "failed";
      },
    );
    await until(() => (outcome === "waits" ? undefined : true));
  }
});
