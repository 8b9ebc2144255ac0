/** Checks the journal of a finished run of docs/examples/workflows/document-import.ts. */
import { expect } from "vitest";

import type { openImports } from "../../docs/examples/workflows/document-import.ts";

/**
 * Checks that each step was added once and has one result, and that the first of the approval and a
 * timer has won each race.
 *
 * @returns The stored result of each page, or the text for an unreadable one.
 */
export async function checkJournal(
  imports: ReturnType<typeof openImports>,
  run: string,
): Promise<string[]> {
  const entries = (await imports.journal.stream(run).read()).records.map(({ data }) => data);
  const asked = entries.flatMap((one) => (one.type === "asked" ? one.steps : []));
  const answers = entries.filter((one) => one.type === "result" || one.type === "failure");
  const order = entries.map((one) => ("id" in one ? one.id : one.type));
  const isBeforeApproval = (id: string): boolean =>
    order.includes(id) && !order.slice(0, order.indexOf(id)).includes("signal");
  const isExpired = isBeforeApproval("third-day");
  const pageIds = Array.from({ length: 200 }, (_, nth) => `page-${nth + 1}`);
  const ids = [
    ...pageIds,
    "ask",
    "two-days",
    ...(isBeforeApproval("two-days") ? ["remind", "third-day"] : []),
    ...(isExpired ? [] : ["publish"]),
  ];
  expect(asked.map(({ id }) => id)).toEqual(ids);
  for (const id of ids) {
    // A timer that has lost its race may be cancelled.
    const isOptional = id.includes("-day") && !isBeforeApproval(id);
    expect(answers.filter((one) => one.id === id).length, id).toBeOneOf(isOptional ? [0, 1] : [1]);
  }
  const value = isExpired ? "expired" : "published";
  expect(entries.filter(({ type }) => type === "end")).toMatchObject([{ value }]);
  expect(await imports.status(run)).toEqual({ state: "done", value, jobs: [] });
  return pageIds.map((id, nth) => {
    const answer = answers.find((one) => one.id === id);
    return answer?.type === "result" ? String(answer.value) : `[page ${nth + 1} is unreadable]`;
  });
}
