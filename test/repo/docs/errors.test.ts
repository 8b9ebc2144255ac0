/**
 * Compares docs/reference/errors.md with the table of codes in src/common/errors.ts: each code has
 * one row with the same values, and a section that says when it occurs and what to do.
 */
import { describe, expect, test } from "vitest";

import { errorTable } from "../../../src/common/errors.ts";
import { read } from "../tidy/tree.ts";
import { tablesOf } from "./tables.ts";

/** The names of google.rpc.Code, by number. */
const grpcNames = [
  "OK",
  "CANCELLED",
  "UNKNOWN",
  "INVALID_ARGUMENT",
  "DEADLINE_EXCEEDED",
  "NOT_FOUND",
  "ALREADY_EXISTS",
  "PERMISSION_DENIED",
  "RESOURCE_EXHAUSTED",
  "FAILED_PRECONDITION",
  "ABORTED",
  "OUT_OF_RANGE",
  "UNIMPLEMENTED",
  "INTERNAL",
  "UNAVAILABLE",
  "DATA_LOSS",
  "UNAUTHENTICATED",
];

/** The rows of the page's table of codes. The facts are HTTP, gRPC, retryable and outcome. */
const rows = tablesOf("docs/reference/errors.md")
  .filter(({ header }) => header[0] === "code")
  .flatMap((table) => table.rows)
  .map(([link = "", ...facts]) => ({ code: /^\[`(.+)`\]\(#\1\)$/.exec(link)?.[1], facts }));

/** The text of each code's section. */
const sections = new Map(
  read("docs/reference/errors.md")
    .split(/^(?=##)/m)
    .flatMap((section) => {
      const [, code = "", text = ""] = /^### `([a-z-]+)`\n([^]*)$/.exec(section) ?? [];
      return code === "" ? [] : [[code, text] as const];
    }),
);

describe("docs/reference/errors.md", () => {
  test("has exactly one row for each code, in the order of errorTable", () => {
    expect(rows.map(({ code }) => code)).toEqual(Object.keys(errorTable));
  });

  test.each(Object.entries(errorTable))(
    "gives %s the same values as errorTable in src/common/errors.ts",
    (code, entry) => {
      const row = rows.find((candidate) => candidate.code === code);
      const { http, grpc, retryable, outcome } = entry;
      expect(row?.facts).toEqual([
        String(http),
        grpcNames[grpc],
        retryable ? "yes" : "no",
        outcome ?? "–",
      ]);
    },
  );

  test("has a section for each code that says when it occurs and what to do", () => {
    expect([...sections.keys()].sort()).toEqual(Object.keys(errorTable).sort());
    for (const [code, text] of sections) {
      expect([code, text]).toEqual([
        code,
        expect.stringMatching(/^\n[^*\n].+\n[^]*\*\*What to do:\*\* ./),
      ]);
    }
  });
});
