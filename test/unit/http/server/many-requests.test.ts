/** Many requests that arrive at once start a few in each turn of the event loop. */
import { expect, test } from "vitest";

import { systemClock } from "../../../../src/common/system.ts";
import { eventually, RawClient, startGateway } from "../harness.ts";

const count = 600;

function append(at: number): string {
  const close = at === count - 1 ? "Connection: close\r\n" : "";
  const headers = `Host: a\r\nContent-Type: text/plain\r\nContent-Length: 3\r\n${close}`;
  return `POST /Data?expectedOffset=${at} HTTP/1.1\r\n${headers}\r\nabc`;
}

test("requests beyond a turn's share wait for the next turn, and keep their order", async () => {
  let held: (() => void)[] | undefined = [];
  const defer = (run: () => void): void => {
    if (held === undefined) setImmediate(run);
    else held.push(run);
  };
  const gateway = await startGateway({}, undefined, undefined, { ...systemClock, defer });
  const requests = Array.from({ length: count }, (_, at) => append(at));
  const client = new RawClient(gateway.port).send(requests.join(""));
  await eventually(() => gateway.node.endOffset > 0, "the first append");
  expect(gateway.node.endOffset).toBeLessThanOrEqual(200);
  const due = held;
  held = undefined;
  for (const run of due) run();
  expect((await client.closed()).match(/HTTP\/1\.1 201/g)).toHaveLength(count);
});

test("a health check is answered while other requests wait for their turn", async () => {
  const gateway = await startGateway({}, undefined, undefined, { ...systemClock, defer: () => 0 });
  new RawClient(gateway.port).send(Array.from({ length: count }, (_, at) => append(at)).join(""));
  await eventually(() => gateway.node.endOffset > 0, "the first append");
  const probe = "GET /livez HTTP/1.1\r\nHost: a\r\nConnection: close\r\n\r\n";
  expect(await new RawClient(gateway.port).send(probe).closed()).toContain('"live":true');
});

test.each([
  [1, "true"],
  [0.5, null],
])("with a loop that is active for %d of the time, X-Proglog-Busy is %s", async (share, header) => {
  let aheadMs = 0;
  const now = () => systemClock.now() + aheadMs;
  const clock = { ...systemClock, now, activeMs: () => share * now() };
  const { port } = await startGateway({}, undefined, undefined, clock);
  const ask = async () => (await fetch(`http://127.0.0.1:${port}/livez`)).headers;
  await ask();
  aheadMs = 1000;
  expect((await ask()).get("x-proglog-busy")).toBe(header);
});
