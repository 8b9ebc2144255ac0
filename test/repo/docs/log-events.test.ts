/**
 * docs/reference/log-events.md lists every event that a node or a gateway can log, and no others.
 */
import { beforeAll, expect, test } from "vitest";

import { read } from "../tidy/tree.ts";
import { findLogEvents } from "./log-calls.ts";
import type { LogEvent } from "./log-calls.ts";
import { rowsUnder } from "./tables.ts";

/** Compiling src takes some seconds, and longer on a busy machine. */
const compileMsMax = 120_000;

/** Returns the names that a cell has in backticks, such as `node-started`, `gateway-started`. */
function namesIn(cell: string | undefined): string[] {
  return [...(cell ?? "").matchAll(/`([^`]+)`/g)].map(([, name = ""]) => name);
}

const path = "docs/reference/log-events.md";

const explained = rowsUnder(path, "event", "level", "fields", "meaning").flatMap(
  ([events, levels = "", fields, meaning = ""]) =>
    namesIn(events).map((name) => ({ name, levels, fields: namesIn(fields), meaning })),
);

/** The events below `warn`, which the page only names, in one paragraph for each level. */
const named = [...read(path).matchAll(/^At `(info|debug)`:([^.]+)/gm)].flatMap(
  ([, levels = "", events]) => namesIn(events).map((name) => ({ name, levels })),
);

const listed = [...explained, ...named];

let logged: ReadonlyMap<string, LogEvent>;

beforeAll(() => {
  logged = findLogEvents();
}, compileMsMax);

test("every event is listed once, and every listed event exists", () => {
  expect(listed.map(({ name }) => name).sort()).toEqual([...logged.keys()].sort());
});

test("each event has the level that is listed", () => {
  const levels = [...logged].map(([name, event]) => [name, [...event.levels].sort().join(", ")]);
  expect(Object.fromEntries(listed.map((event) => [event.name, event.levels]))).toEqual(
    Object.fromEntries(levels),
  );
});

test("each event has the fields that are listed", () => {
  const missing = explained.flatMap(({ name, fields }) => {
    const known = logged.get(name)?.fields;
    if (known === undefined) return [];
    return fields.filter((field) => !known.has(field)).map((field) => `${name}: ${field}`);
  });
  expect(missing).toEqual([]);
});

test("each warning and error is explained", () => {
  expect(explained.filter(({ meaning }) => meaning === "")).toEqual([]);
});

test("names are in kebab-case", () => {
  expect([...logged.keys()].filter((name) => !/^[a-z]+(-[a-z]+)*$/.test(name))).toEqual([]);
});
