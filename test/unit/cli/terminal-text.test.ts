/** The commands' output can't control a terminal. */
import { PassThrough } from "node:stream";
import { finished } from "node:stream/promises";

import { expect, test } from "vitest";

import { guardedTerminal } from "../../../src/cli/standard-output.ts";
import { escapeKeepingColor, writeText } from "../../../src/cli/terminal-text.ts";
import { drained } from "../../support/drained.ts";

test.each([
  [Buffer.from("\x1b]0;title\x07"), "\\u001b]0;title\\u0007"],
  [Buffer.from("a\rb\x9b\x7f\u202e"), "a\\u000db\\u009b\\u007f\\u202e"],
  [Buffer.from([0x9b, 0x41]), "\ufffdA"],
  [Buffer.from("é\t😀\n"), "é\t😀\n"],
])("bytes are shown as text, however they are split: %#", async (bytes, shown) => {
  const terminal = new PassThrough();
  const guarded = guardedTerminal(terminal);
  for (const byte of bytes) guarded.write(Buffer.of(byte));
  await finished(guarded.end());
  expect(drained(terminal)).toBe(shown);
});

test.each([
  [true, "\\u001b\r\n"],
  [false, "\x1b\r\n"],
])("messages get escapes only on a terminal: %s", (isTTY, shown) => {
  const stream = Object.assign(new PassThrough(), { isTTY });
  writeText(stream as never, "\x1b\r\n");
  expect(drained(stream)).toBe(shown);
});

test("a node's log keeps only its colours", () => {
  expect(escapeKeepingColor("\x1b[32mINFO\x1b[39m \x1b[2K\n")).toBe(
    "\x1b[32mINFO\x1b[39m \\u001b[2K\n",
  );
});
