/**
 * The codec of Kafka's requests and responses. To try new seeds for five minutes each:
 *
 *     PROGLOG_FUZZ_SECONDS=300 npx vitest run test/unit/kafka/messages.test.ts
 */
import { expect, test } from "vitest";

import { decodeRequest, encodeResponse } from "../../../src/kafka/wire/messages.ts";
import { itemCountMax, MalformedError } from "../../../src/kafka/wire/reader.ts";
import { bytes, list, struct } from "../../../src/kafka/wire/types.ts";
import { decodeResponse, encodeRequest } from "../../e2e/kafka/raw-client.ts";
import { randomRequest, tables } from "./random-requests.ts";
import { damaged, forSeeds, fuzzing, randomBytes } from "./records/seeds.ts";

const hex = (text: string): Buffer => Buffer.from(text.replaceAll(" ", ""), "hex");

test("the APIs of records, groups and topics, and the admin calls of Kafka 2.8 are offered", () => {
  const keys = [0, 1, 2, 3, 8, 9, 10, 11, 12, 13, 14, 15, 16, 17, 18, 19, 20, 21, 22];
  const more = [32, 33, 35, 36, 37, 42, 44, 47];
  const added = [29, 30, 31, 43, 45, 46, 48, 49, 50, 51, 60];
  expect([...tables.keys()]).toEqual(expect.arrayContaining([...keys, ...more, ...added]));
});

test("every message is read as it was written", fuzzing, async () => {
  await forSeeds(2000, async (random) => {
    const { api, version, request, response } = randomRequest(random);
    const decoded = decodeRequest(encodeRequest(api, version, request, 7), tables);
    expect([decoded.version, decoded.correlationId, decoded.request]).toEqual([
      version,
      7,
      request,
    ]);
    const sent = Buffer.concat(encodeResponse(decoded, response));
    expect([sent.readInt32BE(0), sent.readInt32BE(4)]).toEqual([sent.length - 4, 7]);
    expect(decodeResponse(api, version, sent.subarray(4))).toEqual(response);
  });
});

test("any bytes are a request or malformed, and no part of a request is one", fuzzing, async () => {
  await forSeeds(2000, async (random) => {
    const { api, version, request } = randomRequest(random);
    const whole = encodeRequest(api, version, request);
    const part = whole.subarray(0, random.integer(0, whole.length - 1));
    expect(() => decodeRequest(part, tables)).toThrow(MalformedError);
    const noise = Buffer.concat([
      whole.subarray(0, 10),
      randomBytes(random, 60, random.pick([3, 255])),
    ]);
    for (const input of [noise, ...[0, 4, 10, 10].map((start) => damaged(random, whole, start))]) {
      try {
        decodeRequest(input, tables);
      } catch (error) {
        if (!(error instanceof MalformedError)) throw error;
      }
    }
  });
});

test("unknown tagged fields and bytes after the end are skipped", () => {
  // Metadata 9 from the client "c": a tag in the header, the topic "a" with a tag, three flags.
  const request = hex(
    "0003 0009 00000001 000163 01 05 02 ffff  02 0261 01 09 01 ff  00 00 00 00  ee",
  );
  expect(decodeRequest(request, tables)).toMatchObject({
    clientId: "c",
    request: { topics: [{ name: "a" }], mayCreate: false },
  });
});

test.each([
  ["an API that isn't offered", "0018 0000 00000001 ffff", "The API 24 isn't supported."],
  ["a version that isn't offered", "0003 000d 00000001 ffff 00", "Version 13 of Metadata"],
  ["a list longer than any request", "0003 0001 00000001 ffff 7fffffff", "more than 40000 items"],
  ["a negative length", "0003 0001 00000001 ffff fffffffe", "negative"],
  ["an endless varint", "0003 0009 00000001 ffff 00 ffffffffffff", "five bytes"],
  ["a name that isn't text", "0003 0001 00000001 ffff 00000001 0001 ff", "isn't UTF-8"],
])("%s is refused", (_, request, message) => {
  expect(() => decodeRequest(hex(request), tables)).toThrow(message);
});

const nested = {
  key: 99,
  name: "Nested",
  versions: [0, 0],
  request: struct({ lists: list(list(bytes)) }),
  response: list(bytes),
} as const;

test("the items of all lists count together", () => {
  const half = Array.from({ length: itemCountMax / 2 }, () => Buffer.alloc(0));
  const request = encodeRequest(nested, 0, { lists: [half, half] });
  expect(() => decodeRequest(request, new Map([[99, nested]]))).toThrow(MalformedError);
});

test("large bytes are sent without a copy, up to the limit of an answer", () => {
  const large = Buffer.alloc(2 ** 20);
  const to = { api: nested, version: 0, correlationId: 1 };
  expect(encodeResponse(to, [large]).includes(large)).toBe(true);
  expect(() => encodeResponse(to, Array(65).fill(large))).toThrow("The answer is too large.");
});
