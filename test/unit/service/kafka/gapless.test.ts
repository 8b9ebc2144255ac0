/**
 * Which records of a Kafka batch count as duplicates, and which are appended under its own producer
 * or a synthetic one.
 */
import { expect, test } from "vitest";

import { ProglogError } from "../../../../src/common/errors.ts";
import { GaplessAppends } from "../../../../src/service/kafka/gapless-appends.ts";
import { gaplessFault } from "../../../../src/service/records/producer.ts";
import { epochSequences, wrapSequence } from "../../../../src/state-machine/kafka/sequences.ts";
import { refusedWith } from "../../../support/refused.ts";
import { lost, place, recordsOf, scriptedLeader } from "../records/guards/scripted-leader.ts";

/** The sequences 10 and 11 are at the offsets 3 and 4, and 14 and 15 at 8 and 9. */
function start(excuse = {}) {
  const scene = scriptedLeader();
  const appends = [
    { ...place, sequence: 10, count: 2 },
    { ...place, sequence: 14, offset: 8, count: 2 },
  ];
  scene.state.standingOf.mockImplementation(({ id }) => ({
    appends: id === "q/1" ? appends : [],
    mayBeForgotten: false,
    mayBeLost: false,
    ...excuse,
  }));
  const { propose } = scene.replica;
  propose.mockImplementation(({ count }, _, done) => done({ ...place, offset: 10, count }));
  const gapless = new GaplessAppends(scene.parts.replica, { records: () => scene.log });
  const send = async (sequence: number, keys: string) =>
    gapless.append(await gapless.compare(batchOf(sequence, keys)));
  return { ...scene, gapless, send, propose };
}

function batchOf(sequence: number, keys: string) {
  return {
    log: 1,
    producer: { id: "q/1", sequence },
    records: recordsOf(keys),
    count: keys.length,
    timeoutMs: 9,
  };
}

test.each([
  [10, "kk", 3, []],
  [10, "k", 3, []],
  [11, "k", 4, []],
  [15, "kab", 9, [["q/1", 16, "ab"]]],
  [
    10,
    "kx",
    10,
    [
      ["q/1-reuses", 0, ""],
      ["q/1-10-", 0, "kx"],
    ],
  ],
  [11, "kabk", -1, [["q/1-12-", 0, "ab"]]],
  [9, "ak", -1, [["q/1-9-", 0, "a"]]],
] as const)(
  "sequence %i with %s gets offset %i, and appends %j",
  async (first, keys, offset, added) => {
    const { send, propose } = start();
    expect(await send(first, keys)).toMatchObject({ offset, count: keys.length });
    const sent = propose.mock.calls.map(([{ producer, records }]) => [
      producer?.id.replace(/\d{6,}$/, ""),
      producer?.sequence,
      records,
    ]);
    expect(sent).toEqual(added.map(([id, sequence, own]) => [id, sequence, recordsOf(own)]));
  },
);

test.each([
  [{}, "checked"],
  [{ mayBeForgotten: true }, "unchecked"],
  [{ mayBeLost: true }, "unchecked"],
])("with %j, a gap is %s", async (excuse, order) => {
  const { gapless, send, propose } = start(excuse);
  expect([16, 17].map((sequence) => gapless.orderOf(batchOf(sequence, "a")))).toEqual([
    "due",
    order,
  ]);
  await send(17, "a");
  expect(propose.mock.lastCall?.[0].producer).toMatchObject({
    digest: expect.any(Number),
    maySkip: "mayBeLost" in excuse,
  });
});

test("a repeat that can't be compared, or whose producer can't be marked, gets no receipt", async () => {
  const { send, propose } = start();
  propose.mockImplementationOnce((_, __, done) => done({ ...place, isDuplicate: true }));
  await expect(send(16, "a")).rejects.toMatchObject({ outcome: "unknown" });
  propose.mockImplementationOnce((_, __, done) => done(lost));
  await expect(send(10, "x")).rejects.toEqual(refusedWith("unavailable"));
});

test("a batch of an earlier epoch doesn't get in aside", async () => {
  const { gapless, propose } = start({ appends: [{ ...place, sequence: epochSequences }] });
  expect((await gapless.compare(batchOf(0, "a"))).held).toEqual([]);
  expect(propose).not.toHaveBeenCalled();
});

test.each([
  [9, 0],
  [11, 1],
])("with a full list from 10 on, sequence %i puts %i aside", async (sequence, count) => {
  const { gapless } = start({
    appends: [10, 12, 13, 14, 15].map((one) => ({ ...place, sequence: one })),
  });
  expect((await gapless.compare(batchOf(sequence, "a"))).held).toHaveLength(count);
});

test("a repeat isn't appended because the log can't be read", async () => {
  const { send, stored } = start();
  stored.read.mockRejectedValue(new Error("EIO"));
  await expect(send(10, "k")).rejects.toThrow("EIO");
});

test("a new batch gets a digest", async () => {
  expect((await start().gapless.compare(batchOf(16, "a"))).rest?.producer.digest).toBeDefined();
});

test.each([
  [epochSequences, {}, "old-epoch"],
  [wrapSequence - 1, {}, "gap"],
  [wrapSequence, {}, "gap"],
  [wrapSequence, { sequence: epochSequences + 1 }, "gap"],
  [null, {}, undefined],
])("if %s is due, a refused batch with %j has the fault %s", (nextSequence, terms, fault) => {
  const error = new ProglogError("sequence-too-old", "No.", { fields: { nextSequence } });
  expect(gaplessFault(error, { id: "q/1", sequence: 0, ...terms })).toBe(fault);
});
