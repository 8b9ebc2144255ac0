/** A call of a program, and what the program knows about its effect. Times are numbers of steps. */
import type { ProglogError } from "../../../src/common/errors.ts";

export interface Call<T = unknown> {
  readonly beganAt: number;
  /** Infinity while the call is under way. */
  endedAt: number;
  /** Undefined unless the call has succeeded. */
  answer?: { readonly value: T };
  error?: ProglogError;
  /** Resolves when the call has ended, even with an error. */
  readonly ended: Promise<void>;
}

/** Returns true if the program was told that the call has no effect, now or later. */
export function isRefused({ error }: Call): boolean {
  return error?.outcome === "not_applied";
}

/** Returns true if what the program was told allows that the call took effect at this step. */
export function mayActAt(call: Call, at: number): boolean {
  if (at < call.beganAt || isRefused(call)) return false;
  return call.answer === undefined || at <= call.endedAt;
}

/** Returns true if `later` began after `call` was over, and was acknowledged before this step. */
export function isOutdated(call: Call, later: Call, at: number): boolean {
  const isLater = later !== call && call.endedAt <= later.beganAt;
  return isLater && later.answer !== undefined && later.endedAt < at;
}
