/** What a leader concludes if a read fails, an entry has no effect, or its work has ended. */
import { describe, expect, test, vi } from "vitest";

import type { Replica } from "../../../../../src/replica/replica.ts";
import { BucketClient } from "../../../../../src/service/bucket/bucket-client.ts";
import { NodeBucket } from "../../../../../src/service/bucket/node-bucket.ts";
import { ObjectRepair } from "../../../../../src/service/bucket/object-repair.ts";
import { ReadBack } from "../../../../../src/service/bucket/read-back.ts";
import { readRange } from "../../../../../src/service/bucket/verify-object.ts";
import { baseName } from "../../../../../src/storage/bucket/objects.ts";
import { SimulatedStore } from "../../../../../src/testing/bucket/simulated-bucket.ts";
import { refusedWith } from "../../../../support/refused.ts";
import { quickDisk } from "../../../storage/simulated.ts";
import { entriesName, localAt, nameAt, newBase, startTerm } from "./term-fixture.ts";

describe("the journal", () => {
  test.each(["lost", "refused", "down"] as const)(
    "sees no fork if its second read of an object is %s",
    async (fault) => {
      const { parts, plant, frameAt, store, wait } = await startTerm();
      const name = entriesName(21, 30);
      plant(name, frameAt(30, 7));
      store.onRequest = () => {
        if (store.counts.get < 2) return "ok";
        if (fault !== "lost") return fault;
        store.lose(`c/${name}`);
        return undefined;
      };
      const finding = wait(parts.journal.find());
      if (fault === "down") await expect(finding).rejects.toThrow("down");
      else expect(await finding).toBeUndefined();
    },
  );

  test("of a former leader leaves the last entries to the next one", async () => {
    const { parts, ending, store } = await startTerm({ objects: [entriesName(21, 101, 4)] });
    ending.abort();
    await parts.journal.flush(new AbortController().signal);
    expect(store.counts.put).toBe(0);
  });
});

test.each(["evict", "lost"])("nothing follows an entry %s that had no effect", async (type) => {
  const { parts, replica, store } = await startTerm({
    settings: { localMs: 1 },
    segments: [localAt(0)],
  });
  const change = vi.spyOn(replica, "change").mockResolvedValueOnce(false);
  if (type === "lost") store.lose(`c/${nameAt(0)}`);
  await parts.offloading.round();
  expect(change.mock.calls.map(([, wanted]) => wanted.type)).toEqual([type]);
});

test("a range that has stalled for long is put together from small reads", async () => {
  const { parts, plant, store } = await startTerm({ segments: [localAt(1)] });
  const contents = Buffer.from(Array.from({ length: 600 }, (_, at) => at % 251));
  plant(nameAt(0), contents);
  parts.stalls.set(`${nameAt(0)} 3`, 0);
  expect(await readRange(parts, nameAt(0), { position: 3, bytes: 500 })).toEqual(
    contents.subarray(3, 503),
  );
  expect(store.counts.get).toBeGreaterThan(2);
});

describe("a read-back", () => {
  const reading = { beganMs: 7, index: 2000, fromIndex: 20, after: baseName(newBase, 0) };

  test("notes a base whose end marker is lost after the listing", async () => {
    const { parts, store, notes } = await startTerm({ notes: { reading } });
    store.onRequest = ({ operation }) => {
      if (operation !== "get") return "ok";
      store.lose(`c/${baseName(newBase, "end")}`);
      return undefined;
    };
    await new ReadBack({ ...parts, objectRepair: new ObjectRepair(parts) }).step();
    expect(notes.now.gapIndex).toBe(newBase.index + 1);
  });

  test("lists again after 1000 objects, and judges each one once", async () => {
    const { parts } = await startTerm({ notes: { reading } });
    const store = new SimulatedStore({ random: parts.random, pageKeysMax: 500 });
    const names = Array.from({ length: 1001 }, (_, at) => entriesName(21 + at, 21 + at));
    for (const name of names) store.plant(`c/${name}`, Buffer.alloc(0));
    const access = new BucketClient({
      ...parts,
      bucket: store.view({ caller: "leader" }),
      clusterId: () => "c",
    });
    const listings = vi.spyOn(access, "objects");
    const judged: string[] = [];
    const judge = async (name: string) => void judged.push(name);
    const readBack = new ReadBack({
      ...parts,
      access,
      objectRepair: { judge, lost: [], noteRetiredLosses: async () => undefined },
    });
    for (let hasMore = true; hasMore;) hasMore = await readBack.step();
    expect(judged).toEqual(names);
    expect(listings.mock.calls.map((call) => call[2]?.after)).toEqual([reading.after, names[999]]);
  });
});

describe("a node", () => {
  async function start() {
    const term = await startTerm({ segments: [localAt(0)] });
    const node = new NodeBucket({
      ...term.parts,
      bucket: term.bucket,
      disk: quickDisk(),
      peers: { call: vi.fn() },
      cacheBytes: 0,
      bytesPerSecond: 1e6,
      keepMs: 1e9,
    });
    node.attach(term.parts.replica);
    return { ...term, node };
  }

  test("that doesn't know its cluster yet calls no object missing", async () => {
    const { node, replica, parts, store } = await start();
    replica.state.clusterId = "";
    await expect(
      node.readObject(nameAt(0), { position: 0, bytes: 1 }, parts.signal),
    ).rejects.toEqual(refusedWith("unavailable"));
    expect(store.requests).toEqual([]);
    node.stop();
  });

  test("that is elected while it stops starts no task, but uploads its last entries", async () => {
    const { node, replica, parts, store } = await start();
    const whileLeading = vi.fn<Replica["whileLeading"]>();
    const task = vi.fn(() => ({ periodic: vi.fn() }));
    Object.assign(replica, { whileLeading, background: { task } });
    node.start();
    node.stop();
    task.mockClear();
    whileLeading.mock.lastCall?.[0](3, parts.leading);
    expect(task).not.toHaveBeenCalled();
    expect(await node.flush()).toBeUndefined();
    expect(store.keys("c/journal/")).toHaveLength(1);
  });
});
