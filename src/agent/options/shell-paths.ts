/**
 * Refuses a path that starts with `~` or a variable, which only a shell expands.
 *
 * Such a path is never expanded here. A node may have its data in a folder that is named `~`, and
 * would start empty in the home directory. So a path that exists keeps its meaning.
 */
import { existsSync } from "node:fs";

import { UsageError } from "../../common/usage-error.ts";

const shellWord = /^(?:~[\w.-]*|\$\w+|\$\{\w+\}|%\w+%)(?=$|[/\\])/;

/** @param name The option, as the user has named it. @throws UsageError */
export function refuseShellPath(name: string, path: string): void {
  const [word] = shellWord.exec(path) ?? [];
  if (word === undefined || existsSync(path)) return;
  throw new UsageError(
    `${name} starts with ${word}, which only a shell expands. Write the full path. If you have ` +
      `used this value before, the files are in a folder named ${word}, in the working directory ` +
      "of that run.",
  );
}
