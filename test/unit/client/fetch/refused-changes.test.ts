/** A refused change of a log or a cursor is sent again exactly if the server calls it retryable. */
import { expect, test } from "vitest";

import { manualHttp, watch } from "./manual-http.ts";

test("a change waits until a new leader has heard from all members", async () => {
  const { client, next } = manualHttp();
  const call = watch(client.createLog("orders"));
  await (await next()).refuse("unsafe-change", { retryable: true });
  await (await next(100)).answer({ id: 1, name: "orders" });
  expect(call.value).toMatchObject({ id: 1 });
});

test("a change fails at once if a retry wouldn't make it safe", async () => {
  const { client, next } = manualHttp();
  const call = watch(client.createLog("orders"));
  await (await next()).refuse("unsafe-change", { retryable: false });
  expect(call.error).toMatchObject({ code: "unsafe-change", outcome: "not_applied" });
});

test("a following loop fails if the cluster has no room for its cursor", async () => {
  const { client, next } = manualHttp();
  const loop = watch(client.consume({ cursor: "billing", follow: true }).next());
  await (await next()).refuse("unknown-cursor");
  await (await next()).answer({ id: 0, startOffset: 0 });
  const put = await next();
  expect(put.line).toBe("a PUT /logs/default/cursors/billing");
  await put.refuse("overloaded", { retryable: false });
  await expect.poll(() => loop.error).toMatchObject({ code: "overloaded", outcome: "not_applied" });
});

test("setCursor waits out a retryable refusal, and ends with a lasting one", async () => {
  const { client, next } = manualHttp();
  const call = watch(client.setCursor("billing", 0));
  await (await next()).answer({ id: 0, startOffset: 0 });
  await (await next()).refuse("unsafe-change", { retryable: true });
  await (await next(100)).refuse("overloaded", { retryable: false });
  expect(call.error).toMatchObject({ code: "overloaded", outcome: "not_applied" });
});
