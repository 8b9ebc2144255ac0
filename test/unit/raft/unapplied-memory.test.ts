/**
 * Memory of a core whose host makes entries durable faster than it applies them.
 */
import { expect, test } from "vitest";

import { Raft, emptyLogImage, raftDefaults } from "../../../src/raft/index.ts";
import type { Entry } from "../../../src/raft/index.ts";
import { configurationOf } from "./network.ts";

test("entries that are durable but not applied don't all stay in memory", () => {
  const configuration = configurationOf(["1", "2", "3"], []);
  const options = { ...raftDefaults, cacheBytesMax: 100_000 };
  const raft = new Raft(
    {
      id: "1",
      hardState: { term: 1, vote: null },
      log: emptyLogImage,
      configurations: [{ index: 0, configuration }],
      appliedIndex: 0,
    },
    options,
    { next: () => 0, uuid: () => "" },
  );
  const count = 1000;
  for (let index = 1; index <= count; index += 1) {
    const entry: Entry = { index, term: 1, kind: "command", data: Buffer.alloc(10_000) };
    const head = { type: "appendRequest", from: "2", to: "1", term: 1, round: 0 } as const;
    const place = { prevIndex: index - 1, prevTerm: index === 1 ? 0 : 1, commitIndex: index - 1 };
    const message = { ...head, ...place, entries: [entry] };
    for (const effect of raft.step({ type: "receive", message })) {
      // The Raft log's disk keeps up. The commit log's does not: `applied` never comes.
      if (effect.type === "persist") raft.step({ type: "persisted", token: effect.token });
    }
  }
  expect(raft.status()).toMatchObject({ commitIndex: count - 1, durableIndex: count });
  let bytes = 0;
  for (let index = 1; index <= count; index += 1) bytes += raft.entry(index)?.data.length ?? 0;
  expect(bytes).toBeLessThanOrEqual(options.cacheBytesMax + 10_000);
});
