/** Makes the random appends of one program, through its client's public API, and notes each call. */
import type { CursorRecord } from "../../../../src/client/grpc/cursors/cursor-record.ts";
import type { ClientLog } from "../../../../src/client/grpc/client-log.ts";
import type { AppendOptions, Producer } from "../../../../src/client/grpc/produce/producer.ts";
import type { ProglogError } from "../../../../src/common/errors.ts";
import type { Scene } from "../feature.ts";
import type { Handle } from "../handle.ts";
import { anyKeys, conditionOn } from "../keys.ts";
import type { Program } from "../program.ts";
import { conditionsOf } from "../writes.ts";
import type { Write } from "../writes.ts";
import { recordBytesMax } from "./plan.ts";
import type { CarelessPlan, Trait } from "./plan.ts";

interface Receipt {
  readonly offset: number;
  readonly timestampMs?: number;
  readonly count?: number;
  readonly duplicate?: boolean;
}

/** An append as the program means it. */
interface Append {
  /** One for each log. */
  readonly parts: readonly [Write, ...Write[]];
  readonly route: "log" | "producer" | "atomic" | "stream" | "queue";
  /** The code with which the first part's records must be refused. */
  readonly flaw: "record-too-large" | "invalid-request" | "invalid-value" | undefined;
  readonly options: Pick<AppendOptions, "idempotencyKey" | "w" | "after" | "timeoutMs" | "signal">;
  readonly isRepeat: boolean;
  /** With `after`: the earlier calls of the loop. */
  readonly earlier: readonly { readonly error?: ProglogError }[];
}

export interface CarelessCall extends Append {
  readonly beganAt: number;
  readonly beganMs: number;
  endedAt: number;
  endedMs: number;
  abortedMs: number;
  /** True if a leader stepped down or stopped during the call. */
  hasLostLeader?: boolean;
  /** One for each part. */
  receipts?: readonly Receipt[];
  /** Set as soon as a program can see it. */
  error?: ProglogError;
  /** Resolves when the call has ended, and `Writes` has checked it. */
  readonly ended: Promise<unknown>;
}

type Answer =
  | Receipt
  | (Receipt & { readonly lastOffset: number })
  | (Omit<Receipt, "offset"> & { readonly results: readonly object[] });

const refusing = {
  "~standard": { version: 1, vendor: "test", validate: () => ({ issues: [{ message: "no" }] }) },
} as const;

export class Caller {
  readonly program: Program;
  /** In the order in which they were made. */
  readonly calls: CarelessCall[] = [];
  /** What the program's callbacks throw, and its signals abort with. Some came from the client. */
  readonly reasons: Error[] = [new Error("The program has changed its mind.")];
  readonly #scene: Scene;
  readonly #plan: CarelessPlan;
  readonly #producers = new Map<string, Producer>();

  constructor(scene: Scene, plan: CarelessPlan, program: Program) {
    this.program = program;
    this.#scene = scene;
    this.#plan = plan;
  }

  anyHandle(): Handle {
    return this.#handle(this.program.random.pick(this.program.plan.logNames));
  }

  #handle(name: string): Handle {
    return this.program.handle(name, { create: this.#plan.creates });
  }

  #has(trait: Trait): boolean {
    return this.program.random.chance(this.#plan.rates[trait]);
  }

  /** Makes a call of any kind. */
  append(
    handle: Handle,
    loop?: Pick<Append, "earlier"> & { readonly after: CursorRecord },
  ): CarelessCall {
    const { random, plan } = this.program;
    const route =
      (["atomic", "stream", "queue"] as const).find((kind) => this.#has(kind)) ?? this.#anyRoute();
    const flaw = this.#anyFlaw(route);
    const others = plan.logNames.filter(
      (name) => route === "atomic" && name !== handle.name && random.chance(0.7),
    );
    const first = this.#anyWrite(handle, route, flaw === "record-too-large");
    const parts = [
      first,
      ...others.map((name) => this.#anyWrite(this.#handle(name), route, false)),
    ] as const;
    const w = this.#scene.world.nodes.length > 1 ? random.pick(["all", 2] as const) : "all";
    const idempotencyKey = `${this.program.name}-${this.calls.length}`;
    const options = {
      ...(loop ? { after: loop.after } : this.#has("idempotencyKey") && { idempotencyKey }),
      ...(route !== "atomic" && this.#has("w") && { w }),
    };
    return this.#call({
      parts,
      route,
      flaw,
      options,
      isRepeat: false,
      earlier: loop?.earlier ?? [],
    });
  }

  /** Makes a call with an idempotency key again, not always through the same object. */
  repeat({ parts, route, flaw, options }: CarelessCall): CarelessCall {
    const { timeoutMs: _, signal: _signal, ...kept } = options;
    const next =
      (route === "log" || route === "producer") && flaw === undefined ? this.#anyRoute() : route;
    return this.#call({ parts, route: next, flaw, options: kept, isRepeat: true, earlier: [] });
  }

  #anyRoute(): Append["route"] {
    return !this.program.usesHttp && this.#has("producer") ? "producer" : "log";
  }

  #anyFlaw(route: Append["route"]): Append["flaw"] {
    if (this.#has("oversized")) return "record-too-large";
    if (!this.#has("invalid")) return undefined;
    return (route === "log" || route === "atomic") && this.program.random.chance(0.5)
      ? "invalid-value"
      : "invalid-request";
  }

  #anyWrite(handle: Handle, route: Append["route"], isOversized: boolean): Write {
    const { random } = this.program;
    const keys = anyKeys(this.program).slice(0, route === "queue" ? 1 : 3);
    const end = handle.likelyLog?.records.length ?? 0;
    const condition = this.#has("ifUnchanged") ? conditionOn(this.program, handle) : undefined;
    if (condition !== undefined && random.chance(0.5)) keys[0] = condition.key;
    if (route === "stream") keys.fill("b");
    const terms = {
      ...(condition && { ifUnchanged: condition.ifUnchanged }),
      ...(this.#has("expectedOffset") && { expectedOffset: random.pick([0, end, end, end + 2]) }),
    };
    const usualBytes = this.#has("large") ? random.integer(100, recordBytesMax - 10) : 0;
    return this.#scene.writes.make(
      handle,
      keys,
      route === "queue" ? {} : terms,
      isOversized ? recordBytesMax + 1 : usualBytes,
    );
  }

  #call(append: Append): CarelessCall {
    const { random } = this.program;
    const { ledger, world, writes } = this.#scene;
    const { simulation } = world;
    const aborting = this.#has("aborted") ? new AbortController() : undefined;
    const options = {
      ...append.options,
      ...(this.#has("timeoutMs") && { timeoutMs: random.pick([1, 10, 40, 150]) }),
      ...(aborting && { signal: aborting.signal }),
    };
    const work = this.#send({ ...append, options });
    const lostBefore = world.lostLeaderships;
    const end = (result: Pick<CarelessCall, "receipts" | "error">): void => {
      call.hasLostLeader = world.lostLeaderships > lostBefore;
      Object.assign(call, result, { endedAt: ledger.now, endedMs: simulation.nowMs });
    };
    work.then(
      (answer) => end({ receipts: append.parts.map((_, nth) => receiptIn(answer, nth)) }),
      (error: unknown) => end({ error: error as ProglogError }),
    );
    const followed = append.parts.map(async (write, nth) =>
      writes.follow(
        this.program,
        write,
        work.then((answer) => receiptIn(answer, nth)),
      ),
    );
    const call: CarelessCall = {
      ...append,
      options,
      beganAt: ledger.now,
      beganMs: simulation.nowMs,
      endedAt: Infinity,
      endedMs: Infinity,
      abortedMs: Infinity,
      ended: Promise.all(followed),
    };
    this.calls.push(call);
    world.note(this.program.name, "call", `begins ${describe(call)}`);
    if (aborting !== undefined) this.#abortSoon(call, aborting);
    return call;
  }

  #abortSoon(call: CarelessCall, aborting: AbortController): void {
    const { random } = this.program;
    const { simulation } = this.#scene.world;
    const abort = (): void => {
      call.abortedMs = simulation.nowMs;
      aborting.abort(random.pick(this.reasons));
    };
    if (random.chance(0.2)) abort();
    else simulation.schedule(random.exponential(random.pick([2, 20])), abort);
  }

  /** Returns the client's own promise, because a wrapper would show its failure later. */
  #send({ parts, route, flaw, options, isRepeat }: Append): Promise<Answer> {
    const [write, ...others] = parts;
    const first = this.#partOf(write, flaw);
    if (route === "atomic")
      return this.program.client.produceAtomic(
        [first, ...others.map((one) => this.#partOf(one))],
        options,
      );
    const { log, records, ...conditions } = first;
    const terms = { ...options, ...conditions };
    if (route === "log" && !isRepeat && options.idempotencyKey === undefined)
      this.#scene.writes.order.note(write, options);
    if (route === "stream") return log.stream("b").append(records, terms);
    const target = route === "producer" ? this.#producerOf(write.handle) : log;
    const [only] = records;
    if (only === undefined || records.length > 1 || flaw === "invalid-value")
      return target.produceBatch(records, terms);
    const { value, ...key } = only;
    if (route === "queue") return log.queue("q").add(value, { ...key, ...options });
    return target.produce(value, { ...key, ...terms });
  }

  #partOf(write: Write, flaw?: Append["flaw"]) {
    const { handle, records } = write;
    const part = { log: handle.api, records, ...conditionsOf(write) };
    if (flaw === "invalid-request")
      return { ...part, records: records.map(({ value }) => ({ value, key: "\ud800" })) };
    if (flaw !== "invalid-value") return part;
    const log = this.program.client.log(handle.name, { schema: refusing }) as never as ClientLog;
    const typed = records.map(({ value }) => ({ data: value })) as never as Write["records"];
    return { ...part, log, records: typed };
  }

  #producerOf({ name, api }: Handle): Producer {
    const producer = this.#producers.get(name) ?? api.producer();
    this.#producers.set(name, producer);
    return producer;
  }
}

function receiptIn(answer: Answer, nth: number): Receipt {
  if ("lastOffset" in answer) return { ...answer, count: answer.lastOffset - answer.offset + 1 };
  if (!("results" in answer)) return answer;
  const { results, ...shared } = answer;
  return { offset: -1, ...shared, ...results[nth] };
}

/** Describes a call for the trace and for failures. */
export function describe({ parts, route, flaw, options, isRepeat, beganAt }: CarelessCall): string {
  const values = parts.map(({ records, handle, expectedOffset, ifUnchanged }) => {
    const conditions = JSON.stringify({ expectedOffset, ifUnchanged });
    return `${records[0]?.value.trimEnd() ?? ""} to ${handle.name} ${conditions}`;
  });
  const terms = JSON.stringify({ route, flaw, ...options, after: options.after?.offset });
  return `the ${isRepeat ? "repeat" : "call"} of step ${beganAt} with ${values.join(" and ")} ${terms}`;
}
