/**
 * Assertions that are also checked in production. They find bugs in proglog itself. Bad input and
 * failed disks cause a ProglogError instead.
 *
 * Never catch an InvariantError and continue. A node with an impossible state must stop, because it
 * could lose or invent records. A background task only abandons its step, and reports the bug
 * (ADR-0065).
 */

/** The program is in a state that should be impossible. The node stops. */
export class InvariantError extends Error {
  override readonly name = "InvariantError";
}

/**
 * Asserts one condition.
 *
 * @param mustHold The condition as a sentence. It becomes the error's message.
 * @throws InvariantError if the condition is false.
 */
export function assert(condition: boolean, mustHold: string): asserts condition {
  if (!condition) throw new InvariantError(mustHold);
}

/** Asserts that a value isn't undefined or null, and returns it. */
export function present<T>(value: T | undefined | null, mustHold: string): T {
  if (value === undefined || value === null) throw new InvariantError(mustHold);
  return value;
}

/** Asserts that an index, term, offset or position is an integer from 0 to 2^53-1. */
export function assertSafe(value: number, name: string): void {
  if (!Number.isSafeInteger(value) || value < 0) {
    throw new InvariantError(`${name} must be an integer from 0 to 2^53-1, not ${String(value)}`);
  }
}

/** Ends an exhaustive switch: the compiler reports a case that is missing. */
export function assertNever(value: never, what: string): never {
  throw new InvariantError(`${what} is unknown: ${JSON.stringify(value)}`);
}
