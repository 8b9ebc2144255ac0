/**
 * How the gateway checks JSON, finds the position of an error, and converts records in short steps.
 */
import * as fc from "fast-check";
import { describe, expect, test } from "vitest";

import { finish } from "../../../src/common/work-budget.ts";
import type { Steps } from "../../../src/common/work-budget.ts";
import { decodeBatch, encodeRecords } from "../../../src/common/record.ts";
import { parseJsonAppend } from "../../../src/http/request/append-body.ts";
import { isShortJson, scanJson, scanJsonAtOnce } from "../../../src/http/request/json-scan.ts";
import {
  recordJson,
  recordJsonInSteps,
  timestampText,
} from "../../../src/http/response/representation.ts";
import { call, eventually, jsonOf, nodeLimits, RawClient, startGateway } from "./harness.ts";

function scanned(text: string): unknown {
  const result = finish(scanJson(Buffer.from(text)));
  return "kind" in result ? result : result.toString();
}

function parsed(text: string): Steps<{ readonly request: { readonly records: Buffer } }> {
  return parseJsonAppend(Buffer.from(text), undefined, { ...nodeLimits, batchCountMax: 10_000 });
}

function recordsIn(records: Buffer, count: number) {
  return [...decodeBatch({ offset: 0, timestampMs: 0, count, records })];
}

function valuesOf(text: string, count = 1): string[] {
  return recordsIn(finish(parsed(text)).request.records, count).map(({ value }) => String(value));
}

test("a step decodes at most 1024 short headers", () => {
  const headers = Object.fromEntries(Array.from({ length: 20 * 1024 }, (_, at) => [at, ""]));
  expect([...parsed(JSON.stringify({ message: "", headers }))].length).toBeGreaterThan(20);
});

test("a step may end at any byte", () => {
  const value = { 'a"b': ["ä\n\u0001", -1.5e30, true, {}, []], "": "x y" };
  const spaced = JSON.stringify(value, null, 1).replace("{}", "{ }");
  for (let before = 0; before < spaced.length + 4; before += 1) {
    const padding = "x".repeat(32 * 1024 - before);
    const text = `["${padding}",${spaced}]`;
    expect(scanned(text)).toBe(JSON.stringify([padding, value]));
    expect(scanJsonAtOnce(Buffer.from(text))).toEqual(finish(scanJson(Buffer.from(text))));
  }
});

test("a timestamp is written as Date writes it, whichever came before", () => {
  for (const start of [0, 1_767_225_600_000, 253_402_300_800_000, 8.64e15 - 1000]) {
    for (const ms of [0, 7, 70.9, 999, 1000, -0.5, -1, -1000].map((delta) => start + delta))
      expect(timestampText(ms)).toBe(new Date(ms).toISOString());
  }
});

describe("the depth", () => {
  test("may be 64 levels, but not 65", () => {
    expect(scanned("[".repeat(64) + "]".repeat(64))).toBeTypeOf("string");
    expect(scanned("[".repeat(65) + "]".repeat(65))).toMatchObject({ kind: "depth", column: 65 });
    expect(scanned('{"a":'.repeat(65))).toMatchObject({ kind: "depth", column: 5 * 64 + 1 });
  });

  test("doesn't grow with brackets inside strings, or with siblings", () => {
    expect(scanned(JSON.stringify('\\"' + "[".repeat(1000)))).toBeTypeOf("string");
    expect(scanned(`[${"[],".repeat(1000)}[]]`)).toBeTypeOf("string");
  });
});

describe("the place of a fault", () => {
  test.each([
    ["", 0],
    ['{"a":}', 5],
    ['{"a":1,}', 7],
    ["{'a':1}", 1],
    ["[1,2", 4],
    ["[01]", 2],
    ["[1] x", 4],
    ['"\u0001"', 1],
    ['"\\x"', 1],
    ["nul", 0],
    ["[1.]", 2],
    ['{"a" 1}', 5],
    ['["ä😀",]', 7],
  ])("in %j is %d", (text, position) => {
    const kind = position === text.length ? "end" : "syntax";
    expect(scanned(text)).toEqual({ kind, line: 1, column: position + 1 });
  });

  test("has lines and columns that count from 1", () => {
    expect(scanned("{\n  x")).toMatchObject({ line: 2, column: 3 });
  });

  test("exists exactly if JSON.parse refuses the text", async () => {
    const token = fc.constantFrom(...Array.from('[]{},:" \n\\u0a1-+.eE'), "null", '"a"', "\\u00e4");
    const edits = fc.tuple(fc.json({ maxDepth: 3 }), fc.nat(), fc.nat(2), fc.array(token));
    const agrees = ([json, place, cut, tokens]: [string, number, number, string[]]): void => {
      const at = place % (json.length + 1);
      const edited = json.slice(0, at) + tokens.slice(0, 2).join("") + json.slice(at + cut);
      for (const text of [edited, tokens.join("")].map((one) => Buffer.from(one).toString())) {
        const result = scanned(text);
        expect(isShortJson(Buffer.from(text))).toBe(typeof result === "string");
        if (typeof result === "string") expect(JSON.parse(result)).toEqual(JSON.parse(text));
        else expect(() => JSON.parse(text) as unknown).toThrow();
      }
    };
    await fc.assert(fc.property(edits, agrees), { numRuns: 2000 });
  });
});

describe("the text of a message", () => {
  test("is the same as in the body", () => {
    const text = ' { "key" : "}" , "mess\\u0061ge" : 9007199254740993.10 , "headers":{"a":""} } ';
    expect(valuesOf(text)).toEqual(["9007199254740993.10"]);
    expect(valuesOf('{"message":1,"message":[2]}')).toEqual(["[2]"]);
  });

  test("is found for each element of an array, whatever the spacing", () => {
    const text = '{"messages": [ 1.0 , "a,]" ,[1,{"b":"}"}], {"c":1}, null ] }';
    expect(valuesOf(text, 5)).toEqual(["1.0", "a,]", '[1,{"b":"}"}]', '{"c":1}', "null"]);
  });

  test("is found for any value, without the space between its tokens", async () => {
    await fc.assert(
      fc.property(fc.jsonValue(), fc.constantFrom(0, 2), (message, indent) => {
        const text = JSON.stringify({ key: "", message, json: true }, null, indent);
        expect(valuesOf(text)).toEqual([JSON.stringify(message)]);
      }),
    );
  });
});

describe("large JSON", () => {
  const headers = Object.fromEntries(Array.from({ length: 20_000 }, (_, at) => [`h${at}`, ""]));

  test.each([
    ["objects", { message: Array<object>(100_000).fill({}) }],
    ["one string", { message: "ä\n😀".repeat(40_000) }],
    ["headers", { message: "", headers }],
  ])("with %s is read in many steps", (_, body) => {
    const text = JSON.stringify(body);
    expect([...parsed(text)].length).toBeGreaterThan(text.length / 40_000);
    const [record] = recordsIn(finish(parsed(text)).request.records, 1);
    expect(record && JSON.parse(recordJson(record))).toMatchObject(body);
  });

  test.each([
    ["text", { value: Buffer.from("a😀\u0001ä".repeat(50_001)).subarray(5) }],
    ["headers", { value: Buffer.alloc(0), headers: { ...headers, '"': "\n", 7: "" } }],
    ["bytes", { value: Buffer.alloc(400_001, 255) }],
    ["JSON", { value: Buffer.from(`[${"{ },".repeat(100_000)}0]`), json: true }],
    ["false JSON", { value: Buffer.from("[".repeat(400_000)), json: true }],
  ])("is written in many steps for %s", (_, content) => {
    for (const record of recordsIn(encodeRecords([{ ...content, key: "k" }]), 1)) {
      expect([...recordJsonInSteps(record)].length).toBeGreaterThan(4);
      const text = Buffer.concat(finish(recordJsonInSteps(record))).toString();
      expect(text === recordJson(record)).toBe(true);
    }
  });

  test("isn't overtaken by the next append on its connection", async () => {
    const gateway = await startGateway();
    const post = (type: string, body: string): string =>
      `POST /Data HTTP/1.1\r\nHost: a\r\nContent-Type: ${type}\r\n` +
      `Content-Length: ${body.length}\r\n\r\n${body}`;
    const client = new RawClient(gateway.port).send(
      post("application/json", `{"message":"first"${" ".repeat(1_000_000)}}`) +
        post("text/plain", "second") +
        post("application/json", '{"message":"third"}'),
    );
    await eventually(() => client.received.split(" 201 ").length === 4, "all are answered");
    client.socket.destroy();
    const messages = ["first", "second", "third"].map((message) => ({ message }));
    expect(await jsonOf(await call(gateway, "/Data"))).toMatchObject({ messages });
  });
});

test("a string may not contain any unescaped control character", () => {
  for (let code = 0; code < 0x20; code += 1)
    expect(scanned(`"${String.fromCharCode(code)}"`)).toEqual({
      kind: "syntax",
      line: 1,
      column: 2,
    });
});
