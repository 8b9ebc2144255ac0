/** The order in which a consumer's commits, appends and renewals reach the cluster. */
import { expect, test } from "vitest";

import { CursorLoop } from "../../../../src/client/core/cursors/cursor-loop.ts";
import { LogLookup } from "../../../../src/client/core/calls/log-lookup.ts";
import type { ErrorCode } from "../../../../src/common/errors.ts";
import type { CursorMove, CursorRequest } from "../../../../src/common/api/log-description.ts";
import { callsOf } from "../answers.ts";
import { watch } from "../fetch/manual-http.ts";
import { refusal } from "../grpc/fake-cluster.ts";
import { ManualClock, turns } from "../manual-clock.ts";

const place = { log: "default", name: "till", id: 3 };
const cursor = { ...place, offset: 10, lag: 0, holder: null, epoch: 7, movedAt: "" };
const { signal } = new AbortController();

/** A loop whose changes and appends wait until the test ends them. The cursor stands at 10. */
function start(kind: "plain" | "claim", findCursor = async () => Promise.resolve(cursor)) {
  const clock = new ManualClock();
  const sent: (CursorRequest | CursorMove)[] = [];
  const ends: ((code?: ErrorCode) => void)[] = [];
  const send = async (request: CursorRequest | CursorMove): Promise<typeof cursor> =>
    new Promise((resolve, reject) => {
      sent.push(request);
      ends.push((code) => (code === undefined ? resolve(cursor) : reject(refusal(code))));
    });
  const calls = callsOf(clock, { findCursor, changeCursor: send });
  const read = (): never => expect.unreachable("the loop has no records");
  const loop = new CursorLoop(
    new LogLookup(place.log, calls),
    { ...place, filter: "none", reader: "test", read },
    { kind },
  );
  const open = async () =>
    loop.open(() => ({ signal, deadlineMs: kind === "claim" ? clock.now() + 1000 : Infinity }));
  /** Ends the oldest change or append that is under way, with an error if there is a code. */
  const end = async (code?: ErrorCode): Promise<void> => {
    await turns();
    const oldest = ends.shift();
    if (oldest === undefined) throw new Error("nothing is under way");
    oldest(code);
    await turns();
  };
  const append = (to: number) => watch(loop.append(to, calls, async (move) => send(await move)));
  const commit = (offset: number) => watch(loop.commit(offset));
  return { clock, loop, open, sent, end, append, commit };
}

async function opened() {
  const scene = start("plain");
  await scene.open();
  return scene;
}

async function claimed() {
  const scene = start("claim");
  watch(scene.open());
  await scene.end();
  scene.sent.length = 0;
  return scene;
}

test("commits wait for the one under way, and then go together, even if it has failed", async () => {
  const { loop, sent, end, commit } = await opened();
  const first = commit(11);
  await turns();
  const later = [commit(13), commit(12)];
  await turns();
  expect(sent).toHaveLength(1);
  await end("no-leader");
  expect([first, ...later].map(({ isDone }) => isDone)).toEqual([true, false, false]);
  await end();
  expect(sent).toMatchObject([{ offset: 11 }, { offset: 13 }]);
  expect(later.map(({ isDone, error }) => isDone && error === undefined)).toEqual([true, true]);
  expect(loop.lost.aborted).toBe(false);
});

test("a commit after an append doesn't join a commit before the append", async () => {
  const { sent, end, append, commit } = await opened();
  commit(11);
  append(12);
  commit(13);
  await end();
  expect(sent).toMatchObject([{ offset: 11 }, { from: 11, to: 12 }]);
  // The commit that waits for the append still takes others with it.
  commit(14);
  await end();
  await end();
  expect(sent.slice(2)).toMatchObject([{ offset: 14 }]);
});

test.each([
  ["where the cursor stood at the start", [], 10],
  ["where it stood before a commit that failed", [[12, "no-leader"]], 10],
  [
    "the highest commit",
    [
      [13, undefined],
      [11, undefined],
    ],
    13,
  ],
] as const)("an append moves the cursor from %s", async (_, commits, from) => {
  for (const [begin, epoch] of [
    [opened, 0],
    [claimed, 7],
  ] as const) {
    const { sent, end, append, commit } = await begin();
    for (const [offset, code] of commits) {
      commit(offset);
      await end(code);
    }
    append(15);
    await turns();
    expect(sent.at(-1)).toEqual({ ...place, from, to: 15, epoch });
  }
});

test("repeating a failed append doesn't change the moves of later appends", async () => {
  const { sent, end, append } = await opened();
  for (const to of [11, 12]) append(to);
  await end("outcome-unknown");
  await end("outcome-unknown");
  append(11);
  await end();
  append(13);
  append(12);
  await end("outcome-unknown");
  expect(sent.slice(2)).toMatchObject([
    { from: 10, to: 11 },
    { from: 12, to: 13 },
    { from: 11, to: 12 },
  ]);
});

test("an append waits for the one before it, which may go to another log", async () => {
  const { sent, end, append } = await opened();
  for (const to of [11, 12]) append(to);
  await turns();
  expect(sent).toHaveLength(1);
  await end();
  expect(sent.slice(1)).toMatchObject([{ from: 11, to: 12 }]);
});

test("a commit says how far the cursor has certainly come", async () => {
  const { sent, end, append, commit } = await opened();
  append(11);
  await end("write-concern-timeout");
  append(12);
  await end("outcome-unknown");
  commit(12);
  await end();
  expect(sent.at(-1)).toMatchObject({ type: "put", from: 11, offset: 12 });
});

test("a commit with an unknown outcome is made again before the next append", async () => {
  const { sent, end, append, commit } = await opened();
  commit(12);
  await end("outcome-unknown");
  append(13);
  await end();
  expect(sent).toMatchObject([{ offset: 12 }, { offset: 12 }, { from: 12, to: 13 }]);
});

test("a commit after the loop first repeats a release that has failed", async () => {
  const { loop, sent, end, commit } = await claimed();
  watch(loop.close());
  await end("outcome-unknown");
  commit(11);
  await end("cursor-taken");
  const release = { type: "release", epoch: 7 };
  expect(sent).toMatchObject([release, release, { type: "put", epoch: 8 }]);
});

test("an append for a record that is done is refused at once, and the loop goes on", async () => {
  const { loop, sent, end, append } = await opened();
  append(11);
  await end("no-leader");
  append(11);
  await end();
  const again = append(11);
  await turns();
  expect(again.error).toMatchObject({ code: "invalid-request", fields: { offset: 11 } });
  expect([sent.length, loop.lost.aborted]).toEqual([2, false]);
});

test.each(["append", "commit"] as const)(
  "a loop that ends keeps and renews its claim until its %s has ended",
  async (call) => {
    const scene = await claimed();
    const { clock, loop, sent, end } = scene;
    scene[call](11);
    const closed = watch(loop.close());
    await clock.advance(5000);
    expect(sent.slice(1)).toMatchObject([{ type: "claim", ...place, epoch: 7 }]);
    await end("no-leader");
    expect(sent.slice(2)).toEqual([{ type: "release", ...place, epoch: 7 }]);
    // The answer to the renewal comes after the loop has begun to release its claim.
    await end();
    await end("no-leader");
    expect(closed).toEqual({ isDone: true, value: undefined });
    // The release is tried again, and the claim is never renewed.
    await clock.advance(60_000);
    expect(sent.slice(3)).toEqual([{ type: "release", ...place, epoch: 7 }]);
    await end();
    expect(clock.timerCount).toBe(0);
  },
);

test.each(["cursor-taken", "unknown-cursor"] as const)(
  "a loop whose renewal gets %s neither renews nor releases its claim",
  async (code) => {
    const { clock, loop, sent, end } = await claimed();
    await clock.advance(5000);
    await end(code);
    expect(loop.lost.reason).toMatchObject({ code });
    await clock.advance(60_000);
    watch(loop.close());
    await turns();
    expect(sent).toHaveLength(1);
  },
);

test("a loop without a claim releases nothing", async () => {
  const { loop, sent } = await opened();
  watch(loop.close());
  await turns();
  expect(sent).toEqual([]);
});

test("a renewal whose answer takes as long as a claim lasts is made again", async () => {
  const { clock, loop, end } = await claimed();
  await clock.advance(5000);
  await end("no-leader");
  await clock.advance(25_000);
  expect(loop.lease?.isHeld).toBe(false);
  const held = watch(Promise.resolve(loop.lease?.hold({ signal, deadlineMs: Infinity })));
  await clock.advance(30_000);
  // The regular renewal, and then that of `hold`.
  await end();
  await end();
  expect(held.isDone).toBe(false);
  await end();
  expect([held.isDone, loop.lease?.isHeld]).toEqual([true, true]);
});

test.each(["permission-denied", "no-leader"] as const)(
  "a claim that fails with %s isn't made again",
  async (code) => {
    const { open, end } = start("claim");
    const claim = watch(open());
    await end(code);
    expect(claim.error).toMatchObject({ code });
  },
);

test("a cursor that can't be looked up isn't taken for a missing one", async () => {
  const scene = start("plain", async () => Promise.reject(refusal("cannot-confirm")));
  const open = watch(scene.open());
  await turns();
  expect([open.error, scene.sent]).toMatchObject([{ code: "cannot-confirm" }, []]);
});
