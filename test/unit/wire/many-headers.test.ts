/** The codec for records with many headers agrees with the generated one. */
import { expect, test } from "vitest";

import { decodeRecord, encodeRecords } from "../../../src/common/record.ts";
import { ConsumeResponse, ProduceRequest } from "../../../src/gen/log/v1/log.ts";
import { decodeSplitRequest, encodeConsumeResponse } from "../../../src/wire/many-headers.ts";
import { recordToWire } from "../../../src/wire/records.ts";

const many = Array.from({ length: 3000 }, (_, at): [string, string] => [
  `h${at}`,
  "ä".repeat(at % 3),
]);
const headers = Object.fromEntries([...many, ["", "a long value ".repeat(20)]]);
const content = decodeRecord(encodeRecords([{ value: Buffer.from("v"), key: "k", headers }]), 0);
const record = recordToWire({ ...content, offset: 7, timestampMs: 9 });

test("a request's headers are read apart from its other fields", () => {
  const sent = ProduceRequest.encode({ record, timeoutMs: 5, producerId: "p" }).finish();
  const request = decodeSplitRequest(Buffer.from(sent));
  expect(request.record).toEqual({ ...record, headers: {} });
  expect(request).toMatchObject({ timeoutMs: 5, producerId: "p" });
  expect([...(request.headers ?? [])]).toEqual(Object.entries(headers));
});

test("an answer has the same record", () => {
  expect(ConsumeResponse.decode(encodeConsumeResponse({ record }))).toEqual({ record });
});
