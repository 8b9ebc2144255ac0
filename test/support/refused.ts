/** Matches a refusal by what a program can see of it, so that its sentence is free to change. */
import { expect } from "vitest";

import type { ErrorCode } from "../../src/common/errors.ts";

/**
 * Matches a ProglogError with this code, after which nothing was applied.
 *
 * @param word For refusals that only their messages tell apart: the word that does so.
 */
export function refusedWith(code: ErrorCode, word = ""): Error {
  const message: unknown = expect.stringContaining(word);
  return expect.objectContaining({ code, outcome: "not_applied", message }) as Error;
}
