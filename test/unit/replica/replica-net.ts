/**
 * Whole replicas (core, both logs, state machine) over an in-memory transport and simulated disks,
 * on the real clock, for tests of the loop itself.
 */
import type { ProglogError } from "../../../src/common/errors.ts";
import type { Random } from "../../../src/common/random.ts";
import { decodeBatch, encodeRecords } from "../../../src/common/record.ts";
import { systemClock } from "../../../src/common/system.ts";
import { WorkBudget } from "../../../src/common/work-budget.ts";
import { raftDefaults } from "../../../src/raft/index.ts";
import type { Member, Message } from "../../../src/raft/index.ts";
import { openReplica } from "../../../src/replica/open-replica.ts";
import { replicaDefaults } from "../../../src/replica/options.ts";
import type { ReplicaOptions } from "../../../src/replica/options.ts";
import type { Appended } from "../../../src/replica/proposals.ts";
import type { Replica } from "../../../src/replica/replica.ts";
import type {
  SnapshotPart,
  SnapshotRequest,
} from "../../../src/replica/snapshot/snapshot-parts.ts";
import { SnapshotReceiver } from "../../../src/replica/snapshot/snapshot-receiver.ts";
import type { Transport } from "../../../src/replica/transport.ts";
import type { Checkpoint, CheckpointStore } from "../../../src/storage/checkpoint/checkpoint.ts";
import { commitLogDefaults } from "../../../src/storage/commit-log/commit-log.ts";
import { raftLogDefaults } from "../../../src/storage/raft-log/raft-log.ts";
import { SimulatedDisk, scheduleOn } from "../../../src/testing/simulated/disk.ts";

const mebibyte = 1024 * 1024;

/** Options for tests. A node takes these from its own options. */
export const testReplicaOptions: ReplicaOptions = {
  ...replicaDefaults,
  newestRecordBytes: 65_536,
  tickMs: 5,
  electionTicks: 40,
  pendingBytesMax: 64 * mebibyte,
  checkpointBytes: 64 * mebibyte,
  keepBytes: 64 * mebibyte,
  diskFreeBytesMin: 0,
};

/** A small linear congruential generator: the same seed gives the same choices. */
export function seededRandom(seed: number): Random {
  let state = seed >>> 0;
  const next = (): number => {
    state = (Math.imul(state, 1664525) + 1013904223) >>> 0;
    return state / 2 ** 32;
  };
  const hex = (): string => Math.floor(next() * 16).toString(16);
  return {
    next,
    uuid: () => "xxxxxxxx-xxxx-4xxx-8xxx-xxxxxxxxxxxx".replace(/x/g, hex),
  };
}

class MemoryTransport implements Transport {
  receive: (message: Message) => void = () => undefined;
  readonly #net: ReplicaNet;
  readonly #heard = new Map<string, number>();

  constructor(net: ReplicaNet) {
    this.#net = net;
  }

  send(message: Message): boolean {
    return this.#net.deliver(message);
  }

  setPeers(): void {
    // Every node of the net can reach every other one.
  }

  onMessage(receive: (message: Message) => void): void {
    this.receive = (message) => {
      this.#heard.set(message.from, systemClock.now());
      receive(message);
    };
  }

  onUnreachable(): void {
    // Nothing is in flight for longer than a turn.
  }

  lastContact(peer: string): number | undefined {
    return this.#heard.get(peer);
  }

  async close(): Promise<void> {
    // There is nothing to close.
  }
}

/** A checkpoint store that is durable at once: its last complete save survives a crash. */
class MemoryCheckpoints implements CheckpointStore {
  saved: Checkpoint | undefined;
  #isClosed = false;

  async load(): Promise<Checkpoint | undefined> {
    this.#isClosed = false;
    return this.saved;
  }

  async save(checkpoint: Checkpoint): Promise<void> {
    if (this.#isClosed) throw new Error("the checkpoint store is closed");
    this.saved = checkpoint;
  }

  async close(): Promise<void> {
    this.#isClosed = true;
  }
}

interface Host {
  disk: SimulatedDisk;
  checkpoints: MemoryCheckpoints;
  transport: MemoryTransport;
  replica: Replica | undefined;
}

export class ReplicaNet {
  /** The disk format that a node founds the cluster with, and raises an older one to. */
  format = 12;
  readonly members: Member[] = [];
  readonly #hosts = new Map<string, Host>();
  readonly #random: Random;
  readonly #options: ReplicaOptions;
  readonly #cut = new Set<string>();
  /** A transfer of a snapshot breaks after this many parts. */
  snapshotPartsMax = Infinity;
  /** Called for each message. Returns false to lose it. */
  passes: (message: Message) => boolean = () => true;
  /** Called with +1 and -1 when a transfer of a snapshot starts and ends. */
  onFetch: (change: 1 | -1) => void = () => undefined;
  /** Awaited before each part of a snapshot is handed over. */
  beforePart: () => Promise<void> = async () => undefined;
  snapshotParts = 0;
  /** The cluster's segment size. It's fixed once the first node has started. */
  segmentBytes = mebibyte;

  constructor(count: number, seed: number, options: Partial<ReplicaOptions> = {}) {
    this.#random = seededRandom(seed);
    this.#options = { ...testReplicaOptions, ...options };
    for (let ordinal = 0; ordinal < count; ordinal += 1) this.addMember();
  }

  /** Adds an empty node that isn't a member of the cluster yet. */
  addMember(): Member {
    const ordinal = this.members.length;
    const id = `n${String(ordinal + 1)}`;
    const member = {
      id,
      name: id,
      rpcAddr: `127.0.0.1:${String(ordinal + 1)}`,
      httpAddr: `127.0.0.1:${String(1000 + ordinal)}`,
    };
    this.members.push(member);
    const disk = new SimulatedDisk({
      random: this.#random,
      schedule: scheduleOn(systemClock),
      latencyMsMax: 0,
    });
    const transport = new MemoryTransport(this);
    const checkpoints = new MemoryCheckpoints();
    this.#hosts.set(id, { disk, checkpoints, transport, replica: undefined });
    return member;
  }

  /** Opens and starts a node. The first one founds the cluster. */
  async start(id: string): Promise<Replica> {
    const host = this.#host(id);
    const member = this.members.find((candidate) => candidate.id === id);
    if (member === undefined) throw new Error(`no member ${id}`);
    const settings = { clusterId: "c1", segmentBytes: this.segmentBytes, format: this.format };
    const isFounder = id === this.members[0]?.id;
    const replica = await openReplica({
      nodeId: id,
      acceptsDamage: false,
      disk: host.disk,
      checkpoints: host.checkpoints,
      transport: host.transport,
      clock: systemClock,
      budget: new WorkBudget(systemClock),
      random: this.#random,
      logger: silent,
      raftOptions: raftDefaults,
      raftLogOptions: { ...raftLogDefaults, fileBytes: 256 * 1024 },
      commitLogOptions: { ...commitLogDefaults, tailCacheBytes: 64 * 1024 },
      options: { ...this.#options, formatMin: this.format },
      ...(isFounder ? { founding: { settings, member } } : {}),
    });
    host.replica = replica;
    replica.start(
      new SnapshotReceiver({
        disk: host.disk,
        logs: replica.logs,
        checkpoints: host.checkpoints,
        source: (peer, request) => this.#snapshotOf(peer.id, request),
        sources: (peer) => this.members.filter((candidate) => candidate.id === peer),
        clock: systemClock,
        logger: silent,
        onReceived: () => undefined,
        signal: new AbortController().signal,
      }),
    );
    return replica;
  }

  /** The parts of a snapshot, copied as on the wire. Breaks after `snapshotPartsMax` of them. */
  async *#snapshotOf(id: string, request: SnapshotRequest): AsyncGenerator<SnapshotPart> {
    let parts = 0;
    this.onFetch(1);
    try {
      for await (const part of this.replica(id).snapshot(request)) {
        if (parts >= this.snapshotPartsMax) throw new Error("the transfer broke");
        parts += 1;
        this.snapshotParts += 1;
        await this.beforePart();
        yield part;
      }
    } finally {
      this.onFetch(-1);
    }
  }

  /** Ends a node like a power cut. */
  crash(id: string): void {
    const host = this.#host(id);
    const { replica } = host;
    host.replica = undefined;
    replica?.ioFailed(new Error("power cut"));
    host.disk = host.disk.crash("lose-unsynced");
  }

  replica(id: string): Replica {
    const { replica } = this.#host(id);
    if (replica === undefined) throw new Error(`${id} is down`);
    return replica;
  }

  cut(id: string): void {
    this.#cut.add(id);
  }

  /** The disk of a node, to cause faults on. After a crash it's a different one. */
  disk(id: string): SimulatedDisk {
    return this.#host(id).disk;
  }

  /** The last checkpoint that a node saved. */
  checkpoint(id: string): Checkpoint | undefined {
    return this.#host(id).checkpoints.saved;
  }

  /** Replaces the newest checkpoint with an older one, as damage may do. */
  loseCheckpoint(id: string, older: Checkpoint | undefined): void {
    this.#host(id).checkpoints.saved = older;
  }

  /** True while the node runs. */
  isUp(id: string): boolean {
    return this.#host(id).replica !== undefined;
  }

  /** Stops a node cleanly. */
  async stop(id: string): Promise<void> {
    const host = this.#host(id);
    const { replica } = host;
    host.replica = undefined;
    await replica?.close();
  }

  heal(): void {
    this.#cut.clear();
  }

  deliver(message: Message): boolean {
    if (this.#cut.has(message.from) || this.#cut.has(message.to)) return true;
    if (!this.passes(message)) return true;
    const host = this.#hosts.get(message.to);
    if (host?.replica === undefined) return false;
    systemClock.defer(() => {
      if (host.replica !== undefined) host.transport.receive(structuredCopy(message));
    });
    return true;
  }

  /** Starts all nodes and makes them voters. @returns The first one, which leads. */
  async startVoters(): Promise<Replica> {
    const first = await this.start("n1");
    await this.leader();
    for (const member of this.members.slice(1)) {
      await this.start(member.id);
      await first.changeConfiguration({ type: "addLearner", member });
      await until(() => {
        const follower = first.status().followers.find(({ id }) => id === member.id);
        return follower?.state === "replicate" ? true : undefined;
      });
      await first.changeConfiguration({ type: "promote", id: member.id });
    }
    return first;
  }

  /** Waits for a node that leads and can commit. */
  async leader(): Promise<Replica> {
    return until(() => {
      for (const { replica } of this.#hosts.values()) {
        if (replica?.status().isReady === true && !replica.formats.isPending) return replica;
      }
      return undefined;
    });
  }

  async close(): Promise<void> {
    for (const host of this.#hosts.values()) await host.replica?.close();
  }

  #host(id: string): Host {
    const host = this.#hosts.get(id);
    if (host === undefined) throw new Error(`no member ${id}`);
    return host;
  }
}

/**
 * Entries are copied as on the wire, because the receiver stamps its own places into the frames.
 */
function structuredCopy(message: Message): Message {
  if (message.type !== "appendRequest") return message;
  const entries = message.entries.map((entry) => ({ ...entry, data: Buffer.from(entry.data) }));
  return { ...message, entries };
}

const silent = {
  debug: () => undefined,
  info: () => undefined,
  warn: () => undefined,
  error: () => undefined,
};

/** Polls until there is a value. Fails after 20 s. */
export async function until<T>(look: () => T | undefined): Promise<T> {
  const deadline = systemClock.now() + 20_000;
  for (;;) {
    const value = look();
    if (value !== undefined) return value;
    if (systemClock.now() > deadline) throw new Error("waited 20 s in vain");
    await new Promise((resolve) => setTimeout(resolve, 5));
  }
}

/** Appends text records together. Resolves with their place, or with the error. */
export async function append(
  replica: Replica,
  texts: readonly string[],
  expectedOffset?: number,
): Promise<Appended | ProglogError> {
  const records = encodeRecords(texts.map((text) => ({ value: Buffer.from(text) })));
  return new Promise((resolve) => {
    replica.propose({ log: 0, records, count: texts.length, expectedOffset }, 5000, resolve);
  });
}

/** The values of all records that a replica has applied. */
export async function texts({ logs }: Replica): Promise<string[]> {
  const commitLog = logs.at(0);
  const found: string[] = [];
  let offset = commitLog.startOffset;
  while (offset < commitLog.endOffset) {
    for (const batch of await commitLog.read(offset, 64 * 1024)) {
      for (const record of decodeBatch(batch)) found.push(record.value.toString());
      offset = batch.offset + batch.count;
    }
  }
  return found;
}
