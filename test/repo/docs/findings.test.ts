/** docs/reference/http.md lists every finding of an explanation with its text, and no others. */
import { expect, test } from "vitest";

import { findingTable } from "../../../src/service/explain/types.js";
import { codeIn, rowsUnder } from "./tables.js";

test("docs/reference/http.md lists exactly the findings in findingTable, with their texts", () => {
  const rows = rowsUnder("docs/reference/http.md", "finding", "says");
  expect(Object.fromEntries(rows.map(([code, says]) => [codeIn(code), says]))).toEqual(
    findingTable,
  );
});
