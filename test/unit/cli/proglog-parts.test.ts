/**
 * Parts of `proglog`: how it writes to slow readers, and sums up many records.
 */
import { Writable } from "node:stream";

import { describe, expect, test } from "vitest";

import {
  leavingNamed,
  memberLines,
  memberNamed,
} from "../../../src/cli/proglog/members/member-lines.ts";
import { Output } from "../../../src/cli/proglog/output.ts";
import { explanationLines } from "../../../src/cli/proglog/status.ts";
import { tableLines } from "../../../src/cli/proglog/table.ts";
import type { Explanation, MemberStatus } from "../../../src/common/api/cluster-status.ts";
import { systemClock } from "../../../src/common/system.ts";
import { ManualClock } from "../client/manual-clock.ts";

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
