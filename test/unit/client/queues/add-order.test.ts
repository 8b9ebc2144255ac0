/** A call with `after` waits for earlier jobs, so it must never be in their way. */
import { expect, test } from "vitest";

import { unlessAborted } from "../../../../src/common/abort.js";
import { turns } from "../hand-clock.js";
import { endsOf, range, textsOf, withHttp } from "../pipelines/scene.js";
import { all } from "./cluster.js";

const start = withHttp();

test("a queue's first job keeps its place before a later result", async () => {
  const { log, source } = await start();
  await source.produce("input");
  const [after] = await all(source.consume({ cursor: "c" }));
  await Promise.all([log.queue("q").add("job"), log.produce("result", { after })]);
  expect(await textsOf(log)).toEqual(["job", "result"]);
});

test("jobs that are sent again without a duplicate don't queue up behind results", async () => {
  const { log, source } = await start();
  const queue = log.queue("q");
  await queue.add("a", { key: "a", unique: true });
  await source.produceBatch(range(6));
  const records = await all(source.consume({ cursor: "c" }));
  const ends = await endsOf([
    queue.addBatch(["a", "b"].map((key) => ({ data: key, key, unique: true }))),
    ...records.map(async (after) => log.produce("x", { after, ifUnchanged: { other: null } })),
  ]);
  expect(ends).toEqual(range(7).fill("ok"));
});

test("a step that fails after its call was aborted isn't an unhandled rejection", async () => {
  const step = Promise.reject(new Error("late"));
  await expect(unlessAborted(step, AbortSignal.abort("gone"))).rejects.toBe("gone");
  await turns();
});
