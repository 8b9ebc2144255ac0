/** What a line of the log contains, and what it must never contain. */
import { expect, test } from "vitest";

import type { Clock } from "../../../src/common/clock.ts";
import type { LogLevel, ProcessLogger } from "../../../src/observability/logger.ts";
import { createLogger, readableFormat } from "../../../src/observability/process-logger.ts";
import type { LineFormat } from "../../../src/observability/process-logger.ts";

const clock: Clock = {
  now: () => 0,
  wallNow: () => 0,
  setTimer: () => ({ cancel: () => undefined }),
  defer: () => undefined,
};

function capture(level: LogLevel, format?: LineFormat): { logger: ProcessLogger; lines: string[] } {
  const lines: string[] = [];
  const destination = { write: (line: string) => void lines.push(line) };
  const logger = createLogger({ level, clock, format, fields: { node: "a" }, destination });
  return { logger, lines };
}

test("writes JSON with level, time, the fields of the process and the event", () => {
  const { logger, lines } = capture("info");
  logger.info({ term: 3 }, "raft-state");
  expect(lines.map((line) => JSON.parse(line))).toEqual([
    { level: "info", time: "1970-01-01T00:00:00.000Z", node: "a", term: 3, msg: "raft-state" },
  ]);
});

test("writes nothing below the chosen level", () => {
  const quiet = capture("warn");
  quiet.logger.info({}, "x");
  quiet.logger.error({}, "y");
  expect(quiet.lines).toHaveLength(1);
  const silent = capture("silent");
  silent.logger.fatal({}, "z");
  expect(silent.lines).toEqual([]);
});

test("replaces buffers by their length", () => {
  const { logger, lines } = capture("info");
  logger.info({ value: Buffer.from("secret") }, "x");
  logger.info({ key: new Uint8Array(4) }, "y");
  expect(lines.map((line) => JSON.parse(line))).toMatchObject([
    { value: { bytes: 6 } },
    { key: { bytes: 4 } },
  ]);
});

test("writes the code, message and cause of an error", () => {
  const { logger, lines } = capture("info");
  const cause = Object.assign(new Error("inner"), { code: "EIO" });
  logger.error({ error: new Error("outer", { cause }) }, "x");
  expect(JSON.parse(lines[0] ?? "").error).toMatchObject({
    type: "Error",
    message: "outer",
    cause: { message: "inner", code: "EIO" },
  });
});

test("writes a readable form on a terminal", async () => {
  const { logger, lines } = capture("info", await readableFormat(true));
  logger.info({ node: "one", gateway: "two", term: 3 }, "raft-state");
  expect(lines.join("")).toMatch(/INFO.*raft-state[\s\S]*term.*3/);
  expect(lines.join("")).not.toMatch(/one|two/);
});
