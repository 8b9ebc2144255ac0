/** How a reader with a silent stream finds a server that has more, and what the answers mean. */
import { expect, test } from "vitest";

import {
  RecordFinder,
  isThereAfter,
  reachesStill,
} from "../../../../src/client/core/find-record.js";
import type { ProglogError } from "../../../../src/common/errors.js";
import { refusal } from "../grpc/fake-cluster.js";

test.each([
  ["the first server that has the record", [true, true], "a", ["a"]],
  ["the next server if one doesn't answer", [undefined, true], "b", ["a", "b"]],
  ["nothing if a server says that there is no record", [false, true], undefined, ["a"]],
  ["its own server if no other answers", [undefined, undefined, true], "own", ["a", "b", "own"]],
  ["nothing if no server answers", [], undefined, ["a", "b", "own"]],
] as const)("a search finds %s", async (_, answers, found, expected) => {
  const asked: string[] = [];
  const names = ["a", "b", "own"];
  const search = new RecordFinder(async (server) => {
    asked.push(server);
    return Promise.resolve(answers[names.indexOf(server)]);
  });
  const { signal } = new AbortController();
  expect(await search.find(["a", "b"], 7, signal, "own")).toBe(found);
  expect(asked).toEqual(expected);
});

const shorter = refusal("offset-out-of-range", { fields: { endOffset: 6 } });
const atEnd = refusal("offset-out-of-range", { fields: { endOffset: 7 } });

test.each([
  ["the record is deleted", refusal("offset-trimmed"), true, true],
  ["the log ends right before it", atEnd, false, true],
  ["the log is shorter", shorter, false, "offset-out-of-range"],
  ["the end can't be confirmed", refusal("cannot-confirm"), undefined, false],
  ["nothing answers", new TypeError("fetch failed"), undefined, false],
])("if %s, a reader knows what to do", async (_, error, isThere, reaches) => {
  expect(isThereAfter(error)).toBe(isThere);
  const result = reachesStill(async () => Promise.reject(error), 7);
  expect(await result.catch((thrown: unknown) => (thrown as ProglogError).code)).toBe(reaches);
});

test("a search doesn't find its own server if that lacks the record", async () => {
  const search = new RecordFinder(async () => Promise.resolve(false));
  expect(await search.find([], 7, new AbortController().signal, "own")).toBeUndefined();
});

test("a log that has the next record still reaches it", async () => {
  expect(await reachesStill(async () => Promise.resolve(), 7)).toBe(true);
});
