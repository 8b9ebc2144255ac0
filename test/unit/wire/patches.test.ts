/** The generator notices if ts-proto's code no longer fits one of our patches. */
import { expect, test } from "vitest";

import { patched } from "../../../scripts/codegen/protobuf.ts";

const code = `
requestSerialize: (value: A): Buffer => Buffer.from(A.encode(value).finish()),
const entry4 = A_HeadersEntry.decode(reader, reader.uint32());
  message.headers[entry4.key] = entry4.value;
`;

test("both patches apply to today's code", () => {
  expect(patched(code, "a.ts")).toMatch(/serialize\(A, value\)[^]*"__proto__"/);
});

test.each([
  ["Buffer.from(", "toBuffer(", "shareWriter"],
  ["= entry4.value", "= entry4.value ?? ''", "keepProtoHeader"],
])("a change from %s to %s names %s", (before, after, patch) => {
  expect(() => patched(code.replace(before, after), "a.ts")).toThrow(`Adapt ${patch}.`);
});
