/**
 * The number of a named log, which stands for the log's name in requests for records.
 *
 * Invariant: the number is looked up on first use and never changes. If the log is deleted and a
 * new log gets its name, nothing that was meant for the old log reaches the new one. Requests carry
 * the name too, because a new cluster at the same addresses may give the number to another log.
 */
import { assert } from "../../common/assert.js";
import { ProglogError } from "../../common/errors.js";
import type { LeaderCalls } from "./leader-calls.js";
import { channelsOfLog } from "./log-channels.js";
import { LogReads, endOf } from "./consume/log-reads.js";
import type { CallLimits, ClientChannels, NodeCalls, WhichLog } from "./node-calls.js";
import type { Consistency } from "../core/read-options.js";
import type { Deadline } from "./servers.js";

export class LogNumber {
  readonly #name: string;
  readonly #reads: LogReads;
  readonly #channels: Pick<ClientChannels, "to">;
  #value: number | undefined;
  /** True once the leader has confirmed that the log exists. */
  #isConfirmed = false;
  /** The calls with which to create the log. Undefined if appends aren't allowed to create it. */
  #creator: LeaderCalls | undefined;
  readonly #listeners: (() => void)[] = [];

  /** @param reads The reads of the default log, which choose the nodes to ask. */
  constructor(name: string, reads: LogReads, channels: Pick<ClientChannels, "to">) {
    this.#name = name;
    this.#reads = reads;
    this.#channels = channels;
  }

  /** The number. Read it only after it was found. */
  get value(): number {
    assert(this.#value !== undefined, "a log is found before it is used");
    return this.#value;
  }

  /** What a request says about the log. Read it only after the number was found. */
  get which(): WhichLog {
    return { log: this.value, logName: this.#name };
  }

  /** Makes an object that reads this log. Find the log's number before you use it. */
  reads(): LogReads {
    return new LogReads({
      ...this.#reads.parts,
      channels: channelsOfLog(this.#reads.parts.channels, () => this.which),
      checkLog: async (limits) => {
        this.doubt();
        await this.find(limits);
      },
    });
  }

  /** True if the log has been found, and its id differs from `id`. A log's id is its number. */
  isOther(id: number): boolean {
    return this.#value !== undefined && this.#value !== id;
  }

  /** Calls a function each time it turns out that the log doesn't exist. */
  onMissing(listener: () => void): void {
    this.#listeners.push(listener);
  }

  /** Tells the listeners that the log doesn't exist. */
  miss(): void {
    for (const listener of this.#listeners) listener();
  }

  /** Lets the first append create the log if it doesn't exist. */
  allowCreation(calls: LeaderCalls): void {
    this.#creator = calls;
  }

  /**
   * Finds the number, unless it is known.
   *
   * @param consistency With `local`, a node may answer without the leader.
   * @throws ProglogError `unknown-log` if the log doesn't exist; the signal's reason.
   */
  async find(limits: Deadline, consistency: Consistency = "linearizable"): Promise<void> {
    await this.#find(limits, consistency);
  }

  /** Like `find`, for an append. Creates the log if that is allowed. */
  async findOrCreate(limits: Deadline): Promise<void> {
    const creator = this.#value === undefined ? this.#creator : undefined;
    await this.#find(limits, "linearizable", creator);
  }

  /** Called if a node doesn't know the log. Makes the next call look up the log again. */
  doubt(): void {
    this.#isConfirmed = false;
  }

  async #find(limits: Deadline, consistency: Consistency, creator?: LeaderCalls): Promise<void> {
    if (this.#isConfirmed || (consistency === "local" && this.#value !== undefined)) return;
    try {
      const found = await this.#reads
        .ask(limits, async ({ address }, tryLimits) =>
          numberOf(this.#channels.to(address), this.#name, consistency, tryLimits),
        )
        .catch(async (error: unknown) => {
          if (creator === undefined || !isUnknownLog(error)) throw error;
          return this.#create(creator, limits);
        });
      this.#value ??= found;
      if (found !== this.#value) throw this.#deleted();
      if (consistency === "linearizable") this.#isConfirmed = true;
    } catch (error) {
      // A log that was never found isn't missing: it may still be created.
      if (this.#value !== undefined && isUnknownLog(error)) this.miss();
      throw error;
    }
  }

  async #create(calls: LeaderCalls, limits: Deadline): Promise<number> {
    const { id } = await calls.ask("long-read", limits, async (node, tryLimits) =>
      node.putLog(this.#name, {}, tryLimits),
    );
    return id;
  }

  #deleted(): ProglogError {
    const name = JSON.stringify(this.#name);
    const detail = `The log ${name} was deleted, and another one has its name.`;
    return new ProglogError("unknown-log", detail);
  }
}

/** Asks a node for the number of the log that has this name. @throws ProglogError */
export async function numberOf(
  node: NodeCalls,
  name: string,
  consistency: Consistency,
  limits: CallLimits,
): Promise<number> {
  const { id } = await node.findLog(name, limits);
  if (consistency === "local") return id;
  try {
    // The node may not know yet that the log was deleted. The node is up to date once the leader
    // has confirmed where the log ends.
    await endOf(node, { log: id, logName: name, consistency }, limits);
    return id;
  } catch (error) {
    if (!isUnknownLog(error)) throw error;
    return (await node.findLog(name, limits)).id;
  }
}

function isUnknownLog(error: unknown): boolean {
  return error instanceof ProglogError && error.code === "unknown-log";
}
