/**
 * Yields the lines of an HTTP answer as they arrive, on a separate connection.
 *
 * It leaves out an unfinished last line, in which the stream broke. However the connection ends, it
 * ends without an error, because a reader can only continue at another node.
 */
import { Agent, get } from "node:http";
import type { IncomingMessage } from "node:http";

/** @throws Error if the status isn't 200. */
export async function* linesOf(
  url: string,
  headers: Readonly<Record<string, string>>,
  signal: AbortSignal,
): AsyncGenerator<string, void> {
  const agent = new Agent();
  try {
    const response = await answerOf(url, headers, { agent, signal });
    if (response === undefined) return;
    if (response.statusCode !== 200) throw new Error(`answered with ${response.statusCode}`);
    response.setEncoding("utf8");
    let rest = "";
    for await (const chunk of response as AsyncIterable<string>) {
      const lines = (rest + chunk).split("\n");
      rest = lines.pop() ?? "";
      yield* lines;
    }
  } catch (error) {
    if (error instanceof Error && error.message.startsWith("answered")) throw error;
  } finally {
    agent.destroy();
  }
}

/** Sends the request. Resolves with undefined if there is no answer. */
async function answerOf(
  url: string,
  headers: Readonly<Record<string, string>>,
  options: { readonly agent: Agent; readonly signal: AbortSignal },
): Promise<IncomingMessage | undefined> {
  return new Promise((resolve) => {
    const request = get(url, { ...options, headers }, resolve);
    request.once("error", () => {
      resolve(undefined);
    });
  });
}
