/**
 * Follows a node's log over HTTP, as newline-delimited JSON or as server-sent events.
 */
import { exchange } from "../../../support/cluster/http-client.ts";
import type { NamedRecord } from "./log-stub.ts";
import { nameOfMessage } from "./messages.ts";

/** Follows the log from an offset until the signal aborts or the stream breaks. */
export async function tail(
  base: string,
  options: { readonly from: number; readonly type: "ndjson" | "sse"; readonly signal: AbortSignal },
  onRecord: (record: NamedRecord) => void,
): Promise<void> {
  const { from, type, signal } = options;
  const accept = type === "sse" ? "text/event-stream" : "application/x-ndjson";
  try {
    const url = `${base}/Data?from=${from}&follow=true`;
    const response = await exchange(url, { headers: { accept } }, signal);
    if (response.statusCode !== 200) return;
    const decoder = new TextDecoder();
    let rest = "";
    for await (const chunk of response) {
      const lines = (rest + decoder.decode(chunk as Uint8Array, { stream: true })).split("\n");
      rest = lines.pop() ?? "";
      for (const line of lines) {
        const text = type === "sse" ? dataOf(line) : line;
        if (text !== "") take(text, onRecord);
      }
    }
  } catch {
    // The stream broke or was ended here. The caller continues on another node.
  }
}

/** The data of an event stream's line. Empty for lines without data. */
function dataOf(line: string): string {
  return line.startsWith("data:") ? line.slice("data:".length).trim() : "";
}

/** Passes on unreadable text as a record that nobody sent, so that the checker finds it. */
function take(text: string, onRecord: (record: NamedRecord) => void): void {
  let parsed: { offset?: unknown; message?: unknown };
  try {
    parsed = JSON.parse(text) as typeof parsed;
  } catch {
    onRecord({ offset: -1, value: text });
    return;
  }
  // A problem that ends an event stream has no offset.
  const { offset, message } = parsed;
  if (typeof offset === "number") onRecord({ offset, value: nameOfMessage(message) });
}
