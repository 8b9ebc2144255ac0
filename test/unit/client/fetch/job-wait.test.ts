/** What `job()` tells an HTTP server about the process that waits. */
import { expect, onTestFinished, test } from "vitest";

import { HttpClient } from "../../../../src/client/http.ts";

test("a wait names its process", async () => {
  const asked: string[][] = [];
  const send: typeof fetch = async (input) => {
    const { pathname, searchParams } = new URL(input as string);
    if (!pathname.endsWith("/jobs/7")) return Response.json({ id: 1, name: "q" });
    asked.push([...searchParams.keys()]);
    return Response.json({ offset: 7, state: "dead" });
  };
  const client = new HttpClient({ servers: ["http://n1"], fetch: send });
  onTestFinished(() => client.close());
  expect(await client.queue("q").job(7, { waitMs: 60_000 })).toMatchObject({ state: "dead" });
  expect(asked).toEqual([expect.arrayContaining(["waiter", "waitedMs"])]);
});
