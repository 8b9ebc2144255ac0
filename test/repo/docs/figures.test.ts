/** The README's figures are those of docs/internals/performance.md, the bad ones too. */
import { expect, test } from "vitest";

import { read } from "../tidy/tree.ts";
import { tablesOf } from "./tables.ts";

const tables = tablesOf("docs/internals/performance.md");
const readme = read("README.md").replace(/\s+/g, " ");

/** The cells of the row that starts with `name`, in the table with this first heading. */
function rowOf(firstHeading: string, name: string): readonly string[] {
  const table = tables.find(({ header }) => header[0] === firstHeading);
  return table?.rows.find(([first]) => first?.startsWith(name)) ?? expect.unreachable(name);
}

test("the README's table has the figures against etcd", () => {
  const [, , single, batched] = rowOf("system", "etcd");
  const [, failoverMs, , failover] = rowOf("the leader is", "killed");
  expect(tablesOf("README.md")[0]?.rows.map((row) => row.slice(1))).toEqual([
    [`${rowOf("point", "gRPC 128 B × 1")[1]}/s`, `${single}× its rate`],
    [`${rowOf("point", "gRPC 128 B × 1024")[1]}/s`, `${batched}× its concurrent puts`],
    [`${failoverMs} ms`, `${failover}× its time`],
  ]);
});

test("the README has both ratios against Redis", () => {
  const [, , single, batched] = rowOf("system", "Redis");
  expect(readme).toContain(`${single} times the rate of Redis`);
  expect(readme).toContain(`Batches reach ${batched} times`);
});

test("the README has both ratios against BullMQ", () => {
  const rateOf = (name: string): number => Number(rowOf("queue", name)[2]?.replace(/\s/g, ""));
  const ratio = rateOf("proglog") / rateOf("BullMQ");
  expect(readme).toContain(`${ratio.toFixed(1)} times as many empty jobs`);
  expect(readme).toContain(`workers reach ${rowOf("200 clients", "jobs")[4]?.split(" ")[0]} times`);
});

test("the README has the figures for cloud disks", () => {
  const rateOf = (name: string): string | undefined => rowOf("calls per second", name)[1];
  expect(readme).toContain(`takes ${rowOf("time of a call, in ms", "appends")[2]} ms`);
  expect(readme).toContain(`appends reach ${rateOf("256 appends")} a second`);
  expect(readme).toContain(`reach ${rateOf("256 transactions")} a second`);
  const [least, most] = ["a hot key, 10 clients", "a hot key, 3 clients"].map(rateOf);
  expect(readme).toContain(`only ${least} to ${most} on one hot key`);
});

test("the README has at most 1000 words", () => {
  expect(readme.trim().split(" ").length).toBeLessThanOrEqual(1000);
});
