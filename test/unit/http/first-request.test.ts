/** What the server tells somebody who types a request for the first time. */
import { expect, test } from "vitest";

import { call, jsonOf, startGateway } from "./harness.js";

const form = "application/x-www-form-urlencoded";
const envelope = '{"message": "hello", "w": 3}';

test.each<[boolean, string | undefined, string, string?]>([
  [true, form, envelope],
  [true, undefined, envelope],
  [true, "Text/Plain;charset=UTF-8", '\ufeff\n {"key": "k", "messages": [1]}'],
  [true, form, `{"message": "${"a".repeat(200_000)}"}`],
  [false, form, envelope, "?key=k"],
  [false, form, envelope, "?body=raw"],
  [false, "application/octet-stream", envelope],
  [false, form, "message=hello"],
  [false, form, '{"message": "hello"'],
  [false, form, '{"data": {"message": "hello"}, "messageId": "message"}'],
  [false, form, `[${envelope}]`],
])(
  "a raw body is stored as it is (%#), with a warning: %s",
  async (isWarned, type, text, query = "") => {
    const gateway = await startGateway();
    const body = Buffer.from(text);
    const headers = type === undefined ? {} : { "content-type": type };
    const answer = await call(gateway, `/Data${query}`, { method: "POST", headers, body });
    expect(answer.status).toBe(201);
    expect((await jsonOf(answer))["warning"]).toEqual(
      isWarned ? expect.stringMatching(/as text.*ignored.*application\/json/) : undefined,
    );
    expect(gateway.node.records.map(({ value }) => value.toString())).toEqual([text]);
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
