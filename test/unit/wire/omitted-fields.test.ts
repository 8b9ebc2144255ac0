/** Fields that a gRPC client in another language leaves out have their documented defaults. */
import { expect, test } from "vitest";

import { ConsumeRequest } from "../../../src/gen/log/v1/log.ts";
import { consistencyFrom, wireConsistency } from "../../../src/wire/records.ts";

test("a read without a consistency is linearizable", () => {
  const { consistency } = ConsumeRequest.decode(Buffer.alloc(0));
  expect(consistencyFrom(consistency)).toBe("linearizable");
});

test.each(["linearizable", "local"] as const)("%s stays the same on the wire", (consistency) => {
  expect(consistencyFrom(wireConsistency(consistency))).toBe(consistency);
});
