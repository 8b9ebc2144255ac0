/** What the server tells somebody who types a request for the first time. */
import { expect, test } from "vitest";

import { call, expectProblem, jsonOf, startGateway } from "./harness.ts";

const form = "application/x-www-form-urlencoded";
const envelope = '{"message": "hello", "w": 3}';

test.each<[boolean, string | undefined, string, string?]>([
  [true, form, envelope],
  [true, undefined, envelope],
  [true, "Text/Plain;charset=UTF-8", '\ufeff\n {"key": "k", "messages": [1]}'],
  [true, form, `{"message": "${"a".repeat(200_000)}"}`],
  [true, form, envelope, "?key=k"],
  [true, form, '{"message": "hello", "kye": "k"}'],
  [false, form, '{"message": "hello", "level": "info"}', "?key=k"],
  [false, form, envelope, "?body=raw"],
  [false, "application/octet-stream", envelope],
  [false, form, "message=hello"],
  [false, form, '{"message": "hello"'],
  [false, form, '{"data": {"message": "hello"}, "messageId": "message"}'],
  [false, form, `[${envelope}]`],
])(
  "a raw body is stored as it is (%#), unless it's an append: %s",
  async (isAppend, type, text, query = "") => {
    const gateway = await startGateway();
    const body = Buffer.from(text);
    const headers = type === undefined ? {} : { "content-type": type };
    const answer = await call(gateway, `/Data${query}`, { method: "POST", headers, body });
    if (isAppend) {
      const { detail } = await expectProblem(answer, 415, "unsupported-media-type");
      expect(detail).toMatch(/application\/json.*body=raw/);
    } else expect(answer.status).toBe(201);
    const stored = gateway.node.records.map(({ value }) => value.toString());
    expect(stored).toEqual(isAppend ? [] : [text]);
  },
);

test.each([
  ["POST", "/insert", 404],
  ["GET", "/get-all", 404],
  ["POST", "/", 405],
])("%s %s points to /Data", async (method, path, status) => {
  expect(await jsonOf(await call(await startGateway(), path, { method }))).toMatchObject({
    status,
    detail: expect.stringContaining("POST /Data") as string,
  });
});
