/**
 * The error of a failed start. The agent turns the errors of its parts into a StartError, and the
 * command line prints the message without a stack trace.
 */
import { shareClass } from "../common/shared-class.ts";

/**
 * A node can't start: its port is in use, for example, or its data directory is locked or damaged.
 * The message is one line that names the cause and the remedy.
 */
export class StartError extends Error {
  override readonly name = "StartError";

  static {
    shareClass(this, "StartError");
  }
}
