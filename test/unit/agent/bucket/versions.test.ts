/** The answers of a store show whether it keeps the versions of deleted objects. */
import { expect, test } from "vitest";

import { errorXml, mockBucket, reply } from "./mock-store.ts";

const { signal } = new AbortController();
const bytes = [Buffer.from("a")];

function deleted(more = ""): string {
  return `<DeleteResult><Deleted><Key>pre/a</Key>${more}</Deleted></DeleteResult>`;
}

test("a version id counts until a deletion says otherwise, and a delete marker for good", async () => {
  const [bucket, store] = await mockBucket(
    reply(200, "", { etag: "1", "x-amz-version-id": "null" }),
  );
  await bucket.put("a", bytes, signal);
  const seen = [bucket.keepsVersions];
  store.answer = reply(200, "", { etag: "1", "x-amz-version-id": "7" });
  await bucket.put("a", bytes, signal);
  seen.push(bucket.keepsVersions);
  for (const more of ["", "<DeleteMarker>true</DeleteMarker>", ""]) {
    store.answer = reply(200, deleted(more));
    await bucket.remove(["a"], signal);
    seen.push(bucket.keepsVersions);
  }
  expect(seen).toEqual([false, true, false, true, true]);
});

test("the deletion of a single object shows it too", async () => {
  const [bucket] = await mockBucket((response, request) =>
    (request.method === "DELETE"
      ? reply(204, "", { "x-amz-delete-marker": "true" })
      : reply(501, errorXml("NotImplemented")))(response, request),
  );
  await bucket.remove(["a"], signal);
  expect(bucket.keepsVersions).toBe(true);
});
