/**
 * The client for Node.js: finds the leader, appends each record once, and reads from any node.
 *
 * `Client` makes and closes all other parts. When the client is closed, every call under way fails.
 * An append fails with an error whose `outcome` says what happened to the record. Other calls fail
 * with `unavailable`.
 */
import type { ChannelCredentials } from "@grpc/grpc-js";

import { ProglogError } from "../common/errors.js";
import type { LogDescription, LogSettings } from "../common/api/log-description.js";
import { backoffMs } from "../common/random.js";
import { credentialsWith } from "../wire/credentials.js";
import { withOutcome } from "./grpc/call-errors.js";
import { Channels } from "./grpc/channel.js";
import { ClientLog } from "./grpc/client-log.js";
import type { ClientLogParts, ReadOptions } from "./grpc/client-log.js";
import { ClusterAdmin } from "./grpc/cluster-admin.js";
import { KeysCheck } from "./core/keys-check.js";
import { refuseUnknownOptions } from "./core/known-options.js";
import { LeaderCalls } from "./grpc/leader-calls.js";
import type { AdminOptions } from "./grpc/leader-calls.js";
import { LogNumber, numberOf } from "./grpc/log-lookup.js";
import { LogReads } from "./grpc/consume/log-reads.js";
import type { ClientChannels } from "./grpc/node-calls.js";
import { Hold, Operations } from "./core/open-calls.js";
import type { ClientOptions, ResolvedOptions } from "./grpc/options.js";
import { resolveClientOptions } from "./grpc/options.js";
import type { Producer } from "./grpc/produce/producer.js";
import { checkRead } from "./core/read-options.js";
import { secretsFrom } from "./grpc/secrets.js";
import type { ServerInfo, Deadline } from "./grpc/servers.js";
import { pauseBeforeTry } from "./core/try-pause.js";

/** The members of the cluster, as one node lists them. */
export interface ClientStatus {
  /** null if no leader is known. */
  readonly leader: ServerInfo | null;
  /** All members, including the leader. */
  readonly servers: readonly ServerInfo[];
}

/** What a client uses to reach nodes. The simulator replaces these parts. */
export interface ClientParts extends Pick<ClientLogParts, "hold" | "attend" | "attendLoop"> {
  readonly channels: ClientChannels;
}

const backoff = { baseMs: 25, maxMs: 1000 };
/** How long `close()` waits for sockets to close. */
const closeMsMax = 1500;
/** Options of `client.log()`. */
export interface LogOptions {
  /**
   * True: the first append creates the log if it doesn't exist. The caller then needs
   * the right `admin`. Default false.
   */
  readonly create?: boolean | undefined;
}

/**
 * Options of `client.createLog()`. If `retentionBytes` or `retentionMs` is left out, a new log
 * takes that setting from the leader's options. Without `keys`, a new log has no index by key.
 */
export interface CreateLogOptions extends LogSettings, AdminOptions {}

/** Options of `client.logs()`. */
export interface ListLogsOptions extends AdminOptions {
  /** Only logs whose names start with this. */
  readonly prefix?: string | undefined;
}

interface NamedLog {
  readonly log: ClientLog;
  readonly number: LogNumber;
}

const adminNames = ["signal", "timeoutMs"];
const retentionNames = ["retentionBytes", "retentionMs"] as const;
/** The name of the log that every cluster has. */
const defaultLogName = "default";

/**
 * Appends and reads records. Finds the leader by itself, and the new leader after an election. Any
 * number of calls can use one client at the same time.
 *
 * The client's methods for records use the default log. `log(name)` returns an object with the same
 * methods for another log.
 */
export class Client extends ClientLog implements AsyncDisposable {
  /** Shows and changes the members and the leader of the cluster. */
  readonly cluster: ClusterAdmin;
  readonly #options: ResolvedOptions;
  readonly #channels: ClientChannels;
  readonly #shared: ClientLogParts;
  readonly #calls: LeaderCalls;
  /** The named logs that the program uses, by name. */
  readonly #logs = new Map<string, NamedLog>();
  #closed: Promise<void> | undefined;

  /**
   * Makes a client, which connects on first use.
   *
   * @throws ProglogError `invalid-request` for a wrong or unknown option.
   */
  constructor(options: ClientOptions);
  constructor(options: ClientOptions, parts?: ClientParts) {
    const resolved = resolveClientOptions(options);
    const { channels, hold, ...rest } = parts ?? realParts(resolved);
    const { clock, random, readTimeoutMs: timeoutMs } = resolved;
    const reads = LogReads.of(resolved, channels);
    const operations = new Operations(hold);
    const { servers } = reads.parts;
    const { attend } = rest;
    const calls = new LeaderCalls({
      servers,
      channels,
      operations,
      attend,
      clock,
      random,
      timeoutMs,
    });
    const producers = new Set<Producer>();
    const name = defaultLogName;
    const shared = { ...rest, name, hold, options: resolved, reads, operations, producers, calls };
    super({ ...shared, keys: new KeysCheck(reads, channels) });
    this.#options = resolved;
    this.#channels = channels;
    this.#shared = shared;
    this.#calls = calls;
    this.cluster = new ClusterAdmin(calls);
  }

  /**
   * Makes a client and waits until a node has answered.
   *
   * @throws ProglogError `unavailable` if no node answers within `readTimeoutMs`.
   */
  static async connect(
    options: ClientOptions & { readonly signal?: AbortSignal | undefined },
  ): Promise<Client> {
    const { signal, ...rest } = options;
    const client = new Client(rest);
    try {
      await client.status({ signal });
      return client;
    } catch (error) {
      await client.close();
      throw error;
    }
  }

  /**
   * Returns the log with this name. It has the same methods for records as the client.
   *
   * The log is looked up on first use. If it is deleted, all calls on the returned object fail
   * with `unknown-log`, even if a new log gets the name. For the new log, call `log(name)` again.
   *
   * @throws ProglogError `invalid-request` for a wrong or unknown option.
   */
  log(name: string, options: LogOptions = {}): ClientLog {
    refuseUnknownOptions(options, ["create"]);
    checkName(name);
    if (name === defaultLogName) return this;
    const { log, number } = this.#logs.get(name) ?? this.#open(name);
    if (options.create === true) number.allowCreation(this.#calls);
    return log;
  }

  #open(name: string): NamedLog {
    const number = new LogNumber(name, this.#shared.reads, this.#channels);
    const log = new ClientLog({ ...this.#shared, name, number, reads: number.reads() });
    const named = { log, number };
    this.#logs.set(name, named);
    // Once the log is deleted, `log(name)` must return a new object, because a new log may get the
    // name.
    number.onMissing(() => {
      if (this.#logs.get(name) === named) this.#logs.delete(name);
    });
    return named;
  }

  /**
   * Lists the logs, sorted by name, including the default log.
   *
   * @throws ProglogError `unavailable` if no node answers in time; the signal's reason.
   */
  async logs(options: ListLogsOptions = {}): Promise<LogDescription[]> {
    refuseUnknownOptions(options, ["prefix", ...adminNames]);
    const { prefix = "", ...limits } = options;
    checkName(prefix);
    return this.#calls.run("read", limits, async (node, tryLimits) => {
      const logs: LogDescription[] = [];
      for (let isOver = false; !isOver;) {
        const page = await node.listLogs({ prefix, after: logs.at(-1)?.name ?? "" }, tryLimits);
        logs.push(...page.logs);
        isOver = !page.hasMore;
      }
      return logs;
    });
  }

  /**
   * Creates a log. If the log already exists, changes the settings that are given in the options.
   *
   * @throws ProglogError `invalid-request`, `too-many-logs`, `unsafe-change` if a member doesn't
   *   support named logs, `outcome-unknown`, or the last error if no try succeeds within
   *   `timeoutMs`; the signal's reason.
   */
  async createLog(name: string, options: CreateLogOptions = {}): Promise<LogDescription> {
    refuseUnknownOptions(options, [...retentionNames, "keys", ...adminNames]);
    const { retentionBytes, retentionMs, keys, ...limits } = options;
    const settings = { retentionBytes, retentionMs, keys };
    checkName(name);
    checkSettings(settings);
    const log = await this.#calls.run("write", limits, async (node, tryLimits) =>
      node.putLog(name, settings, tryLimits),
    );
    const known = this.#logs.get(name)?.number;
    if (known?.isOther(log.id) === true) known.miss();
    return log;
  }

  /**
   * Deletes a log with all its records. Even if the request arrives late, it never deletes a later
   * log of the same name.
   *
   * @throws ProglogError `unknown-log`, `outcome-unknown` and others, as for `createLog`.
   */
  async deleteLog(name: string, options: AdminOptions = {}): Promise<void> {
    refuseUnknownOptions(options, adminNames);
    checkName(name);
    const { clock } = this.#options;
    let id: number | undefined;
    await this.#calls.run("write", options, async (node, tryLimits) => {
      const endMs = clock.now() + tryLimits.timeoutMs;
      id ??= await numberOf(node, name, "linearizable", tryLimits).catch((error: unknown) => {
        throw error instanceof ProglogError ? withOutcome(error, "not_applied") : error;
      });
      await node.deleteLog(name, id, { ...tryLimits, timeoutMs: Math.max(1, endMs - clock.now()) });
    });
    this.#logs.get(name)?.number.miss();
  }

  /**
   * Resolves when every append so far has succeeded or failed, in all logs and of all producers.
   * Doesn't reject if one fails.
   */
  override async flush(): Promise<void> {
    await Promise.all([...this.#shared.producers].map(async (producer) => producer.flush()));
  }

  /**
   * Asks a node for the members and the leader.
   *
   * @throws ProglogError `unavailable` if no node answers in time; the signal's reason.
   */
  async status(options: Omit<ReadOptions, "consistency"> = {}): Promise<ClientStatus> {
    checkRead(options);
    const { operations, attend, reads } = this.#shared;
    const { servers, clock } = reads.parts;
    const { timeoutMs = this.#options.readTimeoutMs } = options;
    const operation = operations.begin(options.signal);
    try {
      const limits = { signal: operation.signal, deadlineMs: clock.now() + timeoutMs };
      await attend(this.#untilAnswered(limits));
    } finally {
      operation.end();
    }
    if (servers.refusal !== undefined) throw servers.refusal;
    const { members } = servers;
    return { leader: members.find((server) => server.isLeader) ?? null, servers: members };
  }

  /**
   * Closes all connections within two seconds, whatever state the nodes are in. Appends without an
   * answer are rejected, so first await your appends or `flush()`.
   */
  async close(): Promise<void> {
    this.#closed ??= this.#close();
    return this.#closed;
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.close();
  }

  async #close(): Promise<void> {
    const { hold, operations, producers } = this.#shared;
    hold.take();
    operations.close();
    await Promise.all([...producers].map(async (producer) => producer.close()));
    await new Promise<void>((resolve) => {
      const timer = this.#options.clock.setTimer(closeMsMax, resolve);
      void this.#channels.close().then(() => {
        timer.cancel();
        resolve();
      });
    });
    hold.release();
  }

  /** @throws ProglogError `unavailable` if no node answers in time; the signal's reason. */
  async #untilAnswered(limits: Deadline): Promise<void> {
    const { servers, clock, random } = this.#shared.reads.parts;
    for (let attempt = 0; !(await servers.learn(limits)); attempt += 1) {
      const pauseMs = backoffMs(random, attempt, backoff);
      if (!(await pauseBeforeTry(clock, pauseMs, limits))) throw servers.noAnswer();
    }
  }
}

/** @throws ProglogError `invalid-request` */
function checkName(name: unknown): void {
  if (typeof name === "string") return;
  throw new ProglogError("invalid-request", "The name of a log must be a string.");
}

/** @throws ProglogError `invalid-request` */
function checkSettings(settings: LogSettings): void {
  const { keys } = settings as { readonly keys?: unknown };
  if (keys !== undefined && typeof keys !== "boolean") {
    throw new ProglogError("invalid-request", "Option keys must be true or false.");
  }
  for (const name of retentionNames) {
    const value: unknown = settings[name];
    if (value === undefined || (Number.isSafeInteger(value) && Number(value) >= 0)) continue;
    throw new ProglogError("invalid-request", `Option ${name} must be an integer from 0 up.`);
  }
}

/** The parts for real nodes. */
export function realParts(options: ResolvedOptions): ClientParts {
  const { clock, traceparent } = options;
  const secrets = secretsFrom(options, clock);
  const credentials = (): ChannelCredentials => credentialsWith(secrets);
  const channels = new Channels({ clock, credentials, traceparent });
  return { channels, hold: new Hold(), attend: (work) => work };
}

/** `Client` with its internal second argument, which the simulator uses. */
export const PartedClient: new (options: ClientOptions, parts: ClientParts) => Client = Client;
