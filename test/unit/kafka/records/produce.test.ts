/** The answers to idempotent producers, and the records that they leave in the log. */
import { crc32 } from "node:zlib";

import { describe, expect, test, vi } from "vitest";

import { ProglogError } from "../../../../src/common/errors.ts";
import { finish } from "../../../../src/common/work-budget.ts";
import { encodeRecords } from "../../../../src/common/record.ts";
import { batchFailure } from "../../../../src/kafka/records/produce-codes.ts";
import { codes } from "../../../../src/kafka/wire/codes.ts";
import { leaderEpochOf } from "../../../../src/service/leader.ts";
import { digestOf } from "../../../../src/service/records/records-digest.ts";
import { recordWith } from "../../../support/kafka-batches.ts";
import { RecordNode } from "./record-node.ts";

const gap = "outOfOrderSequenceNumber";
const later = "notEnoughReplicas";
const wrap = 2 ** 31;
const other = (): { signal: AbortSignal } => ({ signal: new AbortController().signal });

/** A node that has forgotten producers, so that an unknown one may start anywhere. */
async function forgetful(): Promise<RecordNode> {
  const node = await RecordNode.start({ producers: { named: 4, clients: 4, keys: 4 } });
  for (const id of [1, 2, 3, 4]) await node.send(0, "-", { id });
  await node.run(node.core.topics.trim(node.log));
  return node;
}

describe("an idempotent producer", () => {
  test("a retry adds nothing, even with other times or none", async () => {
    const node = await RecordNode.start();
    const at = (...times: number[]) => times.map((timeMs) => recordWith("a", { timeMs }));
    const offsets = [await node.send(0, at(1, 2)), await node.send(0, at(5, 900))];
    await node.restart();
    expect([...offsets, await node.send(0, at(-1, -1))]).toEqual([0, 0, 0]);
    expect(await node.text()).toBe("aa");
  });

  test.each([
    ["value", { value: Buffer.from("ab") }],
    ["key", { key: Buffer.from("k") }],
    ["header", { headers: [[Buffer.from("h"), null]] }],
  ] as const)("a record with another %s is appended once", async (_, change) => {
    const node = await RecordNode.start();
    await node.send(0, "a");
    const changed = [recordWith("a", change)];
    expect([await node.send(0, changed), await node.send(0, changed)]).toEqual([1, 1]);
    expect([await node.send(0, "a"), await node.send(1, "b")]).toEqual([0, 2]);
  });

  test("a producer goes on after it has given a sequence to more or fewer records", async () => {
    const node = await RecordNode.start();
    const batches = [
      [0, "a"],
      [0, "bcd"],
      [3, "efg"],
      [3, "h"],
      [4, "i"],
      [5, "jk"],
      [7, "l"],
    ] as const;
    for (const [sequence, text] of batches) {
      expect(await node.send(sequence, text)).toBe("abcdefghijkl".indexOf(text));
    }
    expect(await node.text()).toBe("abcdefghijkl");
  });

  test("a batch is compared with one that is still under way", async () => {
    const node = await RecordNode.start();
    const all = ["ab", "ab", "cd", "efg"].map(async (text) => node.post(0, text, other()));
    const offsets = await node.run(Promise.all(all));
    expect(offsets.slice(0, 2)).toEqual([0, 0]);
    expect(await node.text()).toMatch(/^ab(cdefg|efcdg|efgcd)$/);
  });

  test("other records aren't taken for those that are trimmed", async () => {
    const node = await RecordNode.start();
    await node.send(0, "a");
    await node.run(node.core.topics.trim(node.log));
    expect([await node.send(0, "b"), await node.text()]).toEqual([1, "b"]);
  });

  test("a retry that is cut into other batches adds only its new records", async () => {
    const node = await RecordNode.start();
    await node.send(0, "ab");
    expect([await node.send(0, "a"), await node.send(1, "bc")]).toEqual([0, 1]);
    await node.send(0, "-", { id: 8 });
    expect([await node.send(2, "cd"), await node.text()]).toEqual([-1, "abc-d"]);
  });

  test("a retry from before the five remembered batches is refused", async () => {
    const node = await RecordNode.start();
    for (const [at, text] of "abcdef".split("").entries()) await node.send(at, text);
    expect([await node.send(0, "a"), await node.text()]).toEqual([gap, "abcdef"]);
  });

  test("no batch of an unknown producer overtakes a refused one", async () => {
    const node = await forgetful();
    node.isLeader = false;
    expect(await node.send(0, "a")).toBe("notLeaderOrFollower");
    node.isLeader = true;
    expect([await node.send(1, "b"), await node.send(2, "c")]).toEqual([later, later]);
    const again = "abc".split("").map(async (text, at) => node.post(at, text));
    expect(await node.run(Promise.all(again))).toEqual([4, 5, 6]);
  });

  test("a batch that another has overtaken on another connection still gets in", async () => {
    const node = await forgetful();
    await node.send(1, "b", other());
    expect([await node.send(0, "a"), await node.send(0, "a")]).toEqual([5, 5]);
    expect([await node.send(2, "c"), await node.text()]).toEqual([6, "bac"]);
  });

  test("a producer goes on after a restore, and its retries still add nothing", async () => {
    const lost = await RecordNode.start();
    await lost.send(0, "a");
    const node = await RecordNode.restore(await lost.backup());
    await node.restart();
    expect(await node.send(0, "a")).toBe(0);
    expect(await node.run(Promise.all([node.post(5, "b"), node.post(6, "c")]))).toEqual([1, 2]);
    expect([await node.send(9, "d", { id: 8 }), await node.send(9, "-")]).toEqual([3, gap]);
  });
});

test("a retry adds nothing after its original is trimmed and the node has restarted", async () => {
  const node = await RecordNode.start();
  await node.send(0, "ab");
  await node.run(node.core.topics.trim(node.log));
  await node.restart();
  expect([await node.send(0, "ab"), await node.text()]).toEqual([0, ""]);
});

test("a producer that gave one sequence to several sends goes on after their sum", async () => {
  const node = await RecordNode.start();
  await node.run(Promise.all(["a", "b", "c"].map(async (text) => node.post(0, text))));
  await node.restart();
  expect([await node.send(3, "d"), await node.text()]).toEqual([3, "abcd"]);
});

test("a batch that was stored without a digest is compared with its records", async () => {
  const node = await RecordNode.start();
  const { gapless } = node.core;
  const compare = vi
    .spyOn(gapless, "compare")
    .mockImplementation(async (rest) => ({ held: [], rest }));
  await node.send(0, "a");
  compare.mockRestore();
  const offsets = [await node.send(0, "a"), await node.send(0, "b"), await node.send(1, "c")];
  expect(offsets).toEqual([0, 1, 2]);
});

test("values that end with their own CRC are told apart", async () => {
  const node = await RecordNode.start();
  for (const [at, text] of ["a", "b"].entries()) {
    const value = Buffer.from(`${text}0000`);
    value.writeUInt32LE(crc32(text), 1);
    expect(await node.send(0, [recordWith(value)])).toBe(at);
  }
});

test("the stored digest never changes", () => {
  const records = encodeRecords([{ key: "k", headers: { h: "1" }, value: Buffer.from("v") }]);
  expect(finish(digestOf([{ records, count: 1, offset: 0, timestampMs: 0 }]))).toBe(
    234477593201246,
  );
});

test("a digest doesn't depend on how the records are cut, and covers their last byte", () => {
  const values = [7, 300_000, 1, 600_000, 13].map((length) => Buffer.alloc(length, length));
  const digest = (...parts: Buffer[][]): number => {
    const batches = parts.map((part) => {
      const records = encodeRecords(part.map((value) => ({ value })));
      return { records, count: part.length, offset: 0, timestampMs: 0 };
    });
    return finish(digestOf(batches));
  };
  const whole = digest(values);
  expect(digest(...values.map((value) => [value]))).toBe(whole);
  values[4]?.fill(0, 12);
  expect(digest(values)).not.toBe(whole);
});

test("only a gap that no failed batch explains is called a gap", async () => {
  const node = await RecordNode.start();
  await node.send(0, "a");
  const huge = [recordWith(Buffer.alloc(2 ** 21))];
  const all = [node.post(1, huge), node.post(2, "c"), node.post(3, "d")];
  expect(await node.run(Promise.all(all))).toEqual(["messageTooLarge", later, later]);
  expect([await node.send(2, "c"), await node.send(1, "b")]).toEqual([gap, 1]);
});

test("a failed batch that got in elsewhere doesn't hold up the next one", async () => {
  const node = await RecordNode.start();
  node.isLeader = false;
  await node.send(0, "a");
  node.isLeader = true;
  expect([await node.send(0, "a", other()), await node.send(1, "b")]).toEqual([0, 1]);
});

test("no batch is acknowledged before the one that timed out has been sent again", async () => {
  const node = await RecordNode.start();
  node.diskMs = 200;
  const both = [node.post(0, "a", { timeoutMs: 1 }), node.post(1, "b")];
  expect(await node.run(Promise.all(both))).toEqual(["requestTimedOut", "requestTimedOut"]);
  expect([await node.send(2, "c"), await node.text()]).toEqual([later, "ab"]);
  const again = "abc".split("").map(async (text, at) => node.post(at, text));
  expect(await node.run(Promise.all(again))).toEqual([0, 1, 2]);
});

test("a batch that finds no room in time is told that it wasn't appended", async () => {
  const node = await forgetful();
  const large = (letter: string) => [recordWith(Buffer.alloc(600_000, letter))];
  node.diskMs = 100;
  const all = [
    node.post(0, large("x"), { id: 8, ...other() }),
    node.post(0, large("a"), { timeoutMs: 20 }),
    node.post(1, large("b")),
  ];
  expect(await node.run(Promise.all(all))).toEqual([4, later, later]);
  expect(await node.text()).toBe("x");
});

test.each([
  ["overloaded", {}, 9, "notEnoughReplicas"],
  ["unsafe-change", { retryable: false }, 9, "policyViolation"],
  ["outcome-unknown", {}, 9, "requestTimedOut"],
  ["disk-full", {}, 4, "kafkaStorageError"],
  ["disk-full", {}, 3, "notLeaderOrFollower"],
] as const)("%s with %j is answered in version %i with %s", (code, terms, version, name) => {
  expect(batchFailure(new ProglogError(code, "", terms), version).errorCode).toBe(codes[name]);
});

describe("a producer's first batch", () => {
  const issuedBy = async (node: RecordNode): Promise<bigint> => {
    const answer = await node.run(node.request("InitProducerId", { transactionalId: null }));
    const { idHigh, idLow } = answer as { idHigh: number; idLow: number };
    return (BigInt(idHigh) << 32n) | BigInt(idLow >>> 0);
  };

  test.each([
    ["Apache Kafka", () => 4711n],
    ["another cluster", (own: bigint) => own ^ (1n << 52n) ^ (1n << 60n)],
  ])("may have any sequence if its id comes from %s", async (_, idBeside) => {
    const node = await RecordNode.start();
    const id = idBeside(await issuedBy(node));
    const both = [node.post(40, "a", { id }), node.post(41, "b", { id })];
    expect(await node.run(Promise.all(both))).toEqual([0, 1]);
    expect([await node.send(40, "a", { id }), await node.send(43, "-", { id })]).toEqual([0, gap]);
  });

  test("isn't overtaken on its connection, even if its id comes from elsewhere", async () => {
    const node = await RecordNode.start();
    node.isLeader = false;
    await node.send(40, "a", { id: 1n });
    node.isLeader = true;
    expect([await node.send(41, "b", { id: 1n }), await node.text()]).toEqual([later, ""]);
  });

  test.each([
    ["this cluster", issuedBy],
    ["release 0.8.0", async () => 2n ** 52n - 5n],
  ])("isn't overtaken on another connection if its id comes from %s", async (_, issue) => {
    const node = await RecordNode.start();
    const id = await issue(node);
    await node.restart();
    expect(await node.send(1, "b", { id, ...other() })).toBe(gap);
    expect([await node.send(0, "a", { id }), await node.send(1, "b", { id })]).toEqual([0, 1]);
  });
});

describe("where sequences wrap", () => {
  test("batches under way follow each other, and their retries add nothing", async () => {
    const node = await forgetful();
    const sendAll = async () =>
      node.run(
        Promise.all([node.post(wrap - 3, "ab"), node.post(wrap - 1, "cd"), node.post(1, "e")]),
      );
    expect([...(await sendAll()), ...(await sendAll())]).toEqual([4, 6, 8, 4, 6, 8]);
    expect([await node.send(3, "-"), await node.text()]).toEqual([gap, "abcde"]);
  });

  test("sequence 0 doesn't overtake a lost batch", async () => {
    const node = await forgetful();
    await node.send(wrap - 4, "ab");
    expect(await node.send(0, "e")).toBe(gap);
    expect([await node.send(wrap - 2, "cd"), await node.send(0, "e")]).toEqual([6, 8]);
  });

  test.each(["a", "ab", "abc"])("kafkajs starts again at 0 after %s", async (text) => {
    const node = await forgetful();
    await node.send(wrap - 2, text);
    for (const [at, next] of ["x", "y", "z"].entries()) await node.send(at, next);
    expect(await node.text()).toBe(`${text}xyz`);
  });
});

test("the leader epoch rises with each restore", async () => {
  const first = await RecordNode.start();
  await first.restart();
  const second = await RecordNode.restore(await first.backup());
  await second.restart();
  const third = await RecordNode.restore(await second.backup());
  const [one = 0, two = 0, three] = [first, second, third].map(({ core }) =>
    leaderEpochOf(core.replica),
  );
  expect(two).toBeGreaterThan(one);
  expect(three).toBeGreaterThan(two);
});
