/** The trace hash, which tells whether two runs were the same. */
import { expect, test } from "vitest";

import { Trace } from "./trace.ts";

function hashOf(text: string): string {
  const trace = new Trace(0);
  trace.add({ step: 1, atMs: 2, node: "n1", kind: "error", text });
  return trace.hash;
}

test("the hash depends on what happened, but not on the directory of the code", () => {
  const failed = (directory: string, why: string): string => {
    const stack = `DiskError: ${why}\n    at "sync" (${directory}/disk.ts:1:2)`;
    return `replica-failed ${JSON.stringify({ error: why, cause: { stack }, stack, last: 1 })}`;
  };
  expect(hashOf(failed("/there", "io"))).toBe(hashOf(failed("/here", "io")));
  expect(hashOf(failed("/here", "full"))).not.toBe(hashOf(failed("/here", "io")));
});
