/**
 * Cuts the messages out of a node's answer, because a parsed value has lost the digits of large
 * numbers. Only `text()` needs them, so an answer is scanned on demand, and once.
 */

/** Returns the JSON text of a record's message. */
export type MessageText = () => string;

const tokens = /"[^"\\]*(?:\\.[^"\\]*)*"|[[\]{},:]/g;

/** For an answer or a line that is one record. */
export function messageTextOf(answer: string): MessageText {
  return () => messagesAt(1, answer)[0] ?? "null";
}

/** For an answer whose only list has records. */
export function messageTextsOf(answer: string): (nth: number) => MessageText {
  let texts: readonly string[] | undefined;
  return (nth) => () => (texts ??= messagesAt(3, answer))[nth] ?? "null";
}

/** The values of the fields named "message" that lie within this many brackets. */
function messagesAt(wantedDepth: number, json: string): string[] {
  const found: string[] = [];
  let depth = 0;
  let previous = "";
  let start: number | undefined;
  for (const { 0: token, index } of json.matchAll(tokens)) {
    if (depth === wantedDepth && token === ":" && previous === '"message"') start = index + 1;
    if (depth === wantedDepth && start !== undefined && (token === "," || token === "}")) {
      found.push(json.slice(start, index).trim());
      start = undefined;
    }
    if (token === "{" || token === "[") depth += 1;
    if (token === "}" || token === "]") depth -= 1;
    previous = token;
  }
  return found;
}
