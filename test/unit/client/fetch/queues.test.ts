/** What a worker needs over HTTP, where no keepalive shows that a server has frozen. */
import { expect, test } from "vitest";

import { manualHttp } from "./manual-http.ts";

test("an idle worker leaves a silent server before a new leader gives up on it", async () => {
  const { client, clock, next } = manualHttp();
  const errors: unknown[] = [];
  const worker = client
    .log("mails")
    .queue("senders")
    .work(() => undefined, { onError: (error) => errors.push(error) });
  await (await next()).findLog(1);
  await (await next()).answer({ id: 1 });
  expect((await next()).line).toBe("a POST /logs/mails/queues/senders/take");
  // In steps, because each timer starts the next one.
  for (let ms = 0; ms < 6000; ms += 500) await clock.advance(500);
  // The next server may pass the call on to the frozen one, so this try doesn't wait for jobs.
  expect(await next()).toMatchObject({
    line: "b POST /logs/mails/queues/senders/take",
    body: { waitMs: 0 },
  });
  expect(errors).toEqual([]);

  const closed = worker.close();
  await (await next(1)).answer({ lost: [], leaseMs: 10_000 });
  await closed;
});

test("a client has closed only when its workers have left", async () => {
  const { client, next } = manualHttp();
  client
    .log("mails")
    .queue("senders")
    .work(() => undefined);
  await (await next()).findLog(1);
  await (await next()).answer({ id: 1 });
  await next();
  let isClosed = false;
  const closed = client.close().then(() => (isClosed = true));
  const leaving = await next(1);
  expect([leaving.body, isClosed]).toMatchObject([{ leave: true }, false]);
  await leaving.answer({ lost: [], leaseMs: 10_000 });
  await closed;
});
