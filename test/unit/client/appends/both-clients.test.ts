/** The rules of the append engine, over both transports: batches, retries, deadlines and aborts. */
import { describe, expect, onTestFinished, test } from "vitest";

import { refusal } from "../grpc/fake-cluster.ts";
import { watch } from "../grpc/manual-nodes.ts";
import { turns } from "../manual-clock.ts";
import { scripted } from "./scripted.ts";
import type { Reply, Scripted } from "./scripted.ts";

const clients = Object.entries(scripted);
const lostAnswer: Reply = { appliedBut: "lost" };
const tooLarge = refusal("record-too-large");
const unknown = { code: "outcome-unknown", outcome: "unknown" };
const unsent = { code: "unavailable", outcome: "not_applied" };

const endsOf = (calls: readonly { readonly end: unknown }[]) => calls.map(({ end }) => end);
const valuesOf = (tries: Scripted["tries"]) => tries.map(({ values }) => values);
const texts = (length: number) => Array.from({ length }, (_, nth) => `r-${nth}`);

describe.each(clients)("%s: calls", (_, start) => {
  test("are collected while an append is under way, and keep their order", async () => {
    const { client, tries, log } = start(["silence", "applied"]);
    const first = client.produce("first");
    await turns();
    const rest = texts(1000).map(async (value) => client.produce(value));
    await turns();
    expect(tries).toHaveLength(1);
    tries[0]?.answer("applied");
    await Promise.all([first, ...rest]);
    expect([log, tries.length]).toEqual([["first", ...texts(1000)], 2]);
  });

  test("share an append if `w` is majority, the default", async () => {
    const { client, tries, log } = start(["applied"]);
    const calls = texts(50).map(async (value) => client.produce(value, { w: "majority" }));
    expect(await Promise.all(calls)).toMatchObject(calls.map((_call, offset) => ({ offset })));
    expect([log, tries.length]).toEqual([texts(50), 1]);
  });

  test("each get the place of their own records", async () => {
    const { client, tries, log } = start(["applied"]);
    log.push(...texts(10));
    const calls = [["a", "b", "c"], ["d"], ["e", "f"]].map(async (one) => client.produceBatch(one));
    expect(await Promise.all(calls)).toMatchObject([
      { offset: 10, count: 3 },
      { offset: 13, count: 1 },
      { offset: 14, count: 2 },
    ]);
    expect(tries).toHaveLength(1);
  });

  test.each([{ w: 1 }, { w: Number.NaN }, { timeoutMs: 0 }, { key: 7 as never }])(
    "with %o are refused without a request",
    async (options) => {
      const { client, tries } = start(["applied"]);
      const call = watch(client.produce("x", options));
      await turns();
      expect([call.end, tries]).toMatchObject([{ code: "invalid-request" }, []]);
    },
  );

  test("have ended when a later flush() resolves", async () => {
    const { client, log } = start(["applied"]);
    await client.flush();
    const calls = texts(100).map((value) => watch(client.produce(value)));
    await client.flush();
    expect(log).toHaveLength(calls.length);
  });

  test("end when the client is closed, with an unknown outcome if they were sent", async () => {
    const { client } = start(["silence"]);
    const sent = watch(client.produce("sent"));
    await turns();
    const waiting = watch(client.produce("waiting"));
    void client.close();
    await turns();
    expect([sent.end, waiting.end]).toMatchObject([unknown, unsent]);
  });
});

describe.each(clients)("%s: a refused append", (_, start) => {
  test.each([
    ["invalid-request", 3],
    ["record-too-large", 3],
    ["permission-denied", 1],
  ] as const)("of two calls fails at once with %s, after %i tries", async (code, count) => {
    const { client, clock, tries } = start([refusal(code)]);
    const calls = ["a", "b"].map(async (value) => client.produce(value));
    const reason = { code, outcome: "not_applied" };
    expect(await Promise.allSettled(calls)).toMatchObject([{ reason }, { reason }]);
    await clock.advance(5000);
    expect(new Set(tries.map(({ producer }) => producer?.sequence)).size).toBe(count);
  });

  test.each([1, 3])(
    "fails only the large record, and %i on each side stay in order",
    async (count) => {
      const { client, tries, log } = start(["silence"]);
      const values = texts(2 * count).toSpliced(count, 0, "large");
      const calls = values.map((value) => watch(client.produce(value)));
      await turns();
      calls.push(watch(client.produce("later")));
      for (const sent of tries) {
        sent.answer(sent.values?.includes("large") === true ? tooLarge : "applied");
        await turns();
      }
      expect(log).toEqual([...texts(2 * count), "later"]);
      const receipts = log.map((_value, offset): object => ({ offset }));
      const error = { code: "record-too-large", outcome: "not_applied" };
      expect(endsOf(calls)).toMatchObject(receipts.toSpliced(count, 0, error));
    },
  );

  test("is split if a record is invalid, and calls that leave meanwhile aren't sent", async () => {
    const invalid = refusal("invalid-request");
    const { client, tries } = start([invalid, "silence", "applied"]);
    const leaving = new AbortController();
    const calls = [
      watch(client.produce("invalid")),
      watch(client.produce("left", { signal: leaving.signal })),
      watch(client.produce("kept")),
    ];
    await turns();
    leaving.abort();
    tries[1]?.answer(invalid);
    await turns();
    expect(valuesOf(tries).slice(1)).toEqual([["invalid"], ["kept"]]);
    expect(endsOf(calls)).toMatchObject([{ code: "invalid-request" }, unsent, { offset: 0 }]);
  });

  test("keeps the deadlines of its calls when it is split", async () => {
    const { client, clock } = start([tooLarge, "silence"]);
    const calls = ["a", "b"].map((value) => watch(client.produce(value, { timeoutMs: 5000 })));
    await clock.advance(6000);
    expect(endsOf(calls)).toMatchObject([unknown, unsent]);
  });

  test.each<[string, Reply]>([
    ["applied", "applied"],
    ["refused", refusal("expected-offset-mismatch")],
  ])("isn't the reason for a later timeout once it was %s", async (_how, reply) => {
    const { client, clock } = start([refusal("disk-full"), reply, "silence"]);
    watch(client.produce("a"));
    await clock.advance(1000);
    watch(client.produce("sent"));
    await turns();
    const waiting = watch(client.produce("waiting", { timeoutMs: 50 }));
    await clock.advance(50);
    expect(waiting.end).toMatchObject(unsent);
  });
});

describe.each(clients)("%s: an append that may be in the log", (_, start) => {
  const doubts: [string, Reply][] = [
    ["the connection broke", lostAnswer],
    ["a proxy failed", { appliedBut: "bad gateway" }],
    ["a node didn't know the outcome", { appliedBut: refusal("outcome-unknown") }],
  ];

  test.each(doubts)("is sent again if %s, and is applied once", async (_why, doubt) => {
    const { client, clock, tries, log } = start([doubt, "applied"]);
    const call = watch(client.produce("a"));
    await clock.advance(2000);
    expect([call.end, tries.length]).toMatchObject([{ offset: 0 }, 2]);
    expect(await client.produce("b")).toMatchObject({ offset: 1 });
    expect(log).toEqual(["a", "b"]);
  });

  describe.each(["no-leader", "overloaded"] as const)("and then always gets %s", (code) => {
    test.each(doubts)("stays unknown and unchanged if %s", async (_why, doubt) => {
      const { client, clock, tries, log } = start([doubt, refusal(code)], {
        deliveryTimeoutMs: 5000,
      });
      const leaving = new AbortController();
      const left = watch(client.produce("left", { signal: leaving.signal }));
      const late = watch(client.produce("late"));
      await clock.advance(1000);
      expect(tries.length).toBeGreaterThan(1);
      leaving.abort();
      await clock.advance(5000);
      expect([left.end, late.end]).toMatchObject([unknown, unknown]);
      expect(new Set(tries.map(({ content }) => content)).size).toBe(1);
      expect(log).toEqual(["left", "late"]);
    });
  });

  test.each([
    ["write-concern-timeout", "write-concern-timeout", "applied"],
    ["cursor-moved", "cursor-moved", "unknown"],
    ["expected-offset-mismatch", "outcome-unknown", "unknown"],
    ["record-too-large", "outcome-unknown", "unknown"],
  ] as const)("and then gets %s fails with %s (%s)", async (told, code, outcome) => {
    const { client, clock } = start([lostAnswer, refusal(told)]);
    const call = watch(client.produce("x"));
    await clock.advance(2000);
    expect(call.end).toMatchObject({ code, outcome });
  });

  test.each(["record-too-large", "invalid-request", "permission-denied"] as const)(
    "isn't split or sent again after %s",
    async (code) => {
      const fields = { key: "k" };
      const { client, clock, tries, log } = start([
        lostAnswer,
        refusal(code, { fields }),
        "applied",
      ]);
      const calls = ["a", "b"].map((value) => watch(client.produce(value)));
      await clock.advance(20_000);
      for (const { end } of calls)
        expect(end).toMatchObject({ ...unknown, cause: { code }, fields });
      expect(log).toEqual(["a", "b"]);
      expect(valuesOf(tries)).toEqual([log, log]);
    },
  );
});

describe.each(clients)("%s: a lost try that could meet a condition of null later", (_, start) => {
  /** Loses a try and refuses the next one. The test answers the question about the outcome. */
  async function refuseSecondTry(options: object = {}) {
    const scene = start(["lost", refusal("key-changed")]);
    scene.cluster.holdsQuestions = true;
    const terms = { key: "k", ifUnchanged: { k: null }, ...options };
    const call = watch(scene.client.produce("a", terms));
    await scene.clock.advance(499);
    return { ...scene, call };
  }

  test.each([
    ["never", { code: "key-changed", outcome: "not_applied" }],
    ["unknown", unknown],
    ["applied", unknown],
  ])("is asked about, and the answer %s gives %j", async (answer, error) => {
    const { call, tries, questions } = await refuseSecondTry();
    expect(questions).toMatchObject([{ producer: tries[0]?.producer }]);
    expect(call.end).toBe("open");
    questions[0]?.answer(answer);
    await turns();
    expect(call.end).toMatchObject(error);
  });

  test("doesn't use up an idempotency key, so its outcome is unknown", async () => {
    const { call, questions } = await refuseSecondTry({ idempotencyKey: "once" });
    expect(questions).toEqual([]);
    expect(call.end).toMatchObject({ ...unknown, cause: { code: "key-changed" } });
  });

  test.each([
    ["its time is over", 500],
    ["its caller leaves", 60_000],
  ])("ends together with its question when %s", async (cause, timeoutMs) => {
    const leaving = new AbortController();
    const { call, clock, questions } = await refuseSecondTry({ timeoutMs, signal: leaving.signal });
    expect([call.end, questions[0]?.signal?.aborted]).toEqual(["open", false]);
    if (cause === "its caller leaves") leaving.abort();
    await clock.advance(leaving.signal.aborted ? 0 : 1);
    expect([call.end, questions[0]?.signal?.aborted]).toMatchObject([unknown, true]);
  });
});

describe.each(clients)("%s: a deadline", (_, start) => {
  test.each([[[300, 100, 400, 200]], [[30_000, 1000, 60_000]]])(
    "ends only its own call, if an append's calls have %j ms",
    async (limitsMs) => {
      const { client, clock } = start(["silence"]);
      const startMs = clock.now();
      const calls = limitsMs.map((timeoutMs) => watch(client.produce("a", { timeoutMs })));
      for (const nowMs of limitsMs.toSorted((a, b) => a - b).flatMap((ms) => [ms - 1, ms])) {
        await clock.advance(startMs + nowMs - clock.now());
        expect(endsOf(calls)).toMatchObject(limitsMs.map((ms) => (ms > nowMs ? "open" : unknown)));
      }
    },
  );

  test("ends a call that waits behind a silent append, which is then never sent", async () => {
    const { client, clock, tries, log } = start(["silence", "applied"]);
    const sent = watch(client.produce("sent"));
    await turns();
    const waiting = watch(client.produce("waiting", { timeoutMs: 1000 }));
    await clock.advance(1000);
    expect([sent.end, waiting.end]).toMatchObject(["open", unsent]);
    tries[0]?.answer("applied");
    await client.produce("next");
    expect(log).toEqual(["sent", "next"]);
  });

  test.each<[string, Reply, object, string[]]>([
    ["was refused", refusal("no-leader"), { code: "no-leader", outcome: "not_applied" }, ["kept"]],
    ["broke off", "lost", unknown, ["late", "kept"]],
  ])("after a try that %s reports what is known", async (_how, reply, error, values) => {
    const { client, clock, tries } = start([reply, "silence"]);
    const late = watch(client.produce("late", { timeoutMs: 20 }));
    const kept = client.produce("kept");
    await clock.advance(50);
    expect(late.end).toMatchObject(error);
    expect(tries[1]?.values).toEqual(values);
    tries[1]?.answer("applied");
    expect(await kept).toMatchObject({ offset: values.indexOf("kept") });
  });
});

describe.each(clients)("%s: a call that is aborted", (_, start) => {
  test("before it is sent ends with not_applied, and is never sent", async () => {
    const { client, tries } = start(["silence"]);
    for (const cause of ["why", new Error("too late")]) {
      const early = client.produce("x", { signal: AbortSignal.abort(cause) });
      await expect(early).rejects.toMatchObject({ ...unsent, cause });
    }
    const first = watch(client.produce("first"));
    await turns();
    const leaving = new AbortController();
    const waiting = watch(client.produce("waiting", { signal: leaving.signal }));
    const next = watch(client.produce("next"));
    leaving.abort();
    await turns();
    expect([first.end, waiting.end]).toMatchObject(["open", unsent]);
    void client.close();
    await turns();
    expect(next.end).toMatchObject(unsent);
    expect(valuesOf(tries)).toEqual([["first"]]);
  });

  test.each([
    ["is answered", "applied"],
    ["never arrives", "lost"],
    ["loses its answer", { appliedBut: "lost" }],
  ] as const)("stays in an append that others share, and that %s", async (_how, reply) => {
    const { client, clock, tries, log } = start(["silence", "applied"]);
    const stops = [new AbortController(), new AbortController()];
    const left = stops.map(({ signal }, nth) => watch(client.produce(`left ${nth}`, { signal })));
    const kept = watch(client.produce("kept"));
    await turns();
    for (const stop of stops) stop.abort("enough");
    await turns();
    for (const { end } of left) expect(end).toMatchObject({ ...unknown, cause: "enough" });
    expect(tries.map(({ isAborted }) => isAborted?.())).toEqual([false]);
    tries[0]?.answer(reply);
    await clock.advance(2000);
    expect(kept.end).toMatchObject({ offset: 2 });
    expect(log).toEqual(["left 0", "left 1", "kept"]);
  });

  test.each([
    ["alone", refusal("overloaded", { retryAfterMs: 2000 }), []],
    ["with another", refusal("no-leader"), ["kept"]],
  ])("after it was refused %s isn't sent again", async (_how, reply, others) => {
    const { client, clock, tries, log } = start([reply, "applied"]);
    const leaving = new AbortController();
    const left = watch(client.produce("left", { signal: leaving.signal }));
    const calls = others.map((value) => watch(client.produce(value)));
    await turns();
    leaving.abort();
    await turns();
    expect([left.end, tries.length]).toMatchObject([unsent, 1]);
    calls.push(watch(client.produce("next")));
    await clock.advance(2000);
    expect(endsOf(calls)).toMatchObject(calls.map((_call, offset) => ({ offset })));
    expect(log).toEqual([...others, "next"]);
  });

  test("with not_applied is never appended, even if the others' retry is lost", async () => {
    const { client, clock, tries, log } = start([refusal("no-leader"), lostAnswer, "applied"]);
    const leaving = new AbortController();
    const calls = [
      watch(client.produce("before")),
      watch(client.produce("left", { signal: leaving.signal })),
      watch(client.produce("after")),
    ];
    await turns();
    leaving.abort();
    await clock.advance(10_000);
    expect(endsOf(calls)).toMatchObject([{ offset: 0 }, unsent, { offset: 1 }]);
    expect(log).toEqual(["before", "after"]);
    expect(tries[2]?.content).toBe(tries[1]?.content);
  });

  test("can share its signal with many others without a warning from Node.js", async () => {
    const { client } = start(["silence"]);
    const leaving = new AbortController();
    const warnings: Error[] = [];
    const warn = (warning: Error): number => warnings.push(warning);
    process.on("warning", warn);
    onTestFinished(() => void process.off("warning", warn));
    const calls = texts(30).map((value) =>
      watch(client.produce(value, { signal: leaving.signal })),
    );
    await turns();
    leaving.abort();
    await turns();
    for (const { end } of calls) expect(end).toMatchObject(unknown);
    expect(warnings).toEqual([]);
  });
});
