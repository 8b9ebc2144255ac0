/**
 * Parts of `proglog`: how it reads lines, writes to slow readers, and sums up many records.
 */
import { Writable } from "node:stream";

import * as fc from "fast-check";
import { describe, expect, test } from "vitest";

import {
  leavingNamed,
  memberLines,
  memberNamed,
} from "../../../src/cli/proglog/members/member-lines.ts";
import { Output } from "../../../src/cli/proglog/output.ts";
import { linesOf } from "../../../src/cli/proglog/records/lines.ts";
import { explanationLines } from "../../../src/cli/proglog/status.ts";
import { tableLines } from "../../../src/cli/proglog/table.ts";
import type { Explanation, MemberStatus } from "../../../src/common/api/cluster-status.ts";
import { systemClock } from "../../../src/common/system.ts";
import { ManualClock } from "../client/manual-clock.ts";

async function* chunksOf(chunks: readonly Buffer[]): AsyncGenerator<Buffer> {
  yield* chunks;
}

async function lines(chunks: readonly string[], bytesMax = 1000): Promise<string[]> {
  const found: string[] = [];
  const source = chunksOf(chunks.map((chunk) => Buffer.from(chunk)));
  for await (const some of linesOf(source, bytesMax)) found.push(...some.map(String));
  return found;
}

describe("lines", () => {
  test("don't depend on how the bytes are split into chunks", async () => {
    await fc.assert(
      fc.property(
        fc.array(fc.stringMatching(/^[ab\r]{0,5}$/)),
        fc.array(fc.integer({ min: 1, max: 7 }), { minLength: 1 }),
        async (texts, cuts) => {
          const whole = texts.map((text) => `${text}\n`).join("");
          const chunks: string[] = [];
          for (let at = 0, nth = 0; at < whole.length; nth += 1) {
            const size = cuts[nth % cuts.length] ?? 1;
            chunks.push(whole.slice(at, at + size));
            at += size;
          }
          expect(await lines(chunks)).toEqual(texts.map((text) => text.replace(/\r$/, "")));
        },
      ),
    );
  });

  test("are the same in a file from Windows", async () => {
    expect(await lines(["\ufeffa\r", "\nb\r\n", "c\rd"])).toEqual(["a", "b", "c\rd"]);
    expect(await lines(["\ufeffalone"])).toEqual(["alone"]);
  });

  test("can be empty, and the last one doesn't need a line feed", async () => {
    expect(await lines(["a\n\nb"])).toEqual(["a", "", "b"]);
    expect(await lines([])).toEqual([]);
    expect(await lines(["\n"])).toEqual([""]);
  });

  test.each([
    ["in one chunk", ["ok\n", "12345\nrest"]],
    ["over several", ["ok\n123", "45", "6\n"]],
    ["without an end", ["ok\n1234", "56"]],
  ])(
    "that are too long are refused with their line number, but the lines before them are returned: %s",
    async (_what, chunks) => {
      const found: string[] = [];
      const source = chunksOf(chunks.map((chunk) => Buffer.from(chunk)));
      const reading = (async () => {
        for await (const some of linesOf(source, 4)) found.push(...some.map(String));
      })();
      await expect(reading).rejects.toMatchObject({
        code: "record-too-large",
        fields: { line: 2 },
      });
      expect(found).toEqual(["ok"]);
    },
  );

  test("can be exactly as long as the limit", async () => {
    expect(await lines(["1234\n12", "34"], 4)).toEqual(["1234", "1234"]);
  });
});

describe("output", () => {
  test("makes the writer wait until a slow reader has caught up", async () => {
    const taken: Buffer[] = [];
    let release: () => void = () => undefined;
    const slow = new Writable({
      write(chunk: Buffer, _encoding, done) {
        taken.push(chunk);
        release = done;
      },
    });
    const output = new Output(slow, systemClock);
    let isHeld = true;
    const putting = output.put(Buffer.alloc(100_000)).then(() => (isHeld = false));
    await expect.poll(() => taken.length).toBe(1);
    await output.put(Buffer.from("more"));
    expect(isHeld).toBe(true);
    release();
    await expect.poll(() => taken.length).toBe(2);
    release();
    await putting;
    expect(Buffer.concat(taken)).toHaveLength(100_004);
  });

  test("can be flushed while it's empty", async () => {
    const taken: string[] = [];
    const quick = new Writable({
      write(chunk: Buffer, _encoding, done) {
        taken.push(chunk.toString());
        done();
      },
    });
    const output = new Output(quick, systemClock);
    await output.flush();
    await output.line("one");
    await output.flush();
    await output.flush();
    await output.line("two");
    await expect.poll(() => taken).toEqual(["one\n", "two\n"]);
  });

  test("goes on after it was asked to stop, as long as its reader takes everything", async () => {
    const taken: string[] = [];
    const quick = new Writable({
      write(chunk: Buffer, _encoding, done) {
        taken.push(chunk.toString());
        done();
      },
    });
    const clock = new ManualClock();
    const output = new Output(quick, clock);
    await output.line("one");
    await output.flush();
    output.stop();
    await clock.advance(5000);
    await output.line("two");
    await output.flush();
    expect(taken).toEqual(["one\n", "two\n"]);
    expect(output.gone.aborted).toBe(false);
  });

  test.each([
    ["EPIPE", undefined],
    ["ENOSPC", "ENOSPC"],
  ])(
    "ends if writing fails with %s, but reports no failure if only the reader has left",
    async (code, why) => {
      const broken = new Writable({
        write: (_chunk, _encoding, done) => done(Object.assign(new Error(code), { code })),
      });
      const output = new Output(broken, systemClock);
      await output.line("lost");
      await output.flush();
      expect(output.gone.aborted).toBe(true);
      expect(output.failure?.message).toBe(why);
      await output.put(Buffer.alloc(1_000_000));
      await output.flush();
    },
  );
});

test("an explanation shows each finding with what to do about it", () => {
  const member = { id: "1", name: "a" };
  const base: Explanation = {
    clusterId: "c",
    node: member,
    term: 1,
    leader: null,
    source: "local",
    asked: [],
    summary: "Nobody leads.",
    findings: [
      ...[
        { code: "no-leader", severity: "error", detail: "None.", action: "Wait.", member } as const,
      ],
      ...[{ code: "even-voters", severity: "info", detail: "Four.", action: "", member } as const],
    ],
    refusals: [
      ...[{ candidate: member, voter: { id: "2", name: "b" }, preVote: true, term: 2 }].map(
        (vote) => ({ ...vote, reason: null, count: 3, agoMs: 5 }),
      ),
    ],
    ifStopped: [{ member, writes: "stop", detail: "Writes would stop." }],
  };
  const refused = ["", "Votes refused in the last minute:"];
  const told = ["Nobody leads.", "", "error: None. (no-leader)", "  Wait."];
  const rest = ["", "info: Four. (even-voters)"];
  const stops = ["", "If one more member stopped now:", "  a: Writes would stop."];
  expect(explanationLines(base)).toEqual([
    ...[...told, ...rest, ...refused],
    ...["  b refused a a pre-vote (3x): only b knows why", ...stops],
  ]);
  const leader = { ...member, rpcAddr: "", httpAddr: "" };
  expect(explanationLines({ ...base, leader })).toEqual([...told, ...rest, ...stops]);
});

describe("members", () => {
  const member = (id: string, name: string): MemberStatus => ({
    id,
    name,
    role: "follower",
    voter: true,
    rpcAddr: "a:1",
    httpAddr: "a:2",
    alive: true,
    matchIndex: 1,
    lag: 0,
    lastContactMs: 0,
    roleSince: null,
    aliveSince: null,
  });
  const members = [member("1", "a"), member("2", "b"), member("3", "b"), member("a", "c")];

  test("are found by id first, and by name only if the name is unique", () => {
    expect(memberNamed(members, "2").id).toBe("2");
    expect(memberNamed(members, "c").id).toBe("a");
    expect(memberNamed(members, "a").id).toBe("a");
    expect(() => memberNamed(members, "b")).toThrow("use one of the ids 2, 3.");
    expect(() => memberNamed(members, "z")).toThrow("the members are a, b, b, c.");
  });

  test("that are dead can be removed by name, even if a live member has the same name", () => {
    const [a, b, other] = [member("1", "a"), member("2", "b"), member("3", "b")];
    expect(leavingNamed([a, { ...b, alive: false }, other], "b").id).toBe("2");
    expect(leavingNamed([a, b], "b").id).toBe("2");
    expect(() => leavingNamed([a, b, other], "b")).toThrow("use one of the ids 2, 3.");
  });

  test("that were demoted on purpose are shown as standbys", () => {
    const learner = { ...member("1", "a"), role: "learner", voter: false } as const;
    const lines = memberLines([learner, { ...learner, isStandby: true }]);
    expect(lines.map((line) => line.split(/ +/)[1])).toEqual(["ROLE", "learner", "standby"]);
  });

  test("that share a name have their addresses in an explanation", () => {
    const [leader, other] = [member("1", "vm"), { ...member("2", "vm"), rpcAddr: "a:3" }];
    const explanation = {
      leader,
      summary: "vm leads in term 1.",
      findings: [{ severity: "info", code: "c", detail: "vm lags.", action: "", member: other }],
      refusals: [],
      ifStopped: [{ member: other, detail: "Writes would stop." }],
    } as unknown as Explanation;
    expect(explanationLines(explanation, [leader, other]).filter(Boolean)).toEqual([
      "vm (a:1) leads in term 1.",
      "info: vm lags. (c)",
      "  Member: vm (a:3)",
      "If one more member stopped now:",
      "  vm (a:3): Writes would stop.",
    ]);
  });

  test("have a column for tags if one of them has any", () => {
    const [plain, tagged] = [
      member("1", "a"),
      { ...member("2", "b"), tags: { zone: "x", r: "7" } },
    ];
    expect(memberLines([plain])[0]).toMatch(/ID$/);
    const [head, ...rows] = memberLines([plain, tagged]);
    expect(head).toMatch(/ID +TAGS$/);
    expect(rows).toMatchObject([
      expect.stringMatching(/ 1$/),
      expect.stringMatching(/ zone=x,r=7$/),
    ]);
  });

  test("are printed in columns", () => {
    const rows = [
      ["A", "B"],
      ["long", ""],
    ];
    expect(tableLines(rows)).toEqual(["A     B", "long"]);
  });
});
