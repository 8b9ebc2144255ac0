/** How a reader with a silent stream finds a server that has more, and what the answers mean. */
import { expect, test } from "vitest";

import { RecordFinder, isThereAfter } from "../../../../src/client/core/find-record.js";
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

test.each([
  ["the record is deleted", refusal("offset-trimmed"), true],
  ["the log ends before it", refusal("offset-out-of-range"), false],
  ["the end can't be confirmed", refusal("cannot-confirm"), undefined],
  ["nothing answers", new TypeError("fetch failed"), undefined],
])("if %s, a reader knows whether the server has the record", (_, error, isThere) => {
  expect(isThereAfter(error)).toBe(isThere);
});

test("a search doesn't find its own server if that lacks the record", async () => {
  const search = new RecordFinder(async () => Promise.resolve(false));
  expect(await search.find([], 7, new AbortController().signal, "own")).toBeUndefined();
});
