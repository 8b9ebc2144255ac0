/** An append over HTTP asks the node for the same terms, whatever type its value has. */
import { expect, onTestFinished, test, vi } from "vitest";

import { HttpClient, json } from "../../../../src/client/http.js";
import type { HttpProduceOptions } from "../../../../src/client/http.js";
import { decodeRecord } from "../../../../src/common/record.js";
import type { AppendRequest } from "../../../../src/service/api.js";
import { startGateway } from "../../http/harness.js";
import { MemoryLog } from "../../http/memory-services.js";
import { HandClock } from "../hand-clock.js";

const terms: readonly (readonly [HttpProduceOptions, Partial<AppendRequest>])[] = [
  [{}, {}],
  [{ expectedOffset: 0 }, { expectedOffset: 0 }],
  [{ expectedOffset: 7 }, { expectedOffset: 7 }],
  [{ ifUnchanged: { "a&b=ä": null } }, { ifUnchanged: [{ key: "a&b=ä", lastOffset: null }] }],
  [{ ifUnchanged: { a: 0 } }, { ifUnchanged: [{ key: "a", lastOffset: 0 }] }],
  [{ w: "majority" }, {}],
  [
    { w: "all", timeoutMs: 4000 },
    { writeConcern: "all", timeoutMs: 3500 },
  ],
  [
    { w: 2, timeoutMs: 800 },
    { writeConcern: 2, timeoutMs: 600 },
  ],
  [{ key: "" }, {}],
  [{ key: "a&b=ä", headers: { "x&y=": "1&2=ä", empty: "" } }, {}],
];

test.each(terms)("an append with %j", async (options, asked) => {
  const produce = vi.spyOn(MemoryLog.prototype, "produce");
  onTestFinished(() => produce.mockRestore());
  const { url } = await startGateway();
  // The test doesn't move the clock, so the time that is left is exactly known.
  const client = new HttpClient({ servers: [url], clock: new HandClock() });
  onTestFinished(() => client.close());
  for (const value of ["x", json({ a: 1 }), new Uint8Array([0xff, 0])]) {
    produce.mockClear();
    // The log may refuse the append. Only the request matters here.
    await client.produce(value, options).catch(() => undefined);
    const [[request] = []] = produce.mock.calls;
    const { records = Buffer.alloc(0), producer, ...rest } = request ?? {};
    expect(rest).toEqual(asked);
    expect(producer).toBeDefined();
    const { key, headers } = decodeRecord(records, 0);
    expect({ key, headers }).toEqual({ key: options.key, headers: options.headers });
  }
});
