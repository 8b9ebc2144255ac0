/**
 * Compares each call of a careless program with the logs: its order, its receipt, its deadline, and
 * the reason for its failure. `Writes` has checked its outcome, and that it was applied only once.
 */
import type { ProglogError } from "../../../../src/common/errors.ts";
import type { Scene } from "../feature.ts";
import type { Write } from "../writes.ts";
import { describe } from "./caller.ts";
import type { Caller, CarelessCall } from "./caller.ts";
import type { CarelessPlan } from "./plan.ts";

/** A client looks at its deadlines only every few milliseconds. */
const slackMs = 15;

export class Guarantees {
  readonly #scene: Scene;
  readonly #plan: CarelessPlan;
  readonly #caller: Caller;

  constructor(scene: Scene, plan: CarelessPlan, caller: Caller) {
    this.#scene = scene;
    this.#plan = plan;
    this.#caller = caller;
  }

  judge(): void {
    for (const call of this.#caller.calls) {
      this.#checkRecords(call);
      this.#checkReceipts(call);
      const lateMs = call.endedMs - Math.min(call.abortedMs, this.#deadlineOf(call));
      if (lateMs > slackMs) this.#violate("deadline", call, `ended ${lateMs} ms late`);
      const { error } = call;
      if (error !== undefined && !this.#mayFail(call, error))
        this.#violate(
          "innocent",
          call,
          `failed at step ${call.endedAt} with ${error.code}: ${error.message}`,
        );
    }
    for (const name of this.#caller.program.plan.logNames) this.#checkOrder(name);
  }

  #deadlineOf({ beganMs, options }: CarelessCall): number {
    return beganMs + Number(options.timeoutMs ?? this.#plan.grpc.deliveryTimeoutMs);
  }

  #checkRecords(call: CarelessCall): void {
    const indexes = new Set(call.parts.map((part) => this.#scene.writes.copiesOf(part)[0]?.index));
    if (indexes.size > 1) this.#violate("torn-batch", call, "wasn't applied in one entry");
    if (call.flaw !== undefined && !indexes.has(undefined))
      this.#violate("rejected-applied", call, "is in the log");
  }

  #checkReceipts(call: CarelessCall): void {
    for (const [nth, part] of call.parts.entries()) {
      const receipt = call.receipts?.[nth];
      const [copy] = this.#scene.writes.copiesOf(part);
      if (receipt === undefined || copy === undefined) continue;
      const { timestampMs = copy.timestampMs, count = 1, duplicate } = receipt;
      // The client's own retry counts as a duplicate too. A stream's receipt has no such flag.
      const isFlagRight =
        duplicate === true
          ? call.isRepeat || !this.#plan.isCalm
          : copy.at >= call.beganAt || call.route === "stream";
      if (isFlagRight && timestampMs === copy.timestampMs && count === part.records.length)
        continue;
      this.#violate("receipt", call, `got ${JSON.stringify(receipt)}`);
    }
  }

  #mayFail(call: CarelessCall, error: ProglogError): boolean {
    const { code } = error;
    if (code === call.flaw) return true;
    if (code === "expected-offset-mismatch" || code === "key-changed")
      return call.parts.some((part) =>
        [call.beganAt, call.endedAt + 1].some((at) => isUnmet(part, code, at)),
      );
    if (code === "cursor-moved") return call.earlier.some((other) => other.error !== undefined);
    if (code === "overloaded" && this.#mayBeFull(call)) return true;
    // A write that has used half of its time isn't sent if it would probably time out (ADR-0122).
    if (error.message.includes("too little of its timeout") && this.#hasGivenUp(call, 0.5))
      return true;
    // A series fails an append rather than reorder it (client/core/appends/batches.ts).
    if (this.#mayForget && error.message.includes("forgets appends too quickly")) return true;
    // A node stops waiting for copies early, so that its answer arrives in time. It also stops if
    // it loses the lead, because only a leader can count copies.
    if (code === "write-concern-timeout") {
      const mayStop = call.hasLostLeader === true || this.#hasGivenUp(call, 0.7);
      return call.options.w !== undefined && mayStop;
    }
    if (error.outcome === "unknown" && this.#mayBeUnsure(call)) return true;
    if (!error.retryable && code !== "outcome-unknown" && code !== "unavailable") return false;
    return this.#hasGivenUp(call) || this.#followsLoss(call);
  }

  /** A call with `after` fails if an earlier call can't be delivered. */
  #followsLoss({ options, beganAt, endedAt }: CarelessCall): boolean {
    if (options.after === undefined) return false;
    const isLost = (other: CarelessCall): boolean =>
      other.isRepeat &&
      other.error?.outcome === "unknown" &&
      !this.#hasGivenUp(other) &&
      other.beganAt <= beganAt &&
      beganAt <= other.endedAt &&
      other.endedAt <= endedAt;
    return !this.#plan.isCalm || this.#caller.calls.some(isLost);
  }

  /** True if the call was aborted, or has used this share of its time. */
  #hasGivenUp(call: CarelessCall, share = 1): boolean {
    if (call.abortedMs <= call.endedMs) return true;
    if (this.#plan.isCalm && call.options.timeoutMs === undefined) return false;
    return call.endedMs - call.beganMs >= share * (this.#deadlineOf(call) - call.beganMs) - slackMs;
  }

  /** After a try without an answer, a refusal proves nothing, and the cluster may forget the try. */
  #mayBeUnsure({ isRepeat }: CarelessCall): boolean {
    return isRepeat || !this.#plan.isCalm;
  }

  get #mayForget(): boolean {
    const { clients = Infinity, keys = Infinity } = this.#scene.world.plan.limits.producers ?? {};
    return Math.min(clients, keys) < 1000;
  }

  #mayBeFull({ route }: CarelessCall): boolean {
    const { grpc, http } = this.#plan;
    if (this.#caller.program.usesHttp) return http.appendsWaitingMax < 100;
    return grpc.bufferedBytesMax < 10_000 && (grpc.whenFull === "reject" || route === "atomic");
  }

  #checkOrder(name: string): void {
    const applied = this.#caller.calls.flatMap((call) => {
      const part = call.parts.find(({ handle }) => handle.name === name);
      const offset = part && this.#scene.writes.copiesOf(part)[0]?.offset;
      // Nobody knows which of several failed calls has appended the records.
      const isKnown = part?.calls.length === 1 || call.receipts?.[0]?.duplicate === false;
      return offset !== undefined && isKnown ? { call, offset } : [];
    });
    for (const [nth, { call, offset }] of applied.entries()) {
      const passed = applied.find(
        (one, at) => at < nth && one.offset > offset && precedes(one.call, call),
      );
      if (passed) this.#violate("producer-order", call, `has passed ${describe(passed.call)}`);
    }
  }

  #violate(promise: string, call: CarelessCall, what: string): never {
    const { name, usesHttp } = this.#caller.program;
    const who = `${name} (${usesHttp ? "HTTP" : "gRPC"}, ${this.#plan.isCalm ? "no " : ""}faults)`;
    return this.#scene.world.violate(promise, `${who}: ${describe(call)} ${what}`);
  }
}

/** True if the condition that an error code names was false just before a step. */
function isUnmet(
  { handle, expectedOffset, ifUnchanged = {} }: Write,
  code: string,
  at: number,
): boolean {
  const log = handle.likelyLog;
  const end = (log?.records.findLastIndex((record) => record.at < at) ?? -1) + 1;
  if (code === "expected-offset-mismatch") return (expectedOffset ?? end) !== end;
  return Object.entries(ifUnchanged).some(
    ([key, last]) => (log?.last(key, end)?.offset ?? null) !== last,
  );
}

function travelsSeparately({ route, options, parts: [first] }: CarelessCall): boolean {
  return route === "atomic" || route === "queue" || (options.w ?? first.ifUnchanged) !== undefined;
}

/** The rules under "Order" in docs/reference/appends.md. */
function precedes(earlier: CarelessCall, later: CarelessCall): boolean {
  const both = [earlier, later];
  const isPlain = (call: CarelessCall): boolean =>
    call.options.idempotencyKey === undefined && !travelsSeparately(call);
  if (earlier.error?.outcome === "unknown" && !both.every(isPlain)) return false;
  if (both.some(({ route }) => route === "producer")) return earlier.route === later.route;
  return (
    !travelsSeparately(earlier) && (!travelsSeparately(later) || later.options.after !== undefined)
  );
}
