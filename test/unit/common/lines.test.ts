/** How input is split into lines. */
import * as fc from "fast-check";
import { expect, test } from "vitest";

import { LineSplitter } from "../../../src/common/text/lines.ts";

function* linesOf(chunks: readonly string[], bytesMax?: number): Generator<string> {
  const splitter = new LineSplitter(bytesMax);
  for (const [nth, chunk] of chunks.entries())
    yield* splitter.split(Buffer.from(chunk), { isLast: nth === chunks.length - 1 }).map(String);
}

test("lines don't depend on how the bytes are split into chunks", async () => {
  const property = fc.property(
    fc.array(fc.stringMatching(/^[ab\r]{0,5}$/)),
    fc.array(fc.integer({ min: 1, max: 7 }), { minLength: 1 }),
    (texts, cuts) => {
      const whole = texts.map((text) => `${text}\n`).join("");
      const chunks: string[] = [];
      for (let at = 0, nth = 0; at < whole.length; nth += 1) {
        const size = cuts[nth % cuts.length] ?? 1;
        chunks.push(whole.slice(at, at + size));
        at += size;
      }
      expect([...linesOf(chunks)]).toEqual(texts.map((text) => text.replace(/\r$/, "")));
    },
  );
  await fc.assert(property, { seed: 1 });
});

test.each([
  [
    ["\ufeffa\r", "\nb\r\n", "c\rd"],
    ["a", "b", "c\rd"],
  ],
  [["\ufeffalone", ""], ["alone"]],
  [["a\n\nb"], ["a", "", "b"]],
  [[""], []],
  [["\n"], [""]],
  [
    ["12345678\n1234", "5678"],
    ["12345678", "12345678"],
  ],
])("the chunks %j have the lines %j", (chunks, lines) => {
  expect([...linesOf(chunks, 8)]).toEqual(lines);
});

test.each([
  ["in one chunk", ["ok\n12345\nrest"]],
  ["over several", ["ok\n123", "45", "6\n"]],
  ["without an end", ["ok\n1234", "56"]],
])("a line that is too long is refused after the lines before it: %s", (_what, chunks) => {
  const lines = linesOf(chunks, 4);
  expect(lines.next().value).toBe("ok");
  const error = { code: "record-too-large", fields: { line: 2, bytesMax: 4 } };
  expect(() => lines.next()).toThrow(expect.objectContaining(error));
});
