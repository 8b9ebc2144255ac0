/** Lookups of host names: each name once at a time, and at most two names at once. */
import { expect, test } from "vitest";

import { NameLookups } from "../../../../src/rpc/peer/name-lookups.ts";
import { turns } from "../../client/manual-clock.ts";

function world() {
  const started: string[] = [];
  const ends = new Map<string, (isFound: boolean) => void>();
  const lookups = new NameLookups(
    async (host) =>
      new Promise((resolve, reject) => {
        started.push(host);
        ends.set(host, (isFound) => {
          if (isFound) resolve(true);
          else reject(new Error("ENOTFOUND"));
        });
      }),
  );
  return { started, lookups, end: (host: string, isFound: boolean) => ends.get(host)?.(isFound) };
}

test("many requests for the same name share one lookup", async () => {
  const { started, lookups, end } = world();
  const asked = Array.from({ length: 100 }, async () => lookups.isFound("gone"));
  await Promise.resolve();
  expect(started).toEqual(["gone"]);
  end("gone", false);
  expect(new Set(await Promise.all(asked))).toEqual(new Set([false]));
  const again = lookups.isFound("gone");
  end("gone", true);
  expect(await again).toBe(true);
  expect(started).toEqual(["gone", "gone"]);
});

test("two names are looked up at once, and the others wait in order", async () => {
  const { started, lookups, end } = world();
  const asked = ["a", "b", "c", "d"].map(async (host) => lookups.isFound(host));
  await Promise.resolve();
  expect(started).toEqual(["a", "b"]);
  end("b", true);
  expect(await asked[1]).toBe(true);
  await new Promise((resolve) => setImmediate(resolve));
  expect(started).toEqual(["a", "b", "c"]);
  end("c", false);
  expect(await asked[2]).toBe(false);
  await new Promise((resolve) => setImmediate(resolve));
  expect(started).toEqual(["a", "b", "c", "d"]);
});

test("an IP address needs no lookup", async () => {
  const { started, lookups } = world();
  expect(await lookups.isFound("127.0.0.1")).toBe(true);
  expect(await lookups.isFound("::1")).toBe(true);
  expect(started).toEqual([]);
});

test("localhost is found by the system's resolver", async () => {
  const lookups = new NameLookups();
  expect(await lookups.isFound("localhost")).toBe(true);
});

test("two names are still looked up at once after lookups that waited or failed", async () => {
  const { started, lookups, end } = world();
  for (const isFound of [false, true, false]) {
    const hosts = ["a", "b", "c"];
    const asked = hosts.map(async (host) => lookups.isFound(host));
    await turns();
    expect(started).toEqual(["a", "b"]);
    for (const host of hosts) {
      end(host, isFound);
      await turns();
    }
    expect(await Promise.all(asked)).toEqual([isFound, isFound, isFound]);
    started.length = 0;
  }
});
