/** Lists of logs for callers that may only use some of them. */
import { describe, expect, test } from "vitest";

import { everyLog, LogScope } from "../../../src/security/log-scope.ts";
import type { LogDescription, LogsRequest, LogsService } from "../../../src/service/api.ts";
import { listVisible } from "../../../src/service/logs/visible-logs.ts";

/** A service with these logs, and the requests that it got. */
function serviceWith(names: readonly string[]) {
  const requests: LogsRequest[] = [];
  const list: LogsService["list"] = async (request) => {
    requests.push(request);
    const { prefix = "", after = "", limit } = request;
    const left = names.filter((name) => name.startsWith(prefix) && name > after);
    const logs = left.slice(0, limit).map((name) => ({ name }) as LogDescription);
    return Promise.resolve({ logs, hasMore: left.length > limit });
  };
  return { service: { list } as LogsService, requests };
}

/** Asks for one page after the other, as clients do. Returns the names on each. */
async function pagesOf(
  service: LogsService,
  request: LogsRequest,
  scope: LogScope,
): Promise<string[][]> {
  const pages: string[][] = [];
  let { after = "" } = request;
  for (;;) {
    const { logs, hasMore } = await listVisible(service, { ...request, after }, scope);
    pages.push(logs.map(({ name }) => name));
    if (!hasMore) return pages;
    after = logs.at(-1)?.name ?? "";
  }
}

function scopeOf(...logs: readonly string[]): LogScope {
  return new LogScope([{ shown: "The token of orders", logs }]);
}

/** 2500 logs, which need three steps. Every hundredth belongs to the caller. */
const names = Array.from({ length: 2500 }, (_, nth) => {
  const number = String(nth).padStart(4, "0");
  return nth % 100 === 99 ? `log-${number}-mine` : `log-${number}`;
});
const mine = names.filter((name) => name.endsWith("mine"));

describe("a caller that may only use some logs", () => {
  test.each([1, 3, 5, 10, 20, 24, 25, 26, 1000])(
    "gets all of them in pages of %d",
    async (limit) => {
      const { service } = serviceWith(names);
      const pages = await pagesOf(service, { limit }, scopeOf(...mine));
      expect(pages.flat()).toEqual(mine);
      expect(pages.map(({ length }) => length)).toEqual([
        ...Array.from({ length: Math.ceil(mine.length / limit) - 1 }, () => limit),
        mine.length % limit === 0 ? limit : mine.length % limit,
      ]);
    },
  );

  test("gets only those with the prefix and after the place that it asks for", async () => {
    const { service } = serviceWith(names);
    const request = { prefix: "log-1", after: "log-1550", limit: 2 };
    expect(await pagesOf(service, request, scopeOf(...mine))).toEqual([
      ["log-1599-mine", "log-1699-mine"],
      ["log-1799-mine", "log-1899-mine"],
      ["log-1999-mine"],
    ]);
  });

  test("gets those that are far apart, even if there are thousands of others before them", async () => {
    const few = [names[1], names[1200], names[2499]] as string[];
    for (const limit of [1, 2, 3, 4]) {
      const pages = await pagesOf(serviceWith(names).service, { limit }, scopeOf(...few));
      expect(pages.flat()).toEqual(few);
    }
    const last = await pagesOf(serviceWith(names).service, { limit: 2 }, scopeOf("log-2499*"));
    expect(last).toEqual([["log-2499-mine"]]);
  });

  test("gets an empty page if none of its logs exists", async () => {
    const { service } = serviceWith(names);
    expect(await pagesOf(service, { limit: 5 }, scopeOf("other*"))).toEqual([[]]);
    expect(await pagesOf(serviceWith([]).service, { limit: 5 }, scopeOf("*"))).toEqual([[]]);
  });
});

test("a caller that may use all logs gets the pages that it asks for", async () => {
  const { service, requests } = serviceWith(names);
  const request = { prefix: "log-", after: "log-2497", limit: 1 };
  expect(await pagesOf(service, request, everyLog)).toEqual([["log-2498"], ["log-2499-mine"]]);
  expect(requests).toEqual([request, { ...request, after: "log-2498" }]);
});
