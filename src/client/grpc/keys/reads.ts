/**
 * Reads the records of a key in one call, which costs far less than a consumer.
 *
 * The call is tried once. If it fails, a consumer takes over, which has the rules for slow nodes,
 * trims, damage, proxies and older releases.
 */
import type { Features } from "../../../common/api/features.js";
import type { KeyRead, KeyReadRequest } from "../../../common/api/keys/keys.js";
import { ProglogError } from "../../../common/errors.js";
import type { RecordBatch } from "../../../common/record.js";
import { isRefusal, mayBeMethodBlocked } from "../../../wire/call-errors.js";
import { hasCode } from "../../core/errors.js";
import type { FirstRecords } from "../../core/keys/key-stream.js";
import type { Deadline } from "../../core/retries.js";
import { hedged } from "../hedged-reads.js";
import type { CallLimits, ClientChannels } from "../node-calls.js";
import { ConsumedRecord } from "../record.js";
import { ownRecords } from "../consume/consumed-batch.js";
import type { LogReads } from "../consume/log-reads.js";

export class KeyReads {
  readonly #reads: LogReads;
  readonly #nodes: Pick<ClientChannels, "to">;
  readonly #features: Features;

  constructor(reads: LogReads, nodes: Pick<ClientChannels, "to">, features: Features) {
    this.#features = features;
    this.#reads = reads;
    this.#nodes = nodes;
  }

  /** @returns Undefined if the call has failed. @throws a refusal; the signal's reason. */
  async read(
    request: KeyReadRequest,
    { signal, deadlineMs }: Deadline,
  ): Promise<FirstRecords<ConsumedRecord> | undefined> {
    const nowMs = this.#reads.parts.clock.now();
    if (!this.#features.has("readKey")) return undefined;
    // This time is lost if the consumer has to take over.
    const limits = { signal, deadlineMs: nowMs + (deadlineMs - nowMs) / 4 };
    try {
      const { batches, isWhole } = await this.#reads.askOnce(limits, (to, one) =>
        this.#ask(to, request, one),
      );
      const records: ConsumedRecord[] = [];
      for (const batch of batches as readonly RecordBatch[])
        records.push(
          ...ownRecords(
            batch,
            (one) => new ConsumedRecord(one),
            signal,
            () => undefined,
          ),
        );
      signal.throwIfAborted();
      return { records, isWhole };
    } catch (error) {
      if (signal.aborted || isRefusal(error) || !(error instanceof ProglogError)) throw error;
      return undefined;
    }
  }

  async #ask(address: string, request: KeyReadRequest, limits: CallLimits): Promise<KeyRead> {
    try {
      const node = hedged(this.#nodes.to(address), this.#reads.parts.servers.liveness);
      return await node.call("readKey", request, limits);
    } catch (error) {
      if (!hasCode(error, "not-found") && !mayBeMethodBlocked(error)) throw error;
      this.#features.refused("readKey");
      return { batches: [], isWhole: false };
    }
  }
}
