/**
 * The checks that all calls with options have in common. Unknown options are refused. Otherwise, a
 * call with a misspelt `expectedOffset` would append unconditionally.
 */
import type { Clock } from "../../../common/clock.ts";
import { ProglogError } from "../../../common/errors.ts";
import { formatValue } from "../../../common/format-value.ts";
import type { Random } from "../../../common/random.ts";
import type { TraceOption } from "../support/active-trace.ts";

/** The options that both clients have. */
export interface CommonOptions {
  /**
   * The trace that the calls belong to, as a `traceparent` of W3C Trace Context, or a function that
   * returns the `traceparent` of the current call. Default: the active trace, if the program uses
   * OpenTelemetry.
   */
  readonly traceparent?: TraceOption | undefined;
  /**
   * Called with a warning about a likely mistake, such as a write that bypasses its
   * transaction. Default: `console.warn`.
   */
  readonly onWarning?: ((message: string) => void) | undefined;
  /** Replaces the system's clock, for tests and simulators. */
  readonly clock?: Clock;
  /** Replaces the system's random numbers, for tests and simulators. */
  readonly random?: Random;
}

/** Used when the caller gives no options, so that the check can be skipped. */
export const noOptions: object = Object.freeze({});

/**
 * @throws ProglogError `invalid-request` that names the unknown option and lists the known ones.
 */
export function refuseUnknownOptions(options: unknown, known: readonly string[]): void {
  if (options === noOptions) return;
  if (typeof options !== "object" || options === null) {
    throw new ProglogError("invalid-request", "The options must be an object.");
  }
  for (const name of Object.keys(options)) {
    if (known.includes(name)) continue;
    const names = known.join(", ");
    throw new ProglogError(
      "invalid-request",
      `There is no option ${name}; the options are ${names}.`,
    );
  }
}

/** @param ranges The smallest and largest value of each option that is a number. */
export function checkRanges(
  options: object,
  ranges: Readonly<Record<string, readonly [number, number]>>,
): void {
  for (const [name, [least, largest]] of Object.entries(ranges)) {
    const value: unknown = Reflect.get(options, name);
    if (value === undefined) continue;
    if (Number.isSafeInteger(value) && Number(value) >= least && Number(value) <= largest) continue;
    const range = `an integer from ${String(least)} to ${String(largest)}`;
    throw new ProglogError(
      "invalid-request",
      `Option ${name} must be ${range}, not ${formatValue(value)}.`,
    );
  }
}

const ports = { clock: ["now", "setTimer"], random: ["next", "uuid"] } as const;

/** Checks the options `clock`, `random` and `onWarning`. @throws ProglogError `invalid-request` */
export function checkPorts(options: object): void {
  if (!["undefined", "function"].includes(typeof Reflect.get(options, "onWarning"))) {
    throw new ProglogError("invalid-request", "Option onWarning must be a function.");
  }
  for (const [name, methods] of Object.entries(ports)) {
    const given: unknown = Reflect.get(options, name);
    if (given === undefined) continue;
    const port = Object(given) as object;
    if (methods.every((method) => typeof Reflect.get(port, method) === "function")) continue;
    const list = methods.join(", ");
    throw new ProglogError("invalid-request", `Option ${name} must have the methods ${list}.`);
  }
}
