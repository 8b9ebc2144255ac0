/** How a reader with a silent stream finds a server that has more, and what the answers mean. */
import { expect, test } from "vitest";

import { RecordFinder, isThereAfter } from "../../../../src/client/core/consumers/find-record.ts";
import { refusal } from "../grpc/fake-cluster.ts";

/** Searches for a reader without pings, whose stream is at the server `own`. */
async function search(others: string[], holds: (server: string) => boolean | undefined) {
  const servers = {
    othersThan: () => others,
    liveness: { turnsAt: () => [] },
    lookBehind: () => 0,
  };
  const finder = new RecordFinder({ parts: { servers }, holds } as never, {} as never);
  return finder.betterThan("own", 7, new AbortController().signal);
}

test.each([
  ["the first server that has the record", [true, true], "a", ["a"]],
  ["the next server if one doesn't answer", [undefined, true], "b", ["a", "b"]],
  ["nothing if a server says that there is no record", [false, true], undefined, ["a"]],
  ["its own server if no other answers", [undefined, undefined, true], "own", ["a", "b", "own"]],
  ["nothing if no server answers", [], undefined, ["a", "b", "own"]],
] as const)("a search finds %s", async (_, answers, found, expected) => {
  const asked: string[] = [];
  const names = ["a", "b", "own"];
  const holds = (server: string) => {
    asked.push(server);
    return answers[names.indexOf(server)];
  };
  expect(await search(["a", "b"], holds)).toBe(found);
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
  expect(await search([], () => false)).toBeUndefined();
});
