/** The page of docs/guide/chat-streams.md, with streams whose messages the test chooses. */
import { setImmediate } from "node:timers/promises";
import { runInNewContext } from "node:vm";

import { expect, test } from "vitest";

import { ManualClock } from "../../unit/client/manual-clock.ts";
import { read } from "../tidy/tree.ts";

const script = /<script .*>([^]*)<\/script>/.exec(read("docs/guide/chat-streams.md"))?.[1] ?? "";

/** Each stream has a message for each letter, and then hangs. `!` stands for a reload. */
async function shownAfter(streams: readonly string[]): Promise<string> {
  let shown = "";
  const clock = new ManualClock();
  const left = [...streams];
  class EventSource {
    onmessage?: (event: { data: string }) => void;
    readonly close = (): void => undefined;
    constructor() {
      queueMicrotask(() => {
        for (const message of left.shift() ?? "") {
          this.onmessage?.({ data: JSON.stringify({ message }) });
        }
      });
    }
  }
  runInNewContext(`(async () => {${script}})()`, {
    EventSource,
    document: { getElementById: () => ({ append: (text: string) => (shown += text.trim()) }) },
    location: { reload: () => (shown += "!") },
    fetch: async () => Promise.resolve(new Response("/path")),
    setTimeout: (run: () => void, ms: number) => clock.setTimer(ms, run),
  });
  for (let minutes = 0; minutes < 100; minutes += 1) {
    await setImmediate();
    await clock.advance(60_000);
  }
  return shown.replace(/!+/, "!");
}

test.each([
  ["streams that repeat messages", ["abc", "bcd", "de"], "abcde"],
  ["streams that end early", ["", "abc", "", "a", "abcd"], "abcd"],
  ["a new log that is shorter", ["abc", "x"], "abc!"],
  ["a new log that is longer", ["ab", "wxyz"], "ab!"],
  ["a restore that loses a message", ["abc", "abxy"], "abc!"],
  ["retention that passes the page", ["ab", "de"], "ab!"],
  ["an erasure of an earlier message", ["abc", "acd"], "abcd"],
])("the page skips nothing after %s", async (_, streams, shown) => {
  expect(await shownAfter(streams)).toBe(shown);
});
