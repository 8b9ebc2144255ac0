/** The files that people write for a node can contain secrets, which must not reach a log. */
import { expect, onTestFinished, test } from "vitest";

import { readSettings } from "../../../../src/agent/options/settings-file.js";

test("warnings of the parser don't quote the file", async () => {
  const warnings: Error[] = [];
  const hear = (warning: Error): void => {
    warnings.push(warning);
  };
  process.on("warning", hear);
  onTestFinished(() => {
    process.off("warning", hear);
  });
  const read = (text: string): unknown => readSettings("access file", "a.yaml", () => text);
  expect(read("token: !vault s3cret")).toEqual({ token: "s3cret" });
  read("token: {{ s3cret }}");
  read("%NOTHING s3cret\n---\n");
  // Node.js emits warnings in a later turn.
  await new Promise((resolve) => setImmediate(resolve));
  expect(warnings).toEqual([]);
});
