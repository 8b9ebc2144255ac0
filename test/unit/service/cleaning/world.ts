/** A log in a simulated cluster, which tests compact and erase through the nodes' services. */
import { onTestFinished, vi } from "vitest";

import { NodeCore } from "../../../../src/agent/node-core.ts";
import type { LogSettings } from "../../../../src/common/api/log-description.ts";
import type { In, Name } from "../../../../src/common/api/operations.ts";
import { isStub } from "../../../../src/common/api/cleaning/removal.ts";
import { decodeBatch, encodeRecords } from "../../../../src/common/record.ts";
import type { NewContent } from "../../../../src/common/record.ts";
import { everyLog } from "../../../../src/security/log-scope.ts";
import { TestCluster } from "../../../../src/testing/index.ts";
import type { TestNode } from "../../../../src/testing/index.ts";
import type { SimulatedDisk } from "../../../../src/testing/simulated/disk.ts";

export const hourMs = 3_600_000;

/** `key=value`, or a value without a key. */
export function recordOf(text: string): NewContent {
  const [key, value] = text.split("=");
  return value === undefined
    ? { value: Buffer.from(text) }
    : { key: key ?? "", value: Buffer.from(value) };
}

export function coreOf(node: TestNode | undefined): NodeCore {
  if (node?.life === undefined) throw new Error("the node runs");
  return node.life.core;
}

/** A test's node hides its disk, so this notes the disks as the nodes start. */
const disks = new WeakMap<NodeCore, unknown>();
const open = NodeCore.open.bind(NodeCore);

export function diskOf(node: TestNode): SimulatedDisk {
  return disks.get(coreOf(node)) as SimulatedDisk;
}

export async function start(
  settings: LogSettings,
  { nodes = 3, log = "users", seed = 1, memoryBytes = 2 ** 26, options = {} } = {},
  startCluster = async (): Promise<TestCluster> => TestCluster.start({ nodes, seed }),
) {
  const opening = vi.spyOn(NodeCore, "open").mockImplementation(async (parts) => {
    const opened = await open({
      ...parts,
      options: { ...parts.options, ...options, compactionMemoryBytes: memoryBytes },
    });
    disks.set(opened, parts.directory.disk);
    return opened;
  });
  onTestFinished(() => opening.mockRestore());
  const cluster = await startCluster();
  onTestFinished(async () => cluster.close());
  const core = (): NodeCore => coreOf(cluster.leader());
  const run = async <T>(work: Promise<T>): Promise<T> => {
    let isOver = false;
    const ending = work.finally(() => (isOver = true));
    ending.catch(() => undefined);
    await cluster.until(() => isOver, { timeoutMs: 2 * hourMs });
    return ending;
  };
  const call = async <N extends Name>(name: N, request: In<N>) =>
    run(core().call(name, request, { scope: everyLog }));
  const { id } = (await call("putLog", { log, settings })).log;
  const filesOf = async (node: TestNode, directory = ""): Promise<string[]> => {
    const disk = diskOf(node);
    const paths = (await run(disk.list(directory))).map((name) =>
      directory ? `${directory}/${name}` : name,
    );
    const found: string[] = [];
    for (const path of paths) {
      found.push(...(disk.snapshotBytes(path) === undefined ? await filesOf(node, path) : [path]));
    }
    return found;
  };
  const world = {
    cluster,
    core,
    run,
    call,
    id,
    filesOf,
    set: async (changed: LogSettings) => call("putLog", { log, settings: changed, force: true }),
    describe: async () => call("findLog", { log }),
    async add(...records: (string | NewContent)[]) {
      const contents = records.map((one) => (typeof one === "string" ? recordOf(one) : one));
      return run(
        core()
          .logs.records(id)
          .produce({ records: encodeRecords(contents) }),
      );
    },
    /** What a node has, as `offset:key=value`. */
    async read(node = cluster.leader(), more = {}): Promise<string[]> {
      const request = { from: { kind: "earliest" }, follow: false, ...more } as const;
      const found: string[] = [];
      const reading = async (): Promise<void> => {
        for await (const batch of coreOf(node).logs.records(id).stream(request)) {
          for (const record of decodeBatch(batch)) {
            const text = `${record.key === undefined ? "" : `${record.key}=`}${record.value.toString()}`;
            found.push(`${record.offset}:${isStub(record) ? "stub" : text}`);
          }
        }
      };
      await run(reading());
      return found;
    },
    async compact() {
      let answer = await call("compactLog", { log, waitMs: 30_000 });
      while (!answer.isDone)
        answer = await call("compactLog", { log, offset: answer.offset, waitMs: 30_000 });
      return answer;
    },
    erase: async (key: string | Uint8Array) => call("erase", { log, key }),
    erasures: async (isPassive = false) =>
      (await call("listErasures", { log, isPassive })).erasures,
    /** Waits for the erasures as a program would. */
    async untilErased(state = "done") {
      for (let tries = 0; tries < 300; tries += 1) {
        if ((await world.erasures()).every((erasure) => erasure.state === state)) return;
        await cluster.advance(200);
      }
      throw new Error(`not ${state}: ${JSON.stringify(await world.erasures())}`);
    },
    /** The files of all running nodes that have a text, now or after a power cut. */
    async filesWith(text: string): Promise<string[]> {
      const found: string[] = [];
      for (const node of cluster.nodes.filter(({ life }) => life !== undefined)) {
        const disk = diskOf(node);
        for (const path of await filesOf(node)) {
          const images = [disk.snapshotBytes(path), disk.durableBytes(path)];
          if (images.some((bytes) => bytes?.includes(text))) found.push(`${node.name}/${path}`);
        }
      }
      return found;
    },
  };
  return world;
}
