/**
 * What the commands for topics and groups share: each makes one call, and prints its answer.
 * Names and settings come from Kafka's clients, so they are written as plain text.
 */
import type { TopicCalls } from "./topic-calls.ts";
import { ProglogError } from "../../../common/errors.ts";
import type { RunCommand, Session } from "../command.ts";
import { errorLineOf } from "../error-line.ts";
import { exitCodeOf, exitCodes } from "../exit-codes.ts";
import { escapeLine } from "../queues/lines.ts";

/** The usual remedies for these codes are about logs and cursors. */
const remedies = {
  "unknown-log": "Run proglog topics to see them.",
  "unknown-cursor": "Run proglog groups to see them.",
  "cursor-taken": "Run proglog groups show to see the members.",
};

/** Returns a command that prints what `ask` returns, as JSON or as lines for people. */
export function printCommand<Answer>(
  isJson: boolean,
  ask: (calls: TopicCalls, session: Session) => Promise<Answer>,
  linesOf: (answer: Answer) => readonly string[],
): RunCommand {
  return async (session) => {
    const { client, timeoutMs, stopping: signal, output, context } = session;
    // Loading the client's code at the start would slow down the help.
    const { TopicCalls: Calls } = await import("./topic-calls.ts");
    let answer: Answer;
    try {
      answer = await ask(new Calls(client, { timeoutMs, signal }), session);
    } catch (error) {
      if (!(error instanceof ProglogError)) throw error;
      context.complain(escapeLine(errorLineOf(error, remedies)));
      return exitCodeOf(error);
    }
    for (const line of isJson ? [JSON.stringify(answer)] : linesOf(answer)) {
      await output.line(escapeLine(line));
    }
    return exitCodes.done;
  };
}
