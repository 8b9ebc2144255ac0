/**
 * Replicas that share a volume, in virtual time. Each runs the real `SlotHost` with whole simulated
 * nodes. As under Compose, a new container gets a new address, and one name leads to all of them.
 */
import { expect } from "vitest";

import { nodeOptions } from "../../../../src/agent/options/options.ts";
import { SlotHost } from "../../../../src/agent/slots/slot-host.ts";
import type { SlotAssignment, SlotNode } from "../../../../src/agent/slots/slot-host.ts";
import { Volume } from "../../../../src/agent/slots/volume.ts";
import { present } from "../../../../src/common/assert.ts";
import { sleep } from "../../../../src/common/clock.ts";
import { encodeRecords } from "../../../../src/common/record.ts";
import { everyLog } from "../../../../src/security/log-scope.ts";
import type { Finding } from "../../../../src/service/explain/types.ts";
import { SeededRandom } from "../../../../src/testing/seeded-random.ts";
import { SimulatedDisk } from "../../../../src/testing/simulated/disk.ts";
import type { CrashMode } from "../../../../src/testing/simulated/disk.ts";
import { SimulatedNetwork } from "../../../../src/testing/simulated/network.ts";
import { SimulatedNode } from "../../../../src/testing/simulated/node.ts";
import { SimulatedProcess } from "../../../../src/testing/simulated/process.ts";
import { Simulation } from "../../../../src/testing/simulation.ts";
import { DiskUser, SharedDisk } from "./shared-disk.ts";

const service = "service:8400";
/** The unit of the hosts' waits. A rescue starts after 16 of them, and a deletion after 52. */
export const timeoutMs = 200;
/** Smaller than the options allow, because each start fills a file of the Raft log with zeros. */
const sizes = { maxRecordBytes: 1024, raftLogFileBytes: 64 * 1024, checkpointBytes: 64 * 1024 };

interface Tenant extends SlotNode {
  readonly simulated: SimulatedNode;
}

export class ComposeWorld {
  readonly simulation = new Simulation(setImmediate);
  readonly random: SeededRandom;
  readonly network: SimulatedNetwork;
  readonly shared: SharedDisk;
  readonly acknowledged = new Map<number, string>();
  /** The log events of all hosts. */
  readonly events: string[] = [];
  replicas: Replica[] = [];
  /** Called before each change of the disk, and each request to remove a member. */
  onStep: (step: string, by: "host" | "node") => void = () => undefined;
  /** Findings that the hosts get in addition to the real ones. */
  findings: readonly Finding[] = [];
  hostCount = 0;
  /** In seconds. 0 removes no dead members. */
  deadServerAfter = 0;
  /** The free space below which nodes refuse appends, and which new slots must leave. */
  reserveBytes = 128 * 1024;

  /** @param earlier A world whose volume this one starts with. */
  constructor(seed = 1, earlier?: ComposeWorld) {
    this.random = new SeededRandom(seed);
    this.network = new SimulatedNetwork(this.simulation, this.random);
    const schedule = (delayMs: number, run: () => void): void =>
      void this.simulation.schedule(delayMs, run);
    const content = earlier?.shared.disk.fork("kill").fileSystem;
    this.shared = new SharedDisk(new SimulatedDisk({ random: this.random, schedule }, content));
    this.hostCount = earlier?.hostCount ?? 0;
    for (const [offset, text] of earlier?.acknowledged ?? []) this.acknowledged.set(offset, text);
  }

  add(count = 1): Replica[] {
    const added = Array.from({ length: count }, () => new Replica(this));
    this.replicas.push(...added);
    return added;
  }

  replica(at: number): Replica {
    return present(this.replicas.at(at), "there is such a replica");
  }

  crash(mode: CrashMode): void {
    for (const replica of this.replicas) replica.kill();
    this.shared.crash(mode);
  }

  async pass(ms: number): Promise<void> {
    await this.done(sleep(new SimulatedProcess(this.simulation), ms));
  }

  async done<T>(work: Promise<T>): Promise<T> {
    let isOver = false;
    void work.catch(() => undefined).finally(() => (isOver = true));
    await this.until("the work ends", () => isOver);
    return work;
  }

  async until(what: string, isSo: () => boolean, msMax = 120_000): Promise<void> {
    const endMs = this.simulation.nowMs + msMax;
    let lookedMs = -Infinity;
    await this.simulation.run(() => {
      const { nowMs } = this.simulation;
      if (nowMs < lookedMs + 20) return false;
      lookedMs = nowMs;
      return isSo() || nowMs > endMs;
    });
    expect(isSo(), `${what}. Events: ${this.events.join(", ")}`).toBe(true);
  }

  async bytesOf(path: string): Promise<number> {
    const { disk } = this.shared;
    const file = await disk.open(path).catch(() => undefined);
    if (file !== undefined) return file.size().finally(async () => file.close());
    const names = await disk.list(path).catch(() => []);
    const all = await Promise.all(names.map(async (name) => this.bytesOf(`${path}/${name}`)));
    return all.reduce((sum, bytes) => sum + bytes, 0);
  }

  get slotNames(): string[] {
    return [...this.shared.disk.fileSystem.root.current.keys()].sort();
  }

  /** True if the replicas' own nodes are the whole cluster, and the volume has nothing else. */
  get isSettled(): boolean {
    const count = this.replicas.length;
    return (
      this.slotNames.length === count &&
      this.replicas.every(({ core, host }) => {
        const status = core?.replica.status();
        if (status === undefined || status.leaderId === null) return false;
        const { voters, learners } = status.configuration;
        const members = [...voters, ...learners];
        return (
          members.length === count &&
          members.some(({ id }) => id === host.node?.id) &&
          voters.length >= count - 1 + (count % 2) &&
          status.commitIndex >= status.configurationIndex
        );
      })
    );
  }

  /** Waits until that is so, appends a record, and checks every replica's copy of the log. */
  async settle(): Promise<void> {
    await this.until("the replicas are the whole cluster", () => this.isSettled);
    await this.append();
    await this.pass(300);
    for (const { core } of this.replicas) {
      for (const [offset, text] of this.acknowledged) {
        const record = await this.done(present(core, "the node runs").log.read(offset));
        expect(String(record.value)).toBe(text);
      }
    }
  }

  async append(): Promise<void> {
    const text = `record ${this.acknowledged.size}`;
    const request = { records: encodeRecords([{ value: Buffer.from(text) }]), count: 1 };
    const { log } = present(this.replica(0).core, "the node runs");
    const receipt = await this.done(log.produce(request, { relay: true }));
    this.acknowledged.set((receipt as { offset: number }).offset, text);
  }

  /** Stops replicas as with SIGTERM. */
  async stop(replicas = this.replicas): Promise<void> {
    await this.done(Promise.all(replicas.map(async (replica) => replica.stop())));
  }
}

export class Replica {
  readonly name: string;
  readonly host: SlotHost<Tenant>;
  failure: Error | undefined;
  readonly #world: ComposeWorld;
  readonly #process: SimulatedProcess;
  readonly #user: DiskUser;
  readonly #volume: Volume;
  readonly #nodes = new Set<SimulatedNode>();

  constructor(world: ComposeWorld) {
    this.#world = world;
    this.name = `r${(world.hostCount += 1)}`;
    this.#process = new SimulatedProcess(world.simulation);
    this.#user = new DiskUser(world.shared);
    this.#user.onStep = (step) => world.onStep(step, "host");
    this.#volume = new Volume({ diskAt: (path) => this.#user.at(path), random: world.random });
    const note = (_: object, event: string): void => void world.events.push(event);
    this.host = new SlotHost({
      volume: this.#volume,
      sizes: {
        ...sizes,
        reserveBytes: world.reserveBytes,
        bytesOf: async (slot) => world.bytesOf(slot),
      },
      startNode: async (tenancy) => this.#start(tenancy),
      clock: this.#process,
      logger: { debug: () => undefined, info: note, warn: note, error: note },
      electionTimeoutMs: timeoutMs,
    });
    void this.host.failed.then((error) => (this.failure = error));
  }

  get core() {
    return this.host.node?.simulated.life?.core;
  }

  async stop(): Promise<void> {
    await this.host.close();
    this.kill();
  }

  kill(): void {
    this.#process.end();
    this.#user.kill();
    for (const node of this.#nodes) node.crash("kill");
    this.#world.replicas = this.#world.replicas.filter((replica) => replica !== this);
  }

  pause(): void {
    this.#process.pause();
    for (const node of this.#nodes) node.pause();
  }

  resume(): void {
    this.#process.resume();
    for (const node of this.#nodes) node.resume();
  }

  /** A slot's data directory, with the one call that a simulated node needs beside the port. */
  #diskOf(slot: string): SimulatedDisk {
    const user = new DiskUser(this.#world.shared);
    user.onStep = (step) => this.#world.onStep(step, "node");
    const crash = (): SimulatedDisk => {
      user.kill();
      return this.#diskOf(slot);
    };
    return { ...user.at(`${slot}/data`), crash } as unknown as SimulatedDisk;
  }

  async #start({ slot, isGuest, mayForm, signal }: SlotAssignment): Promise<Tenant> {
    const world = this.#world;
    const name = isGuest ? `guest${(world.hostCount += 1)}` : this.name;
    const addresses = { rpcAddr: `${name}:8400`, httpAddr: `${name}:5000`, join: [service] };
    const timing = { formation: mayForm, formationSettleMs: 200, shutdownTimeoutMs: 5000 };
    const { deadServerAfter } = world;
    const resolve = async (address: string): Promise<string[]> =>
      address === service
        ? [...world.replicas.map((one) => `${one.name}:8400`), ...(await this.#volume.addresses())]
        : [address];
    let fail: (error: Error) => void = () => undefined;
    const failed = new Promise<Error>((report) => (fail = report));
    const simulated = new SimulatedNode({
      ...world,
      disk: this.#diskOf(slot),
      options: {
        ...nodeOptions({ nodeName: name, deadServerAfter, ...addresses, ...timing }, name),
        ...sizes,
        diskFreeBytesMin: world.reserveBytes,
        // Reads go to the disk, so that they find damage.
        tailCacheBytes: 0,
      },
      adjust: (parts) => ({ ...parts, resolve }),
      onFailed: (_, error) => fail(error),
    });
    this.#nodes.add(simulated);
    simulated.start();
    while (simulated.life === undefined) {
      if (!simulated.isRunning) throw await failed;
      await sleep(this.#process, 5, signal);
    }
    const core = () => present(simulated.life, "the node runs").core;
    return {
      simulated,
      failed,
      id: simulated.id,
      rpcAddr: addresses.rpcAddr,
      status: async () => core().cluster.status(),
      explain: async () => {
        const explanation = await core().cluster.explain();
        return { ...explanation, findings: [...explanation.findings, ...world.findings] };
      },
      close: async () => simulated.stop({ leaves: !isGuest }),
      dismiss: async (id) => {
        world.onStep("dismiss", "host");
        await core().call("leave", { id }, { scope: everyLog });
      },
    };
  }
}
