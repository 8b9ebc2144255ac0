/** An upload that needs longer than the usual try. */
import { expect, test } from "vitest";

import { manualHttp } from "./manual-http.ts";

test("the repeat of a large append may take the rest of the call's time", async () => {
  const { client, clock, next } = manualHttp();
  const pass = async (seconds: number): Promise<void> => {
    for (let nth = 0; nth < seconds; nth += 1) await clock.advance(1000);
  };
  const receipt = client.produce("x".repeat(1e6));
  await next();
  await pass(13);
  const repeat = await next();
  await pass(15);
  await repeat.answer({ offset: 7, timestamp: "2026-01-01T00:00:00.000Z" });
  expect(await receipt).toMatchObject({ offset: 7 });
});
