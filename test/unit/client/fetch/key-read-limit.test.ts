/** How many reads of keys an `HttpClient` has in flight, and how long the others wait. */
import { expect, test, vi } from "vitest";

import { HttpKeyReads } from "../../../../src/client/fetch/key-reads.js";
import { LogLookup } from "../../../../src/client/core/log-lookup.js";
import { callsOf } from "../answers.js";
import { HandClock, turns } from "../hand-clock.js";

test.each([
  ["Node.js", "other", 64],
  ["a browser", "document", 6],
])("in %s, further reads wait until their deadline", async (_, global, most) => {
  const clock = new HandClock();
  const answers: ((page: Response) => void)[] = [];
  const get = async (_path: string, _limits: object, take: (page: Response) => unknown) =>
    take(await new Promise<Response>((answer) => answers.push(answer)));
  vi.stubGlobal(global, {});
  const reads = new HttpKeyReads({ get } as never);
  vi.unstubAllGlobals();
  const log = new LogLookup("default", callsOf(clock, {}));
  const limits = { signal: new AbortController().signal, deadlineMs: clock.now() + 1000 };
  const calls = Array.from({ length: most + 2 }, async () =>
    reads.read(log, { key: "k" }, limits).catch((error: unknown) => error),
  );
  await turns();
  expect(answers).toHaveLength(most);
  answers[0]?.(Response.json({ messages: [], next: 7, endOffset: 8 }));
  expect(await calls[0]).toEqual({ records: [], isWhole: false });
  await clock.advance(1000);
  expect(answers).toHaveLength(most + 1);
  expect(await calls.at(-1)).toMatchObject({ code: "unavailable" });
});
