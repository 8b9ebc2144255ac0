/** A key's transactions share commits only as long as that saves time. */
import { expect, test } from "vitest";

import { SharingBudget } from "../../../../src/client/core/transactions/sharing-budget.ts";

interface Shared {
  readonly invitedCount: number;
  readonly joinedCount: number;
  readonly isCommitted: boolean;
}

const wins = { invitedCount: 30, joinedCount: 30, isCommitted: true };
const loses = { ...wins, isCommitted: false };
const waits = { invitedCount: 2, joinedCount: 0, isCommitted: true };

/** A turn takes 10 ms alone, and 20 ms with guests. @returns Whether each turn was shared. */
function play(budget: SharingBudget, count: number, shared: (nth: number) => Shared): boolean[] {
  let sharedCount = 0;
  return Array.from({ length: count }, () => {
    const turn = budget.beginTurn(0);
    if (!turn.mayShare) {
      budget.endTurn(turn, 10, true);
      return false;
    }
    const { isCommitted, ...counts } = shared(sharedCount++);
    budget.endTurn(Object.assign(turn, counts, { guestsMs: 10 }), 20, isCommitted);
    return true;
  });
}

const countOf = (turns: boolean[]) => turns.filter(Boolean).length;

test.each([
  ["groups always lose", loses],
  ["guests can't join", waits],
])("if %s, few turns try to share, but some still do", (_, shared) => {
  const count = countOf(play(new SharingBudget(), 1000, () => shared));
  expect(count).toBeGreaterThan(20);
  expect(count).toBeLessThan(70);
});

test("large groups that win every third time always share", () => {
  const turns = play(new SharingBudget(), 1000, (nth) => (nth % 3 === 0 ? wins : loses));
  expect(countOf(turns)).toBe(1000);
});

test("a key keeps sharing if its first groups lose to an equal client", () => {
  const turns = play(new SharingBudget(), 100, (nth) => (nth < 4 ? loses : wins));
  expect(countOf(turns)).toBe(100);
});

test("savings outlast the losing streaks among equal clients", () => {
  const turns = play(new SharingBudget(), 1000, (nth) => (nth % 40 < 20 ? wins : loses));
  expect(countOf(turns)).toBe(1000);
});

test("old savings don't keep a key sharing in vain", () => {
  const budget = new SharingBudget();
  play(budget, 1000, () => wins);
  expect(play(budget, 50, () => loses).indexOf(false)).toBe(33);
});

test("on a long link, guests aren't blamed for races that a single commit would lose too", () => {
  const budget = new SharingBudget();
  for (const { isCommitted, ...counts } of [wins, ...Array<Shared>(100).fill(loses)]) {
    const turn = budget.beginTurn(0);
    expect(turn.mayShare).toBe(true);
    budget.endTurn(Object.assign(turn, counts, { guestsMs: 1 }), 162, isCommitted);
  }
});

test("a large waste is forgiven after 128 single commits", () => {
  const budget = new SharingBudget();
  play(budget, 1, () => ({ ...waits, invitedCount: 99 }));
  expect(play(budget, 200, () => wins).indexOf(true)).toBe(128);
});

test("a turn doesn't share while an earlier one that outlasted its locks has guests", () => {
  const budget = new SharingBudget();
  const first = budget.beginTurn(0);
  first.invitedCount = 5;
  expect(budget.beginTurn(1000).mayShare).toBe(false);
  budget.endTurn(Object.assign(first, { joinedCount: 5 }), 1100, true);
  expect(budget.beginTurn(1100).mayShare).toBe(true);
});
