/** Which answers are sent with gzip, and that they have the same content. */
import { once } from "node:events";
import { request } from "node:http";
import type { IncomingMessage } from "node:http";
import { buffer } from "node:stream/consumers";
import { gunzipSync } from "node:zlib";

import { expect, test } from "vitest";

import { gzipPreference } from "../../../src/http/request/accept.ts";
import { compressed, shouldCompress } from "../../../src/http/response/gzip.ts";
import { startGateway } from "./harness.ts";

async function start() {
  const gateway = await startGateway();
  for (let nth = 0; nth < 20; nth += 1) {
    gateway.node.add({ value: Buffer.from(`record ${nth} é `.repeat(200)) });
  }
  return async (target: string, headers: Record<string, string> = {}, method = "GET") => {
    const sent = request(`${gateway.url}${target}`, { headers, method }).end();
    const [answer] = (await once(sent, "response")) as [IncomingMessage];
    return { headers: answer.headers, body: await buffer(answer) };
  };
}

const gzip = { "accept-encoding": "gzip" };

test("a page is compressed if the caller asks, and HEAD has the same headers", async () => {
  const ask = await start();
  const plain = await ask("/Data");
  const packed = await ask("/Data", gzip);
  const vary = "Accept, Accept-Encoding";
  expect([plain.headers["content-encoding"], plain.headers.vary]).toEqual([undefined, vary]);
  expect(gunzipSync(packed.body)).toEqual(plain.body);
  expect(packed.body.length).toBeLessThan(plain.body.length / 10);
  const headers = { vary, "content-encoding": "gzip", "content-length": `${packed.body.length}` };
  expect(packed.headers).toMatchObject(headers);
  expect(await ask("/Data", gzip, "HEAD")).toMatchObject({ headers, body: Buffer.alloc(0) });
});

test("short pages, records with a tag, and streams stay as they are", async () => {
  const ask = await start();
  for (const [target, accept] of [
    ["/Data?from=latest", "*/*"],
    ["/Data?offset=0", "*/*"],
    ["/Data", "application/x-ndjson"],
  ] as const) {
    const { headers, body } = await ask(target, { ...gzip, accept });
    expect([headers["content-encoding"], headers.vary]).toEqual([undefined, "Accept"]);
    expect(body).toEqual((await ask(target, { accept })).body);
  }
});

test.each([
  ["gzip", "wanted"],
  ["X-GZIP ; q=0.1, br;q=0", "wanted"],
  ["gzip, identity;q=0.5", "wanted"],
  ["gzip, deflate", "accepted"],
  ["*", "accepted"],
  ["", "refused"],
  ["br", "refused"],
  ["gzip;q=0.000, *", "refused"],
  ["gzip;q=0.5, identity", "refused"],
  ["gzip;q=nonsense", "refused"],
])("with Accept-Encoding: %s, gzip is %s", (header, wish) => {
  expect(gzipPreference(header)).toBe(wish);
});

test.each([
  ["192.0.2.1", {}, true],
  ["127.0.0.1", {}, false],
  ["::ffff:127.0.0.1", {}, false],
  ["::1", {}, false],
  ["127.0.0.1", { "x-forwarded-for": "192.0.2.1" }, true],
])("for fetch from %s with the headers %j, gzip pays: %s", (remoteAddress, more, pays) => {
  const headers = { "accept-encoding": "gzip, deflate", ...more };
  const request: unknown = { headers, socket: { remoteAddress } };
  expect(shouldCompress(request as IncomingMessage)).toBe(pays);
});

test("a page stays plain if it hardly shrinks, or if too many pages wait", async () => {
  const { signal } = new AbortController();
  const everyByte = Buffer.from(Array.from({ length: 256 }, (_, byte) => byte));
  expect(await compressed(everyByte, signal)).toBeUndefined();
  const pages = Array.from({ length: 40 }, async () =>
    compressed(Buffer.alloc(2000), new AbortController().signal),
  );
  expect((await Promise.all(pages)).filter((page) => page === undefined)).toHaveLength(6);
});
