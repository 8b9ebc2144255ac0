/** From format 12 on, claims lapse, and logs remember their deleted queues (write-lapses.ts). */
import { expect, test } from "vitest";

import { ask } from "./answers.ts";
import { serveBucket } from "./memory-store.ts";
import { checkpointOf, pathOf, restore, unpackForEach, withNode } from "./unpacked.ts";

unpackForEach("12-lapses", () => undefined);

const logs = ["before", "after"];

async function expectQueuesKept(httpAddr: string, log: string): Promise<void> {
  const queue = await ask(httpAddr, `GET /logs/${log}/queues/senders`);
  expect(queue).toMatchObject({ deadMs: 0, dead: 1 });
  const created = await ask(httpAddr, `PUT /logs/${log}-worked/queues/senders`, {});
  expect(created).toMatchObject({ code: "unsafe-change" });
}

async function renew(httpAddr: string, log: string): Promise<unknown> {
  return ask(httpAddr, `POST /logs/${log}/cursors/billing/claim`, { holder: "sleeper", epoch: 1 });
}

test("a directory has the lapsed claims, the dead jobs, and what deleted queues did", async () => {
  expect(await checkpointOf("data")).toMatchObject({
    format: 12,
    cursors: [{ epoch: 1, holder: "", isLapsed: true }],
    floors: { workedLogs: [2] },
  });
  await withNode(
    "data",
    async ({ httpAddr }) => {
      for (const log of logs) {
        await expectQueuesKept(httpAddr, log);
        expect(await renew(httpAddr, log)).toMatchObject({ holder: "sleeper", epoch: 1 });
      }
    },
    await serveBucket(pathOf("bucket")),
  );
});

test.each(["file", "bucket"])(
  "a restore from a %s keeps what the queues did, and ends the lapsed claims",
  async (source) => {
    const options = await serveBucket(pathOf("bucket"));
    const flags = [options.bucket, "--bucket-endpoint", options.bucketEndpoint];
    await restore(...(source === "file" ? [pathOf("all.backup")] : flags));
    await withNode(
      "new",
      async ({ httpAddr }) => {
        for (const log of logs) {
          await expectQueuesKept(httpAddr, log);
          expect(await renew(httpAddr, log)).toMatchObject({ code: "cursor-taken" });
        }
      },
      source === "file" ? {} : options,
    );
  },
);
