/** The same tries give the same error, for plain, series and atomic appends of both clients. */
import { describe, expect, test } from "vitest";

import type { Client } from "../../../../src/client/client.ts";
import { ProglogError } from "../../../../src/common/errors.ts";
import { refusal } from "../grpc/fake-cluster.ts";
import { watch } from "../grpc/manual-nodes.ts";
import { scripted } from "./scripted.ts";
import type { Reply } from "./scripted.ts";

type Terms = NonNullable<Parameters<Client["produceBatch"]>[1]>;

const kinds = {
  plain: (client: Client, terms: Terms) => [client.produce("x", terms)],
  series: (client: Client, terms: Terms) =>
    ["a", "b", "c"].map(async (idempotencyKey) =>
      client.produce("x", { ...terms, idempotencyKey }),
    ),
  atomic(client: Client, { expectedOffset, ifUnchanged, ...terms }: Terms) {
    const conditions = {
      ...(expectedOffset !== undefined && { expectedOffset }),
      ...(ifUnchanged && { ifUnchanged }),
    };
    return [client.produceAtomic([{ log: client, records: ["x"], ...conditions }], terms)];
  },
};

const denied = refusal("permission-denied");
const full = refusal("disk-full");
const forgotten = refusal("sequence-too-old", { outcome: "unknown", fields: { position: 70 } });
const endsAt = (actualOffset: number) =>
  refusal("expected-offset-mismatch", { fields: { actualOffset } });
const keyAt = (lastOffset: number) => refusal("key-changed", { fields: { key: "k", lastOffset } });
const keyed = { idempotencyKey: "a" };
const unknown = "outcome-unknown unknown";

/** A name, the replies, what the program does then, and how each call ends. */
const endings: [string, Reply[], "waits" | "aborts" | "closes", string][] = [
  ["a refusal", [denied], "waits", "permission-denied not_applied"],
  ["a loss and a success", ["lost", "applied"], "waits", "ok"],
  ["a loss and a refusal", ["lost", denied], "waits", unknown],
  ["a full disk", [full], "waits", "disk-full not_applied retryable"],
  ["a full disk", [full], "aborts", "unavailable not_applied retryable"],
  ["a full disk", [full], "closes", "unavailable not_applied"],
  ["a loss and a full disk", ["lost", full], "waits", `${unknown} retryable`],
  ["a loss and a full disk", ["lost", full], "aborts", `${unknown} retryable`],
  ["a loss and a full disk", ["lost", full], "closes", unknown],
  ["silence", ["silence"], "waits", `${unknown} retryable`],
  ["silence", ["silence"], "aborts", `${unknown} retryable`],
  ["silence", ["silence"], "closes", unknown],
  ["a forgotten name", [forgotten, "applied"], "waits", "ok"],
  ["a loss and a forgotten name", ["lost", forgotten], "waits", unknown],
];

/** The terms of a call whose first try is lost, the reply to the second, and how it ends. */
const conflicts: [Terms, Reply, string][] = [
  [{ expectedOffset: 5 }, endsAt(6), "expected-offset-mismatch not_applied"],
  [{ expectedOffset: 5 }, endsAt(4), unknown],
  [{ ifUnchanged: { k: 5 }, ...keyed }, keyAt(6), "key-changed not_applied"],
  [{ ifUnchanged: { k: 5 }, ...keyed }, keyAt(4), unknown],
  [{ ifUnchanged: { k: null }, ...keyed }, keyAt(6), unknown],
  [{ ifUnchanged: { k: 5 } }, keyAt(4), "key-changed not_applied"],
  [{ ifUnchanged: { k: null } }, keyAt(6), "key-changed not_applied"],
  [{}, refusal("cursor-moved"), "cursor-moved unknown"],
  [{}, "silence", unknown],
];

function shown({ end }: { readonly end: unknown }): string {
  if (!(end instanceof ProglogError)) return end === "open" ? end : "ok";
  return `${end.code} ${end.outcome}${end.retryable ? " retryable" : ""}`;
}

describe.each(Object.entries(scripted))("%s", (_, start) => {
  describe.each(Object.entries(kinds))("%s", (kind, send) => {
    test.each(endings.map(([name, replies, then, end]) => ({ name, replies, then, end })))(
      "after $name, a program that $then gets $end",
      async ({ replies, then, end }) => {
        const { client, clock, tries } = start(replies);
        const stop = new AbortController();
        // A client sends a series only once it knows its cluster.
        await client.cluster.status();
        const calls = send(client, { ...keyed, signal: stop.signal, timeoutMs: 900 }).map(watch);
        await clock.advance(300);
        if (then === "aborts") stop.abort();
        if (then === "closes") await client.close();
        await clock.advance(700);
        expect(tries[0]?.kind).toBe(kind);
        expect(calls.map(shown)).toEqual(calls.map(() => end));
      },
    );

    test.each(Object.entries(kinds))(
      "a repeat as %s never renews a forgotten key",
      async (_kind, repeat) => {
        const replies: Reply[] = ["lost"];
        const { client, clock, tries, cluster } = start(replies);
        await client.cluster.status();
        send(client, { ...keyed, timeoutMs: 100 }).map(watch);
        await clock.advance(3000);
        cluster.position = 40_000;
        const { length } = tries;
        replies.splice(
          0,
          1,
          ...Array<Reply>(length + (repeat === kinds.series ? 2 : 1)).fill(forgotten),
          "applied",
        );
        const calls = repeat(client, keyed).map(watch);
        await clock.advance(1000);
        expect(tries[length]?.since).toBe(5);
        expect(calls.map(shown)[0]).toBe(unknown);
      },
    );

    test("a call with a key starts from a new position, and keeps it after a loss", async () => {
      const { client, clock, tries, cluster } = start(["lost"]);
      await client.cluster.status();
      await clock.advance(3000);
      cluster.position = 40_000;
      send(client, keyed).map(watch);
      await clock.advance(1);
      cluster.position = 50_000;
      await client.status();
      await clock.advance(500);
      expect(tries.length).toBeGreaterThan(2);
      expect(new Set(tries.map(({ since }) => since))).toEqual(new Set([40_000]));
    });
  });

  describe.each(["plain", "atomic"] as const)("%s", (kind) => {
    test("a key that was refused for good starts from a new position again", async () => {
      const { client, clock, tries, cluster } = start(["lost", endsAt(6)]);
      kinds[kind](client, { ...keyed, expectedOffset: 5 }).map(watch);
      await clock.advance(3000);
      cluster.position = 40_000;
      kinds[kind](client, keyed).map(watch);
      await clock.advance(1);
      expect(tries.at(-1)?.since).toBe(40_000);
    });

    test.each(conflicts)("a lost try with %j, conflict %#", async (terms, reply, end) => {
      const { client, clock } = start(["lost", reply]);
      const calls = kinds[kind](client, { ...terms, timeoutMs: 300 }).map(watch);
      await clock.advance(400);
      expect(calls.map(shown)).toEqual([end]);
    });
  });
});
