/** docs/reference/http.md lists every membership event with its text, and no others. */
import { expect, test } from "vitest";

import { membershipEventTable } from "../../../src/service/api.ts";
import { codeIn, rowsUnder } from "./tables.ts";

test("docs/reference/http.md lists exactly the events in membershipEventTable, with their texts", () => {
  const rows = rowsUnder("docs/reference/http.md", "event", "says");
  expect(Object.fromEntries(rows.map(([type, says]) => [codeIn(type), says]))).toEqual(
    membershipEventTable,
  );
});
