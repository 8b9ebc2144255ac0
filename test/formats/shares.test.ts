/** Cursors can be shared from format 11 on (write-shares.ts). */
import { expect, test } from "vitest";

import { Client } from "../../src/index.ts";
import { ask } from "./answers.ts";
import { serveBucket } from "./memory-store.ts";
import { checkpointOf, pathOf, restore, unpackForEach, withNode } from "./unpacked.ts";
import type { Addresses } from "./unpacked.ts";

unpackForEach("11-shares", () => undefined);

/** The records from offset 10 on, except those below 30 whose keys are in the lower half. */
const left = [12, 13, 15, 17, 18, 22, 24, 26, 27, 28, 30, 31, 32, 33, 34, 35, 36, 37, 38, 39];

/** A new consumer gets exactly the records that the stored offsets of the shards leave. */
async function expectGoesOn({ httpAddr, rpcAddr }: Addresses): Promise<void> {
  await using client = new Client({ servers: [rpcAddr] });
  for (const log of ["before", "after"]) {
    for (const consumer of ["first", "second"])
      await ask(httpAddr, `POST /logs/${log}/cursors/trips/share`, { action: "leave", consumer });
    const offsets = [];
    for await (const { offset } of client
      .log(log)
      .consume({ cursor: "trips", shared: true, follow: true })) {
      offsets.push(offset);
      if (offset === 39) break;
    }
    expect(offsets).toEqual(left);
  }
}

test("a directory has the shares and the offsets of their shards", async () => {
  const { format, cursors } = await checkpointOf("data");
  const shares = [
    { consumer: "first", offset: 30 },
    { consumer: "second", isMoved: true },
  ];
  expect({ format, cursors }).toMatchObject({ format: 11, cursors: [{ offset: 10, shares }] });
  await withNode("data", expectGoesOn, await serveBucket(pathOf("bucket")));
});

test.each(["file", "bucket"])(
  "a restore from a %s keeps the offsets, and ends the shares",
  async (source) => {
    const options = await serveBucket(pathOf("bucket"));
    const flags = [options.bucket, "--bucket-endpoint", options.bucketEndpoint];
    await restore(...(source === "file" ? [pathOf("all.backup")] : flags));
    expect((await checkpointOf("new")).cursors.map(({ shares }) => shares)).toEqual([
      undefined,
      undefined,
    ]);
    await withNode("new", expectGoesOn, source === "file" ? {} : options);
  },
);
