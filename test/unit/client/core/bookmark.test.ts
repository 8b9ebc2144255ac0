/** What a reader remembers of its log, and how it tells that the log was replaced. */
import { expect, test } from "vitest";

import {
  Bookmark,
  checkFingerprint,
  isReplaced,
} from "../../../../src/client/core/consumers/bookmark.ts";
import type { Fingerprint } from "../../../../src/client/core/consumers/bookmark.ts";
import { linesOf, manualHttp, shown, watchLoop } from "../fetch/manual-http.ts";
import { refusal } from "../grpc/fake-cluster.ts";
import { ManualNodes } from "../grpc/manual-nodes.ts";
import { turns } from "../manual-clock.ts";

const mark: Fingerprint = { offset: 6, timestampMs: 5, digest: () => "a" };

test.each([
  ["is the same", mark, "same"],
  ["has another time", { ...mark, timestampMs: 6 }, "replaced"],
  ["has another value at the same time", { ...mark, digest: () => "b" }, "replaced"],
  ["is missing", refusal("offset-out-of-range"), "replaced"],
  ["is trimmed", refusal("offset-trimmed"), "same"],
  ["is damaged", refusal("data-damaged"), "same"],
  ["can't be confirmed", refusal("cannot-confirm"), "unknown"],
])("the check of a record that %s", async (_, found, expected) => {
  const read = async (): Promise<Fingerprint> =>
    found instanceof Error ? Promise.reject(found) : found;
  const result = await checkFingerprint(mark, read).then(
    () => "same",
    (error: unknown) => (isReplaced(error) ? "replaced" : "unknown"),
  );
  expect(result).toBe(expected);
});

test("a mark that arrives late doesn't replace a newer one", () => {
  const bookmark = new Bookmark();
  bookmark.note(mark);
  bookmark.note({ ...mark, offset: 2 });
  expect(bookmark.resumeAt(100)).toBe(7);
});

test("an HTTP loop by key takes a new mark, so that it doesn't search far again", async () => {
  const { client, next } = manualHttp();
  watchLoop(client.consume({ from: 0, key: "k", follow: true }));
  const stream = await (await next()).stream();
  await stream.write('{"next":50000}\n');
  const asked = await next();
  expect(asked.query).toMatchObject({ offset: "49999" });
  await asked.answer(shown(49_999));
  await stream.breakOff();
  expect((await next(100)).query).toMatchObject({ from: "50000" });
});

test("a gRPC loop by key takes a new mark, and searches again only what isn't trimmed", async () => {
  const nodes = new ManualNodes();
  nodes.calls = () => ({
    findLog: async () => Promise.resolve({ keys: true } as never),
    read: async ({ offset }) => Promise.resolve({ offset, timestampMs: 1, value: Buffer.alloc(0) }),
  });
  const loop = watchLoop(nodes.client().consume({ from: 0, key: "k", follow: true }));
  await turns();
  await nodes.reads.give(50_000, []);
  await nodes.reads.give(50_100, []);
  await nodes.reads.end("broken");
  expect(nodes.reads.request.offset).toBe(50_000);
  await nodes.reads.end(refusal("offset-trimmed", { fields: { startOffset: 50_050 } }));
  expect(nodes.reads.request.offset).toBe(50_050);
  await nodes.reads.give(50_100, ["found"]);
  expect(loop).toMatchObject({ offsets: [50_100], isDone: false });
});

test("an HTTP loop yields nothing from a server that can't show its last record", async () => {
  const { client, next } = manualHttp();
  const loop = watchLoop(client.consume({ from: 0, follow: true }));
  const first = await (await next()).stream();
  await first.write(linesOf(0));
  await first.breakOff();
  await (await (await next(100)).stream()).write(linesOf(1));
  await (await next()).breakOff();
  expect(loop.offsets).toEqual([0]);
  await (await (await next(200)).stream()).write(linesOf(1));
  await (await next()).answer(shown(0));
  expect(loop).toMatchObject({ offsets: [0, 1], isDone: false });
});
