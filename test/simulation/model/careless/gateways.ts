/**
 * Channels whose streams of appends pass busy gateways that restart. Each stream soon breaks, and
 * some batches are refused.
 */
import type { NodeCalls } from "../../../../src/client/grpc/node-calls.ts";
import { ProglogError } from "../../../../src/common/errors.ts";
import { produceErrorFrom } from "../../../../src/rpc/server/grpc-errors.ts";
import { SimulatedAppends } from "../../../../src/testing/simulated/appends.ts";
import { SimulatedChannels } from "../../../../src/testing/simulated/channel.ts";
import type { StreamParts } from "../../../../src/testing/simulated/stream.ts";
import { separate } from "../../../../src/wire/log-codec.ts";
import type { BatchRequest, Multiplexed } from "../../../../src/wire/log-codec.ts";

const overloaded = produceErrorFrom(new ProglogError("overloaded", "The gateway is busy."));

class GatewayAppends extends SimulatedAppends {
  readonly #parts: StreamParts;
  readonly #refusalRate: number;
  #isCancelled = false;

  constructor(parts: StreamParts, address: string) {
    super(parts, address, {});
    const { random } = parts.network;
    this.#parts = parts;
    this.#refusalRate = random.pick([0, 0.3]);
    this.once("status", () => this.cancel());
    this.#later(random.exponential(200), () => {
      this.emit("error", new ProglogError("outcome-unknown", "The gateway has stopped."));
      this.emit("status");
    });
  }

  override write(message: BatchRequest | Multiplexed<BatchRequest>): boolean {
    const { random, faults } = this.#parts.network;
    const together = separate(message).flatMap((batch) => {
      if (batch.isWithdrawn === true || !random.chance(this.#refusalRate)) return batch;
      const answer = { id: batch.id, error: overloaded };
      this.#later(2 * faults.delayMsMax, () => this.emit("data", answer));
      return [];
    });
    return super.write({ together });
  }

  override cancel(): void {
    this.#isCancelled = true;
    super.cancel();
  }

  #later(delayMs: number, run: () => void): void {
    this.#parts.process.setTimer(delayMs, () => {
      if (!this.#isCancelled) run();
    });
  }
}

export class GatewayChannels extends SimulatedChannels {
  readonly #parts: StreamParts;

  constructor(parts: StreamParts) {
    super(parts);
    this.#parts = parts;
  }

  override to(address: string): NodeCalls {
    const produceBatch = (): GatewayAppends => new GatewayAppends(this.#parts, address);
    return Object.assign(super.to(address), { produceBatch });
  }
}
