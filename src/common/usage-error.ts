/**
 * The error for wrong usage: a flag, an option or a file that can't be used as it is. Commands
 * print it without a stack trace.
 */
import { shareClass } from "./shared-class.ts";

/** Its message names the option and the value, and says what to use instead. */
export class UsageError extends Error {
  override readonly name = "UsageError";

  static {
    shareClass(this, "UsageError");
  }
}
