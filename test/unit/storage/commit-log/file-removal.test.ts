/** When the files of a deleted log go. */
import { afterEach, expect, test } from "vitest";

import { namedDirectory } from "../../../../src/storage/commit-log/segment.ts";
import { add, checkpointOf, closeAll, open } from "./commit-logs-fixture.ts";

afterEach(closeAll);

test("a checkpoint from before a log's creation doesn't allow deleting its files", async () => {
  const node = await open();
  const { logs, disk } = node;
  const before = checkpointOf(node);
  const named = before.named ?? expect.unreachable();
  logs.create(named.nextLog);
  add(node, named.nextLog, "a checkpoint that is being saved may name this");
  await logs.sync();
  logs.delete(named.nextLog);
  await logs.removeTrimmed(before);
  expect(await disk.list(namedDirectory)).toHaveLength(1);
  await logs.removeTrimmed({ ...before, named: { ...named, nextLog: named.nextLog + 1 } });
  expect(await disk.list(namedDirectory)).toEqual([]);
});
