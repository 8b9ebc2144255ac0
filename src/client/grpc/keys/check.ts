/**
 * Makes sure that the default log keeps an index by key, before the first request that needs one.
 *
 * A node of release 0.1.0 ignores fields that it doesn't know. It would return all records instead
 * of those with one key, and would append even if a key has changed. The index can be turned on
 * only if every member supports keys. So if one node says that the index is on, all members support
 * keys. Named logs need no check, because a node that supports named logs also supports keys.
 */
import { keepsKeys } from "../../../common/api/release-probes.js";
import { ProglogError } from "../../../common/errors.js";
import { endOf } from "../consume/log-reads.js";
import type { LogReads } from "../consume/log-reads.js";
import type { ClientChannels } from "../node-calls.js";
import { notApplied } from "../../core/errors.js";
import type { Deadline } from "../../core/retries.js";

export class KeysCheck {
  readonly #reads: LogReads;
  readonly #channels: Pick<ClientChannels, "to">;
  #isPassed = false;

  /** @param reads The reads of the default log, which choose the nodes to ask. */
  constructor(reads: LogReads, channels: Pick<ClientChannels, "to">) {
    this.#reads = reads;
    this.#channels = channels;
  }

  /** True once a node has said that the log keeps an index. */
  get isPassed(): boolean {
    return this.#isPassed;
  }

  /** @throws ProglogError `keys-not-kept` and those of a read; the signal's reason. */
  async pass(limits: Deadline): Promise<void> {
    if (this.#isPassed) return;
    const keeps = await this.#reads.ask(limits, async ({ address }, one) => {
      const node = this.#channels.to(address);
      return keepsKeys(
        async () => node.call("findLog", { log: "default" }, one),
        async () => endOf(node, { consistency: "linearizable" }, one),
      );
    });
    if (!keeps) {
      const detail = "The default log has no key index. Set keys: true on the log first.";
      throw new ProglogError("keys-not-kept", detail);
    }
    this.#isPassed = true;
  }
}

/**
 * Calls `pass` before an append.
 *
 * @throws ProglogError with the outcome `not_applied`.
 */
export async function passBeforeAppend(check: KeysCheck, limits: Deadline): Promise<void> {
  try {
    await check.pass(limits);
  } catch (cause) {
    throw notApplied(cause);
  }
}
