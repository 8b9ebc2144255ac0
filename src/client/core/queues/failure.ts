/** Turns what a handler has thrown into the text that the queue keeps. */
import type { Failure } from "../../../common/api/queues.js";
import { shownValue } from "../../../common/shown-value.js";
import { GiveUp, RetryAfter } from "./job.js";

/** Says how the attempt with this lease has failed. The queue keeps 1 KiB of the text. */
export function failureOf(lease: string, thrown: unknown): Failure {
  const { message = thrown } = Object(thrown) as { readonly message?: unknown };
  const text = typeof message === "string" ? message : shownValue(thrown);
  const error = text.slice(0, 1024).replace(/\p{Surrogate}/gu, "\ufffd") || undefined;
  if (thrown instanceof RetryAfter) return { lease, error, retryMs: thrown.delayMs };
  return thrown instanceof GiveUp ? { lease, error, giveUp: true } : { lease, error };
}
