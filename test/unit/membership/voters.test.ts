/**
 * The leader promotes learners to an odd number of voters, within the limit, spreads voters over
 * zones, and removes dead members.
 */
import { describe, expect, test } from "vitest";

import {
  caughtUpLearners,
  nextSwap,
  nextToPromote,
  nextToRemove,
  promotionBlock,
} from "../../../src/membership/voters.ts";
import type { Configuration, Member, RaftStatus } from "../../../src/raft/index.ts";

function configuration(voters: number): Configuration {
  const members = Array.from({ length: voters }, (_, at): Member => {
    const id = `v${String(at)}`;
    return { id, name: id, rpcAddr: id, httpAddr: id };
  });
  return { voters: members, learners: [] };
}

test.each([
  [1, 0, 5, false, "no learner waits"],
  [1, 1, 5, false, "two voters survive no more failures than one"],
  [1, 2, 5, true, "two more make three"],
  [2, 1, 5, true, "an even number is made odd"],
  [3, 1, 5, false, "four survive no more failures than three"],
  [3, 2, 5, true, "two more make five"],
  [4, 1, 5, true, "an even number is made odd"],
  [5, 2, 5, false, "there are enough"],
  [3, 2, 3, false, "there are enough"],
  [3, 2, 4, false, "an even limit is not filled"],
  [4, 1, 4, false, "there are enough, though the number is even"],
  [6, 2, 5, false, "there are too many already"],
])("%i voters, %i caught up, at most %i: %s (%s)", (voters, waiting, votersMax, isMade) => {
  const caughtUp = Array.from({ length: waiting }, (_, at) => `l${String(at)}`);
  const next = nextToPromote(configuration(voters), caughtUp, votersMax);
  expect(next).toBe(isMade ? "l0" : undefined);
});

test.each([
  [2, "l", 5, "soon"],
  [2, "l?", 5, "not-caught-up"],
  [3, "l", 5, "odd-number-kept"],
  [3, "l m?", 5, "odd-number-kept"],
  [3, "l m", 5, "soon"],
  [3, "l m", 4, "odd-number-kept"],
  [3, "l", 3, "enough-voters"],
  [3, "l?", 3, "enough-voters"],
  [4, "l", 3, "enough-voters"],
  [2, "l!", 5, "standby"],
  [3, "l!", 3, "standby"],
] as const)(
  "%i voters with the learners %s, at most %i: the reason is %s",
  (count, text, votersMax, reason) => {
    // A question mark follows a learner that lags, and an exclamation mark a standby.
    const learners = text.split(" ").map((mark) => {
      const id = mark.charAt(0);
      return { id, name: id, rpcAddr: id, httpAddr: id, isStandby: mark.endsWith("!") };
    });
    const followers = learners.map(({ id }) => ({ id, isLagging: text.includes(`${id}?`) }));
    const { voters } = configuration(count);
    const status = { configuration: { voters, learners }, followers } as unknown as RaftStatus;
    expect(promotionBlock(status, "l", votersMax)).toBe(reason);
  },
);

/** Members whose ids start with their zones, such as `a1`. A dash stands for no zone. */
const zoneOf = (id: string): string | undefined => (id.startsWith("-") ? undefined : id[0]);

test("of several learners, the one whose zone has the fewest voters is promoted", () => {
  const voters = ["a1", "b1", "b2", "c1"].map((id) => ({
    id,
    name: "",
    rpcAddr: "",
    httpAddr: "",
  }));
  const next = (...caughtUp: string[]): string | undefined =>
    nextToPromote({ voters, learners: [] }, caughtUp, 5, zoneOf);
  expect(next("b3", "c2", "a2")).toBe("c2");
  expect(next("b3", "c2", "d1")).toBe("d1");
  expect(next("b3")).toBe("b3");
});

describe("a zone without a voter", () => {
  /** The first voter leads. A question mark follows the ids of members that lag. */
  const swap = (voters: string, learners: string): string => {
    const ids = (text: string): string[] => text.split(" ").map((id) => id.replace("?", ""));
    const members = (text: string): Member[] =>
      ids(text).map((id) => ({ id, name: "", rpcAddr: "", httpAddr: "" }));
    const followers = [...voters.split(" ").slice(1), ...learners.split(" ")].map((id) => ({
      id: id.replace("?", ""),
      isLagging: id.endsWith("?"),
    }));
    const configuration = { voters: members(voters), learners: members(learners) };
    const status = { id: ids(voters)[0], configuration, followers } as unknown as RaftStatus;
    return nextSwap(status, zoneOf)
      .map((change) => `${change.type} ${change.id}`)
      .join(", ");
  };

  test.each([
    ["a1 a2 b1", "c1", "promote c1, demote a2", "a learner takes the place of a voter"],
    ["b1 a1 a2", "c1", "promote c1, demote a1", "the leader stays"],
    ["a1 b1 b2 c1 c2 c3 d1", "e1", "promote e1, demote c1", "the fullest zone gives up a voter"],
    ["a1 b1 c1", "d1", "", "every voter is alone in its zone"],
    ["a1 a2 b1", "a3 b2", "", "every zone has a voter"],
    ["a1 a2 b1", "c1?", "", "the learner hasn't caught up"],
    ["a1 a2 b1?", "c1", "", "a voter is silent or behind"],
    ["a1 a2 -1", "c1", "", "a voter has no zone yet"],
    ["a1 a2 b1", "-1", "", "the learner has no zone"],
  ])("with the voters %s and the learners %s: %j (%s)", (voters, learners, changes) => {
    expect(swap(voters, learners)).toBe(changes);
  });
});

describe("a dead member", () => {
  const named = (prefix: string, count: number): Member[] =>
    Array.from({ length: count }, (_, at): Member => {
      const id = `${prefix}${String(at)}`;
      return { id, name: id, rpcAddr: id, httpAddr: id };
    });

  test.each([
    [3, 1, 0, undefined, "two of two survive no more failures than two of three"],
    [3, 1, 1, "v2", "a learner takes its place"],
    [3, 2, 1, undefined, "the others wouldn't be a quorum"],
    [4, 1, 0, "v3", "an even number is made odd"],
    [4, 2, 0, undefined, "the others aren't a quorum"],
    [5, 1, 0, undefined, "four survive no more failures than five"],
    [5, 2, 0, "v3", "two are removed, and three stay"],
    [5, 3, 0, undefined, "the others aren't a quorum"],
    [2, 1, 1, undefined, "the other one isn't a quorum"],
    [7, 3, 0, "v4", "dead voters are removed one by one"],
    [6, 2, 0, "v4", "an even number is made odd"],
  ])("of %i voters with %i dead and %i learners: %s (%s)", (...row) => {
    const [count, deadCount, waiting, next] = row;
    const voters = named("v", count);
    const learners = named("l", waiting);
    const dead = new Set(voters.slice(count - deadCount).map(({ id }) => id));
    const caughtUp = learners.map(({ id }) => id);
    expect(nextToRemove({ configuration: { voters, learners }, caughtUp, dead })).toBe(next);
  });

  test("is removed first if it is a learner, whatever the voters are", () => {
    const learners = named("l", 2);
    const dead = new Set(["l1", "v0"]);
    const view = { configuration: { voters: named("v", 3), learners }, caughtUp: ["l0"], dead };
    expect(nextToRemove(view)).toBe("l1");
    // A dead learner doesn't replace anyone.
    const gone = { configuration: { voters: named("v", 3), learners: [] }, caughtUp: ["l1"], dead };
    expect(nextToRemove(gone)).toBeUndefined();
  });
});

test("a learner has caught up once the core would promote it", () => {
  const learners = ["a", "b"].map((id) => ({ id, name: "", rpcAddr: "", httpAddr: "" }));
  const followers = [
    { id: "a", isLagging: true },
    { id: "b", isLagging: false },
  ];
  const status = { configuration: { voters: [], learners }, followers };
  expect(caughtUpLearners(status as unknown as RaftStatus)).toEqual(["b"]);
});

test("a learner that was demoted by hand waits until somebody asks for its promotion", () => {
  const member = { name: "", rpcAddr: "", httpAddr: "" };
  const learners: Member[] = [
    { id: "a", ...member, isStandby: true },
    { id: "b", ...member },
  ];
  const followers = learners.map(({ id }) => ({ id, isLagging: false }));
  const status = { configuration: { voters: [], learners }, followers };
  expect(caughtUpLearners(status as unknown as RaftStatus)).toEqual(["b"]);
});
