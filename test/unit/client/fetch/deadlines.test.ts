/** Each append over HTTP ends at its own deadline, whatever the appends around it do. */
import { expect, onTestFinished, test } from "vitest";

import { HttpClient } from "../../../../src/client/http.js";
import type { ProglogError } from "../../../../src/common/errors.js";
import { FakeWeb } from "./fake-web.js";
import { HandClock, turns } from "../hand-clock.js";

/** Appends to servers that never answer. Each call's error is set when the call ends. */
function hungCalls() {
  const web = new FakeWeb(1);
  for (const server of web.servers) server.life = "hung";
  const clock = new HandClock();
  const servers = web.servers.map(({ url }) => url);
  const client = new HttpClient({ servers, fetch: web.fetch, clock });
  onTestFinished(() => client.close());
  const errors: Record<string, ProglogError> = {};
  const append = (name: string, timeoutMs: number): void => {
    client.produce(name, { timeoutMs }).catch((error: unknown) => {
      errors[name] = error as ProglogError;
    });
  };
  return { clock, errors, append };
}

test("calls of one request end in the order of their deadlines", async () => {
  const { clock, errors, append } = hungCalls();
  append("second", 30_000);
  append("first", 1000);
  append("last", 60_000);
  await turns();
  await clock.advance(999);
  expect(errors).toEqual({});
  await clock.advance(1);
  expect(Object.keys(errors)).toEqual(["first"]);
  expect(errors["first"]).toMatchObject({ code: "outcome-unknown", outcome: "unknown" });
  await clock.advance(29_000);
  expect(Object.keys(errors)).toEqual(["first", "second"]);
  await clock.advance(40_000);
  expect(Object.keys(errors)).toEqual(["first", "second", "last"]);
});

test("a call that waits behind a request that hangs ends unsent at its deadline", async () => {
  const { clock, errors, append } = hungCalls();
  append("sent", 30_000);
  await turns();
  append("waiting", 1000);
  await clock.advance(1000);
  expect(Object.keys(errors)).toEqual(["waiting"]);
  expect(errors["waiting"]).toMatchObject({ code: "unavailable", outcome: "not_applied" });
});
