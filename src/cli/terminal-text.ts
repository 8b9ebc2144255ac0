/**
 * Escapes the characters that would control a terminal, because values, keys and errors come from
 * other people. The escapes are those of JSON, so JSON keeps its meaning.
 */
const controls = /[\p{Cc}\p{Zl}\p{Zp}\p{Bidi_Control}]/gu;

/** Moves to the start of the line and clears it. */
export const clearLine = "\r\u001b[K";

/** Escapes line breaks and tabs too, so that a line stays one line. */
export function escapeLine(line: string): string {
  return line.replace(
    controls,
    (found) => `\\u${found.charCodeAt(0).toString(16).padStart(4, "0")}`,
  );
}

/** Keeps tabs and line ends. A carriage return alone is escaped, because it overwrites a line. */
export function escapeLines(text: string): string {
  return text.replace(controls, (found, at: number) =>
    found === "\t" || found === "\n" || text.startsWith("\r\n", at) ? found : escapeLine(found),
  );
}

/** Like `escapeLines`, but keeps the colours of a node's log. */
export function escapeKeepingColor(text: string): string {
  const parts = text.split(/(\u001b\[[349]\dm)/);
  return parts.map((part, at) => (at % 2 === 0 ? escapeLines(part) : part)).join("");
}

/** Writes text, with escapes if it goes to a terminal. */
export function writeText(
  stream: NodeJS.WriteStream,
  text: string,
  done?: (error?: Error | null) => void,
): void {
  stream.write(stream.isTTY ? escapeLines(text) : text, done);
}
