/**
 * Combines several signals into one, without leaving listeners on them afterwards.
 *
 * Some platforms that the HTTP client runs on don't have `AbortSignal.any` yet.
 */
import { onAbort, signalOf } from "./on-abort.js";

export interface LinkedAbort {
  /** Aborts when the first of its sources does, with the same reason. */
  readonly signal: AbortSignal;
  /** Aborts the signal and stops listening to the sources. */
  end(): void;
}

/** @throws ProglogError `invalid-request` if one of the arguments isn't a signal. */
export function linkedAbort(...given: readonly (AbortSignal | undefined)[]): LinkedAbort {
  const sources = given.map(signalOf).filter((source) => source !== undefined);
  const controller = new AbortController();
  const abort = (): void => {
    controller.abort(sources.find((source) => source.aborted)?.reason);
  };
  const forgets = sources.map((source) => onAbort(source, abort));
  if (sources.some((source) => source.aborted)) abort();
  const end = (): void => {
    for (const forget of forgets) forget();
    controller.abort();
  };
  return { signal: controller.signal, end };
}
