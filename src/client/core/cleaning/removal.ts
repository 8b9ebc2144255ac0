/**
 * Compacts a log and erases keys, for both clients.
 *
 * Invariant: an erasure names exactly the key that the program gave. Nothing is turned into text.
 */
import { partitionName, topicOf } from "../../../common/api/log-description.ts";
import { emptyPrefixText } from "../../../common/api/cleaning/removal.ts";
import type {
  Compaction,
  CompactRequest,
  Erasure,
  ErasuresPage,
  PrefixErasure,
  StartedErasure,
} from "../../../common/api/cleaning/removal.ts";
import { callSafely, printFirstError } from "../../../common/callbacks.ts";
import { ProglogError } from "../../../common/errors.ts";
import { isBytes } from "../../../common/realms.ts";
import type { Milliseconds } from "../../../common/time-values.ts";
import type { CallOptions, Calls } from "../calls/calls.ts";
import { beforeChange, hasCode, invalid } from "../support/errors.ts";
import { LogLookup } from "../calls/log-lookup.ts";
import { checkKey } from "../options/key-options.ts";
import type { Deadline } from "../servers/retries.ts";

/** Options of `compact`. */
export interface CompactOptions {
  /** Aborts the call, which throws the signal's reason. The compaction continues. */
  readonly signal?: AbortSignal | undefined;
  /**
   * How long to wait for the compaction to finish, in milliseconds. By default, the call waits for
   * as long as the cluster answers.
   */
  readonly timeoutMs?: Milliseconds | undefined;
  /** Called with the progress about once a second, and when the compaction finishes. */
  readonly onProgress?: ((compaction: Compaction) => unknown) | undefined;
}

/** The keys for `erase`, and the call's options. */
export interface ErasePrefixOptions extends CallOptions {
  /** Erases every key that starts with this text. It can't be empty. */
  readonly keyPrefix: string;
}

/** How long the leader may hold one call. */
const pollMs = 1000;

/** The pass over one partition. */
interface Pass {
  readonly place: { readonly log: string; readonly logId: number };
  state: Compaction;
}

export async function compactLog(log: LogLookup, options: CompactOptions): Promise<Compaction> {
  const { calls } = log;
  const { clock, readTimeoutMs } = calls.parts;
  const compact = async ({ signal, deadlineMs }: Deadline): Promise<Compaction> => {
    const { timeoutMs, onProgress } = options;
    if (onProgress !== undefined && typeof (onProgress as unknown) !== "function") {
      throw invalid("Option onProgress must be a function.");
    }
    const untilMs = timeoutMs === undefined ? Infinity : deadlineMs;
    const limits = (): Deadline => ({
      signal,
      deadlineMs: timeoutMs === undefined ? clock.now() + readTimeoutMs : untilMs,
    });
    const onFailure = printFirstError("onProgress");
    const passes = await startPasses(log, limits);
    for (;;) {
      const whole = sumOf(passes);
      callSafely(() => onProgress?.({ ...whole }), onFailure);
      const pass = passes.find(({ state }) => !state.isDone);
      if (pass === undefined) return whole;
      const waitMs = Math.min(pollMs, Math.ceil(untilMs - clock.now()));
      if (waitMs <= 0) throw lateError(whole);
      const request = { ...pass.place, offset: pass.state.offset, waitMs };
      pass.state = await poll(calls, request, limits());
    }
  };
  return log.change(options, ["onProgress"], compact);
}

/** Starts a pass over the log, and over the further partitions if it is the first of a topic. */
async function startPasses(log: LogLookup, limits: () => Deadline): Promise<[Pass, ...Pass[]]> {
  const { calls, name } = log;
  const start = async (partition: LogLookup): Promise<Pass> => {
    const place = await beforeChange(partition.place(limits(), "topic"));
    return { place, state: await poll(calls, { ...place, waitMs: 0 }, limits()) };
  };
  const passes: [Pass, ...Pass[]] = [await start(log)];
  if (topicOf(name) !== name) return passes;
  const { partitions = 1 } = await calls.ask("findLog", { log: name }, limits());
  for (let partition = 1; partition < partitions; partition += 1) {
    passes.push(await start(new LogLookup(partitionName(name, partition), calls)));
  }
  return passes;
}

/** Retrying is harmless, so an unknown outcome is reported as `unavailable`. */
async function poll(calls: Calls, request: CompactRequest, limits: Deadline): Promise<Compaction> {
  return calls.ask("compactLog", request, limits).catch((cause: unknown) => {
    if (!hasCode(cause, "outcome-unknown")) throw cause;
    const detail = `If the compaction has started, it keeps running. ${cause.message}`;
    throw new ProglogError("unavailable", detail, { outcome: null, cause });
  });
}

function sumOf(passes: readonly [Pass, ...Pass[]]): Compaction {
  const sum = (field: "progress" | "bytes"): number =>
    passes.reduce((total, { state }) => total + state[field], 0);
  return {
    offset: passes[0].state.offset,
    isDone: passes.every(({ state }) => state.isDone),
    progress: sum("progress") / passes.length,
    bytes: sum("bytes"),
  };
}

function lateError({ progress }: Compaction): ProglogError {
  const percent = Math.floor(progress * 100);
  const detail = `The call timed out. The compaction is at ${percent} %, and keeps running.`;
  return new ProglogError("unavailable", detail, { outcome: null });
}

export async function eraseKeys(
  log: LogLookup,
  given: string | Uint8Array | ErasePrefixOptions,
  options: CallOptions,
): Promise<StartedErasure | PrefixErasure> {
  return isPrefixOptions(given) ? erasePrefix(log, given, options) : eraseKey(log, given, options);
}

function isPrefixOptions(given: unknown): given is ErasePrefixOptions {
  return typeof given === "object" && given !== null && "keyPrefix" in given;
}

async function erasePrefix(
  log: LogLookup,
  { keyPrefix, ...others }: ErasePrefixOptions,
  options: CallOptions,
): Promise<PrefixErasure> {
  const erase = async (limits: Deadline): Promise<PrefixErasure> => {
    if (keyPrefix === "") throw invalid(emptyPrefixText);
    if (typeof (keyPrefix as unknown) !== "string")
      throw invalid(`Option keyPrefix must be a string, not ${typeof keyPrefix}.`);
    checkKey(keyPrefix);
    const place = await beforeChange(log.place(limits, "topic"));
    return log.calls.ask("erasePrefix", { ...place, keyPrefix }, limits);
  };
  return log.change({ ...others, ...options }, [], erase);
}

async function eraseKey(
  log: LogLookup,
  given: string | Uint8Array,
  options: CallOptions,
): Promise<StartedErasure> {
  const erase = async (limits: Deadline): Promise<StartedErasure> => {
    // The caller may change the bytes between tries.
    const key = isBytes(given) ? new Uint8Array(given) : checkKey(given);
    const place = await beforeChange(log.place(limits, "topic"));
    return log.calls.ask("erase", { ...place, key }, limits);
  };
  return log.change(options, [], erase);
}

export async function listErasures(log: LogLookup, options: CallOptions): Promise<Erasure[]> {
  const list = async (limits: Deadline): Promise<Erasure[]> => {
    const place = await log.place(limits, "topic");
    const erasures: Erasure[] = [];
    for (let from: number | null | undefined; from !== null;) {
      const page: ErasuresPage = await log.calls.ask("listErasures", { ...place, from }, limits);
      erasures.push(...page.erasures);
      from = page.next;
    }
    return erasures;
  };
  return log.run(options, [], list);
}
