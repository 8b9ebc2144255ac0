/**
 * Workers of both clients that share a cursor of one log in memory. The rules for cursors are the
 * real ones (src/state-machine/cursors/table.ts). The test moves the clock, and decides what becomes
 * of each change of the cursor.
 */
import { randomUUID } from "node:crypto";

import { onTestFinished } from "vitest";

import { InternalClient } from "../../../../src/client/client.ts";
import { ProcessKeepAlive } from "../../../../src/client/core/support/process-keep-alive.ts";
import { HttpClient } from "../../../../src/client/http.ts";
import { unlessAborted } from "../../../../src/common/abort.ts";
import { sleep } from "../../../../src/common/clock.ts";
import { ProglogError } from "../../../../src/common/errors.ts";
import type {
  CursorDescription,
  CursorRequest,
} from "../../../../src/common/api/log-description.ts";
import { encodeRecords } from "../../../../src/common/record.ts";
import type { RecordBatch } from "../../../../src/common/record.ts";
import { problemAnswer } from "../../../../src/http/response/problem.ts";
import { cursorError } from "../../../../src/replica/refusals.ts";
import { isAtOldest } from "../../../../src/state-machine/cursors/shares.ts";
import { CursorTable } from "../../../../src/state-machine/cursors/table.ts";
import type { CursorChange } from "../../../../src/state-machine/cursors/table.ts";
import type { CursorRow } from "../../../../src/storage/checkpoint/rows.ts";
import { PulledBatches } from "../../../../src/testing/simulated/pulled-batches.ts";
import { randomFrom } from "../../storage/simulated.ts";
import { statusOf } from "../grpc/fake-cluster.ts";
import { FakeWeb } from "../fetch/fake-web.ts";
import { nodeOf } from "../answers.ts";
import type { NodeAnswers } from "../answers.ts";
import { ManualClock } from "../manual-clock.ts";

export const clientKinds = ["gRPC", "HTTP"] as const;
export type ClientKind = (typeof clientKinds)[number];

/** What becomes of a change: `lateMs` is the time until its answer. */
export type Trouble = "lost answer" | "lost request" | { readonly lateMs: number };

interface Limits {
  readonly timeoutMs: number;
  readonly signal?: AbortSignal | undefined;
}

/** A record from a loop of either client. */
interface Taken {
  readonly offset: number;
  readonly epoch: number;
  commit(): Promise<void>;
}

/** How long a claim lasts without a renewal. */
export const claimMs = 30_000;
const log = "default";
const name = "till";
const random = { ...randomFrom(1), uuid: () => randomUUID() };

/** The error of a connection that broke while a change was under way. */
class Broken extends Error {}

/** The way of a client to the leader. */
interface Way {
  /** True: calls about the cursor get no answer. Records can still be read. */
  isCut: boolean;
}

/** A loop that takes each record at once. */
export class Worker {
  readonly way: Way;
  readonly records: Taken[] = [];
  /** Why the loop has ended; undefined if it still runs, or if it ended without an error. */
  error: ProglogError | undefined;
  readonly #loop: AsyncGenerator<Taken, void, undefined>;

  constructor(way: Way, loop: AsyncGenerator<Taken, void, undefined>) {
    this.way = way;
    this.#loop = loop;
    this.#run().catch((error: unknown) => {
      this.error = error as ProglogError;
    });
  }

  async #run(): Promise<void> {
    for await (const record of this.#loop) this.records.push(record);
  }

  get offsets(): number[] {
    return this.records.map(({ offset }) => offset);
  }

  async leave(): Promise<void> {
    await this.#loop.return();
  }
}

/** Answers a call, unless the caller is cut off. */
async function answered<T>(
  way: Way,
  signal: AbortSignal,
  answer: () => T | Promise<T>,
): Promise<T> {
  const silence = new Promise<never>(() => undefined);
  return unlessAborted(way.isCut ? silence : Promise.resolve().then(answer), signal);
}

export class CursorWorld {
  readonly clock = new ManualClock();
  /** What becomes of the next changes, in order. Later ones succeed. */
  readonly troubles: (Trouble | undefined)[] = [];
  /** All changes that have arrived, in order. */
  readonly requests: CursorRequest[] = [];
  startOffset = 0;
  /** Is called when a change has arrived, before it is made. */
  onChange: (request: CursorRequest) => void = () => undefined;
  readonly #web = new FakeWeb(1);
  readonly #table = new CursorTable({ cursors: [] }, () => this.#web.log.length);
  /** When each holder was last heard, by epoch. */
  readonly #heardMs = new Map<number, number>();
  readonly #wakes = new Set<() => void>();

  /** Creates the cursor at the start of the log. */
  constructor() {
    this.#table.apply({ type: "create", log: 0, name, offset: 0 }, 0);
  }

  append(...values: readonly string[]): void {
    this.#web.append(...values);
    for (const wake of this.#wakes) wake();
  }

  /** A worker that claims the cursor and follows the log. */
  worker(kind: ClientKind, signal?: AbortSignal, exclusive = true): Worker {
    const claim = exclusive ? { leaseMs: claimMs } : { exclusive };
    const options = { cursor: name, ...claim, follow: true, signal };
    const way = { isCut: false };
    const client = kind === "gRPC" ? this.#grpcClient(way) : this.#httpClient(way);
    return new Worker(way, client.consume(options));
  }

  /** The cursor as the cluster knows it now; undefined if it was deleted. */
  get cursor(): CursorDescription | undefined {
    this.#releaseSilent();
    const row = this.#table.find(0, name);
    return row && this.#describe(row);
  }

  /** Another node becomes the leader, and gives each holder the full time again. */
  changeLeader(): void {
    for (const epoch of this.#heardMs.keys()) this.#heardMs.set(epoch, this.clock.now());
  }

  /** Creates the cursor, and claims it for a reader that never renews its claim. */
  createAndClaim(): void {
    const { cursor, epoch } = this.createCursor(0);
    const claimed = this.#apply({ type: "claim", cursor, epoch, holder: "other" });
    this.#heardMs.set(claimed.epoch, this.clock.now());
  }

  createCursor(offset: number): CursorRow {
    return this.#apply({ type: "create", log: 0, name, offset });
  }

  /** Moves the cursor, as another reader or an operator would. */
  moveCursor(offset: number): void {
    this.#apply({ type: "set", cursor: this.#known().cursor, offset, epoch: 0 });
  }

  deleteCursor(): void {
    this.#apply({ type: "delete", cursor: this.#known().cursor });
  }

  #describe(row: CursorRow): CursorDescription {
    const { cursor: id, epoch, holder } = row;
    const offset = isAtOldest(row) ? this.startOffset : row.offset;
    const lag = this.#web.log.length - offset;
    const shown = { log, name, id, offset, lag, epoch, movedAt: "" };
    return { ...shown, holder: holder === "" ? null : holder };
  }

  /** @throws ProglogError `unknown-cursor` */
  #known(id?: number): CursorRow {
    this.#releaseSilent();
    const row = this.#table.find(0, name);
    if (row !== undefined && (id === undefined || id === row.cursor)) return row;
    throw cursorError({ row: undefined, fault: "unknown" });
  }

  #releaseSilent(): void {
    const row = this.#table.find(0, name);
    if (row === undefined || row.holder === "") return;
    const heardMs = this.#heardMs.get(row.epoch) ?? 0;
    if (this.clock.now() - heardMs <= claimMs) return;
    this.#apply({ type: "release", cursor: row.cursor, epoch: row.epoch });
  }

  #apply(change: CursorChange): CursorRow {
    const { row, fault } = this.#table.apply(change, 0);
    if (row === undefined || fault !== undefined) throw cursorError({ row, fault });
    return row;
  }

  async #change(request: CursorRequest, signal: AbortSignal): Promise<CursorDescription> {
    this.requests.push(request);
    this.onChange(request);
    const trouble = this.troubles.shift();
    if (trouble === "lost request") throw new Broken("The connection broke.");
    const cursor = this.#describe(await this.#changed(request, signal));
    if (trouble === "lost answer") throw new Broken("The connection broke.");
    if (trouble !== undefined) await sleep(this.clock, trouble.lateMs, signal);
    return cursor;
  }

  async #changed(request: CursorRequest, signal: AbortSignal): Promise<CursorRow> {
    if (request.type === "put" && request.id === undefined) {
      const { from } = request;
      const offset = Number(request.offset);
      // A node treats a second creation as a move.
      const { cursor } = this.#apply({ type: "create", log: 0, name, offset });
      return this.#apply({ type: "move", cursor, offset, epoch: 0, from });
    }
    const row = this.#known(request.id);
    const { cursor } = row;
    switch (request.type) {
      case "put": {
        const { epoch = 0 } = request;
        return this.#apply({ type: "move", cursor, offset: Number(request.offset), epoch });
      }
      case "delete":
        return this.#apply({ type: "delete", cursor });
      case "release":
        return this.#apply({ type: "release", cursor, epoch: request.epoch });
      case "claim": {
        if (request.epoch === undefined) return this.#claim(request, signal);
        if (row.epoch !== request.epoch) throw cursorError({ row, fault: "taken" });
        this.#heardMs.set(row.epoch, this.clock.now());
        return row;
      }
    }
  }

  async #claim(
    { holder, waitMs = 0 }: CursorRequest & { readonly type: "claim" },
    signal: AbortSignal,
  ): Promise<CursorRow> {
    const deadlineMs = this.clock.now() + waitMs;
    for (;;) {
      const row = this.#known();
      if (row.holder === "") {
        const { cursor, epoch } = row;
        const claimed = this.#apply({ type: "claim", cursor, epoch, holder });
        this.#heardMs.set(claimed.epoch, this.clock.now());
        return claimed;
      }
      if (this.clock.now() >= deadlineMs) throw cursorError({ row, fault: "taken" });
      await sleep(this.clock, 100, signal);
    }
  }

  #grpcClient(way: Way) {
    const address = "a:1";
    const member = { id: "1", name: "n1", rpcAddr: address, httpAddr: "", voter: true };
    const node: NodeAnswers = {
      address,
      status: async () => Promise.resolve(statusOf([{ ...member, isLeader: true }])),
      findLog: async (_, limits) => this.#call(way, "read", limits, () => this.#shownLog),
      findCursor: async (_, limits) =>
        this.#call(way, "read", limits, () => this.#describe(this.#known())),
      changeCursor: async (request, limits) =>
        this.#call(way, "write", limits, async (signal) => this.#change(request, signal)),
      read: async ({ offset }) => {
        const endOffset = this.#web.log.length;
        if (offset < endOffset) {
          const value = Buffer.from(this.#web.log[offset] ?? "");
          return { offset, timestampMs: 1, value, headers: {}, isJson: false };
        }
        const detail = `There is no record at ${String(offset)}.`;
        throw new ProglogError("offset-out-of-range", detail, { fields: { endOffset } });
      },
      consumeBatches: ({ offset }) => this.#batchesFrom(offset),
    };
    const channels = {
      to: () => nodeOf(node),
      keepOnly: () => undefined,
      close: async () => Promise.resolve(),
    };
    const parts = {
      channels,
      hold: new ProcessKeepAlive(),
      attend: async <T>(work: Promise<T>) => work,
    };
    const { clock } = this;
    const client = new InternalClient({ servers: [address], clock, random }, parts);
    onTestFinished(async () => client.close());
    return client;
  }

  get #shownLog() {
    const kept = { bytes: 0, retentionBytes: 0, retentionMs: 0 };
    const { startOffset } = this;
    return { name: log, id: 0, startOffset, endOffset: this.#web.log.length, ...kept };
  }

  /** Makes a call as over gRPC: it ends at its limits, and its error says what is known. */
  async #call<T>(
    way: Way,
    kind: "read" | "write",
    { timeoutMs, signal }: Limits,
    answer: (signal: AbortSignal) => T | Promise<T>,
  ): Promise<T> {
    const silence = new ProglogError(
      kind === "read" ? "unavailable" : "outcome-unknown",
      "The node didn't answer.",
      { outcome: kind === "read" ? null : "unknown" },
    );
    const late = new AbortController();
    const timer = this.clock.setTimer(timeoutMs, () => late.abort(silence));
    const ended = AbortSignal.any([late.signal, ...(signal === undefined ? [] : [signal])]);
    try {
      return await answered(way, ended, async () => answer(ended));
    } catch (error) {
      throw error instanceof Broken ? silence : error;
    } finally {
      timer.cancel();
    }
  }

  /** @throws ProglogError `offset-trimmed` */
  #checkStart(offset: number): void {
    const { startOffset } = this;
    if (offset >= startOffset) return;
    throw new ProglogError("offset-trimmed", "It was deleted.", { fields: { startOffset } });
  }

  #batchesFrom(from: number): PulledBatches {
    let offset = from;
    let wake = (): void => undefined;
    const next = async (): Promise<IteratorResult<RecordBatch, void>> => {
      this.#checkStart(offset);
      while (offset >= this.#web.log.length) {
        await new Promise<void>((resolve) => {
          wake = resolve;
          this.#wakes.add(wake);
        });
        this.#wakes.delete(wake);
      }
      const records = encodeRecords([{ value: Buffer.from(this.#web.log[offset] ?? "") }]);
      const value = { offset, count: 1, timestampMs: 1, records };
      offset += 1;
      return { done: false, value };
    };
    return new PulledBatches(next, () => this.#wakes.delete(wake));
  }

  #httpClient(way: Way) {
    const client = new HttpClient({
      servers: this.#web.servers.map(({ url }) => url),
      clock: this.clock,
      random,
      fetch: async (input, init) => {
        const { pathname, searchParams } = new URL(input instanceof Request ? input.url : input);
        if (pathname === "/ticket") return Response.json({ ticket: "1" });
        const isTrimmed = Number(searchParams.get("from") ?? NaN) < this.startOffset;
        if (!pathname.startsWith("/logs/") && !isTrimmed) return this.#web.fetch(input, init);
        const signal = init?.signal ?? new AbortController().signal;
        const asked = { method: init?.method, body: init?.body as string };
        return answered(way, signal, async () =>
          this.#serve({ ...asked, pathname, searchParams, signal }),
        );
      },
    });
    onTestFinished(() => client.close());
    return client;
  }

  /** Answers an HTTP request about the cursor, as docs/reference/http.md describes. */
  async #serve(asked: {
    readonly method: string | undefined;
    readonly pathname: string;
    readonly searchParams: URLSearchParams;
    readonly body: string;
    readonly signal: AbortSignal;
  }): Promise<Response> {
    const { method = "GET", pathname, searchParams, signal } = asked;
    const isClaim = pathname.endsWith("/claim");
    const fields = (): object => JSON.parse(asked.body) as object;
    try {
      if (searchParams.has("from")) this.#checkStart(Number(searchParams.get("from")));
      if (pathname === `/logs/${log}`) return Response.json(this.#shownLog);
      if (method === "GET") return Response.json(this.#describe(this.#known()));
      if (method === "DELETE") {
        const [id, epoch] = ["id", "epoch"].map((field) => Number(searchParams.get(field)));
        const type = isClaim ? "release" : "delete";
        await this.#change({ type, log, name, id, epoch } as CursorRequest, signal);
        return new Response(null, { status: 204 });
      }
      const type = isClaim ? "claim" : "put";
      const request = { type, log, name, ...fields() } as CursorRequest;
      return Response.json(await this.#change(request, signal));
    } catch (error) {
      if (!(error instanceof ProglogError)) throw new TypeError("fetch failed", { cause: error });
      const { status, headers, body } = problemAnswer(error, { isRead: method === "GET" });
      return new Response(body, { status, headers });
    }
  }
}
