/** What the commands for topics and groups share: each makes one call, and prints its answer. */
import type { TopicCalls } from "../../client/core/topics.js";
import type { RunCommand, Session } from "./command.js";
import { exitCodes } from "./exit-codes.js";
import { harmless } from "./queue-lines.js";

/** Returns a command that prints what `ask` returns, as JSON or as lines for people. */
export function printing<Answer>(
  isJson: boolean,
  ask: (calls: TopicCalls, session: Session) => Promise<Answer>,
  linesOf: (answer: Answer) => readonly string[],
): RunCommand {
  return async (session) => {
    const { client, timeoutMs, stopping: signal, output } = session;
    // Loading the client's code at the start would slow down the help.
    const { TopicCalls: Calls } = await import("../../client/core/topics.js");
    const answer = await ask(new Calls(client, { timeoutMs, signal }), session);
    for (const line of isJson ? [JSON.stringify(answer)] : linesOf(answer)) {
      await output.line(harmless(line));
    }
    return exitCodes.done;
  };
}
