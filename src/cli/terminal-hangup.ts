/**
 * Lets a process exit with its own code after its terminal has closed.
 *
 * At exit, Node.js restores the settings of each standard descriptor that was a terminal at the
 * start, and aborts if that fails (`node::ResetStdio`). It skips descriptors that are closed.
 *
 * A working terminal must never be closed here, because its settings wouldn't be restored.
 */
import { closeSync, fstatSync } from "node:fs";
import { isatty } from "node:tty";

/**
 * Closes the standard descriptors whose terminal is gone. Call it only when the process exits.
 *
 * A lost terminal is a character device that is no longer a terminal. That finds it even if it
 * closed while the program was loading. /dev/null matches too, and closing it does no harm.
 */
export function closeLostTerminals(): void {
  for (const descriptor of [0, 1, 2]) {
    try {
      if (fstatSync(descriptor).isCharacterDevice() && !isatty(descriptor)) closeSync(descriptor);
    } catch {
      // The descriptor is already closed, so Node.js skips it.
    }
  }
}
