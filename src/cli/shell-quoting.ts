/**
 * Shell quoting for commands that are printed for people to copy. Such a command must work no
 * matter which characters its paths contain. On Windows it's for cmd.exe, which can't quote `%`.
 */

const isWindows = process.platform === "win32";

/** Quotes a word for a shell, if necessary. In `NAME=value`, only the value may be quoted. */
export function quoted(word: string): string {
  if (isWindows) {
    // Backslashes are special only before a quote.
    const escaped = word.replace(/(\\*)"/g, '$1$1\\"').replace(/\\+$/, "$&$&");
    return /^[\w@+=:,./\\-]+$/.test(word) ? word : `"${escaped}"`;
  }
  const [, name = "", value = ""] = /^([A-Z_]+=)?(.*)$/s.exec(word) ?? [];
  return /^[\w@%+=:,./-]+$/.test(value) ? word : `${name}'${value.replaceAll("'", "'\\''")}'`;
}

/** What stands before a command to give it a variable, from `NAME=value`. */
export function withVariable(setting: string): string {
  return isWindows ? `set "${setting}" &&` : quoted(setting);
}

/** The value of a variable, for use between double quotes. */
export function variable(name: string): string {
  return isWindows ? `%${name}%` : `$${name}`;
}
