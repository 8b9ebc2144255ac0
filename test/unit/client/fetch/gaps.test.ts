/** A loop over HTTP never passes a record that a server has left out. */
import { expect, test } from "vitest";

import { linesOf, openDesk, shown, watchLoop } from "./http-desk.js";

test.each([true, false])("a loop asks another server for a gap (follow: %s)", async (follow) => {
  const { client, next } = openDesk();
  const loop = watchLoop(client.consume({ from: 0, follow }));
  await (await (await next()).stream()).write(linesOf(0, 2, 3));
  expect(loop.offsets).toEqual([0]);
  const again = await next(100);
  expect(again).toMatchObject({ line: "b GET /Data", query: { from: "1" } });
  await (await again.stream()).write(linesOf(0, 1, 2));
  await (await next()).answer(shown(0));
  expect(loop).toMatchObject({ offsets: [0, 1, 2], isDone: false });
});

test("a loop throws if every server has the gap", async () => {
  const { client, next } = openDesk();
  const loop = watchLoop(client.consume({ from: 0, follow: true }));
  for (let nth = 0; nth < 10; nth += 1) await (await (await next(1000)).stream()).write(linesOf(2));
  expect(loop).toMatchObject({
    offsets: [],
    error: { code: "internal", message: "The server left out the records from 0 to 1." },
  });
});
