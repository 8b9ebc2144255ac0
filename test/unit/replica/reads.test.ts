/** Reads that wait for the leader and for this node: each of them ends, and none too early. */
import { expect, test } from "vitest";

import { ProglogError } from "../../../src/common/errors.ts";
import { Reads } from "../../../src/replica/reads.ts";
import { outcomeOf, randomFrom } from "../storage/simulated.ts";

function wait(reads: Reads, first: () => void = () => undefined): Promise<void> {
  const waiting = reads.wait(first);
  waiting.catch(() => undefined);
  return waiting;
}

test("reads that arrive together are confirmed by one request", async () => {
  const reads = new Reads(randomFrom(1));
  let firsts = 0;
  const all = [1, 2, 3].map(() => wait(reads, () => (firsts += 1)));
  const readId = reads.take();
  expect(firsts).toBe(1);
  expect(reads.take()).toBeUndefined();
  reads.ready(readId ?? 0, 5, 5);
  for (const read of all) expect(await outcomeOf(read)).toBe("resolved");
});

test("a read isn't confirmed by the answer to an earlier request", async () => {
  const reads = new Reads(randomFrom(1));
  void wait(reads);
  const asked = reads.take();
  const later = wait(reads);
  reads.ready(asked ?? 0, 5, 5);
  expect(await outcomeOf(later)).toBe("pending");
  const next = reads.take();
  expect(next).not.toBe(asked);
  reads.ready(next ?? 0, 5, 5);
  expect(await outcomeOf(later)).toBe("resolved");
});

test("a confirmed read waits until this node has applied everything up to the confirmed index", async () => {
  const reads = new Reads(randomFrom(1));
  const read = wait(reads);
  reads.ready(reads.take() ?? 0, 8, 5);
  reads.applied(7);
  expect(await outcomeOf(read)).toBe("pending");
  reads.applied(8);
  expect(await outcomeOf(read)).toBe("resolved");
});

test("a read that can't be confirmed fails, and is retryable", async () => {
  const reads = new Reads(randomFrom(1));
  const read = wait(reads);
  reads.rejected(reads.take() ?? 0);
  const error = await outcomeOf(read);
  expect(error).toBeInstanceOf(ProglogError);
  expect(error).toMatchObject({ code: "cannot-confirm", retryable: true, outcome: null });
});

test("a late or duplicated answer changes nothing", async () => {
  const reads = new Reads(randomFrom(1));
  void wait(reads);
  const readId = reads.take() ?? 0;
  reads.rejected(readId);
  reads.ready(readId, 1, 1);
  const other = wait(reads);
  reads.ready(readId, 1, 1);
  expect(await outcomeOf(other)).toBe("pending");
});

test("a stop ends the reads in every stage", async () => {
  const reads = new Reads(randomFrom(1));
  const confirmed = wait(reads);
  reads.ready(reads.take() ?? 0, 9, 0);
  const asked = wait(reads);
  reads.take();
  const gathered = wait(reads);
  reads.close();
  for (const read of [confirmed, asked, gathered]) {
    expect(await outcomeOf(read)).toMatchObject({ code: "cannot-confirm" });
  }
});

test("doesn't reuse ids from before a restart", () => {
  const ids = new Set<number | undefined>();
  for (let life = 0; life < 50; life += 1) {
    const reads = new Reads(randomFrom(life));
    for (let at = 0; at < 3; at += 1) {
      void wait(reads);
      const readId = reads.take();
      expect(Number.isSafeInteger(readId)).toBe(true);
      ids.add(readId);
    }
    reads.close();
  }
  expect(ids.size).toBe(150);
});

test("failed reads no longer count toward the limit", async () => {
  const reads = new Reads(randomFrom(1));
  const countMax = 16_384;
  const failing = Array.from({ length: countMax }, async () => wait(reads).catch(() => undefined));
  expect(await outcomeOf(reads.wait(() => undefined))).toMatchObject({ code: "cannot-confirm" });
  reads.rejected(reads.take() ?? 0);
  await Promise.all(failing);
  // The read that was refused above doesn't count either.
  const others = Array.from({ length: countMax }, async () => wait(reads));
  reads.ready(reads.take() ?? 0, 1, 1);
  expect(await outcomeOf(Promise.all(others))).toBe("resolved");
});

test("each confirmed read waits for its own index, in whichever order the answers come", async () => {
  const reads = new Reads(randomFrom(1));
  const all = [9, 7, 8].map(async (index) => {
    const read = wait(reads);
    reads.ready(reads.take() ?? 0, index, 5);
    return read;
  });
  reads.applied(7);
  expect(await Promise.all(all.map(outcomeOf))).toEqual(["pending", "resolved", "pending"]);
  reads.applied(9);
  expect(await outcomeOf(Promise.all(all))).toBe("resolved");
});

test("confirmed reads no longer count toward the limit", async () => {
  const reads = new Reads(randomFrom(1));
  for (let nth = 0; nth < 16_384; nth += 1) void wait(reads);
  reads.ready(reads.take() ?? 0, 1, 1);
  expect(await outcomeOf(wait(reads))).toBe("pending");
});
