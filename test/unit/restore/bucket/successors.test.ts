/** A restore names the clusters in the bucket that have replaced the chosen one. */
import { expect, test } from "vitest";

import type { BucketCalls } from "../../../../src/restore/bucket/bucket-calls.ts";
import { chooseBackup } from "../../../../src/restore/bucket/restore-from-bucket.ts";
import { successorsOf as searchOthers } from "../../../../src/restore/bucket/successors.ts";
import type { Successors } from "../../../../src/restore/bucket/successors.ts";
import { NewerFormatError } from "../../../../src/storage/damage.ts";
import { quickDisk } from "../../storage/simulated.ts";
import { recoverNode, restart } from "../../service/bucket/operator.ts";
import { startSource } from "./source.ts";
import type { Source } from "./source.ts";

async function successorsOf(source: Source, clusterId: string): Promise<Successors | undefined> {
  let found: Successors | undefined;
  const parts = { ...source.partsFor(quickDisk()), clusterId };
  await source.time.wait(chooseBackup({ ...parts, onSuccessors: (_, all) => (found = all) }));
  return found;
}

/** Recovers the cluster, and waits for the new one's first base. */
async function failOver(source: Source): Promise<string> {
  const id = await recoverNode(source);
  await restart(source);
  await source.cluster.until(() =>
    source.store.keys(`${id}/bases/`).some((key) => key.endsWith("/end")),
  );
  return id;
}

test("names all later clusters, the latest first, and no earlier one", async () => {
  const source = await startSource();
  const [second, third] = [await failOver(source), await failOver(source)];
  expect((await source.restore()).replacedBy).toEqual([third, second]);
  expect(await successorsOf(source, second)).toEqual({ replacedBy: [third], unread: [] });
  expect(await successorsOf(source, third)).toEqual({ replacedBy: [], unread: [] });
});

test.each([true, false])(
  "names a restored cluster only if it replaces: %s",
  async (replacesSource) => {
    const source = await startSource();
    const { cluster, restored } = await source.revive({ replacesSource });
    const { clusterId } = restored;
    await cluster.until(() =>
      source.store.keys(`${clusterId}/bases/`).some((key) => key.endsWith("/end")),
    );
    expect(await successorsOf(source, source.clusterId)).toEqual({
      replacedBy: replacesSource ? [clusterId] : [],
      unread: [],
    });
  },
);

test.each(["damaged", "unavailable"])("goes on if another cluster's backup is %s", async (how) => {
  const source = await startSource();
  const id = await failOver(source);
  await source.cluster.node("n1").stop();
  if (how === "damaged")
    for (const key of source.store.keys(`${id}/bases/`)) source.store.flip(key);
  else
    source.store.onRequest = ({ keys }) => (keys[0]?.startsWith(id) === true ? "down" : undefined);
  expect(await successorsOf(source, source.clusterId)).toEqual({ replacedBy: [], unread: [id] });
  expect((await source.restore()).sourceClusterId).toBe(source.clusterId);
});

test("goes on if another cluster's backup is of a newer release", async () => {
  const newer = (): never => {
    throw new NewerFormatError("base", 0, "the checkpoint");
  };
  const calls = new Proxy({}, { get: () => newer }) as BucketCalls;
  expect(await searchOthers(calls, "own", ["other"])).toEqual({
    replacedBy: [],
    unread: ["other"],
  });
});
