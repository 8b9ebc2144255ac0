/** The answer to `readKey`, if its stream ends early. */
import { expect, test } from "vitest";

import { readKey } from "../../../../src/service/keys/read.ts";

test("an aborted read doesn't pass for a key without records", async () => {
  const stop = new AbortController();
  const log = { stream: () => (stop.abort("enough"), []) };
  await expect(readKey(log as never, { key: "k" }, stop)).rejects.toBe("enough");
});
