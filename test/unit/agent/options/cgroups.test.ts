/** Which limit of which cgroup counts as the memory of a container. */
import { expect, test } from "vitest";

import { hardLimitBytes } from "../../../../src/agent/options/cgroups.ts";

const none = "9223372036854771712";
const hard = "memory/memory.limit_in_bytes";

test.each<[string, string, Record<string, string>]>([
  ["its own", "0::/a/b", { "a/b/memory.max": "2000", "a/memory.max": "3000" }],
  ["a parent's", "0::/a/b", { "a/b/memory.max": "max", "a/memory.max": "2000" }],
  ["a namespace's", "0::/", { "memory.max": "2000", "memory.high": "100" }],
  ["not a reservation", "4:memory:/", { [hard]: "2000", "memory/memory.soft_limit_in_bytes": "1" }],
  ["the root's if the path is hidden", "0::/\n4:cpu,memory:/docker/a", { [hard]: "2000" }],
  [
    "a hidden parent's",
    "4:memory:/",
    { [hard]: none, "memory/memory.stat": "rss 1\nhierarchical_memory_limit 2000" },
  ],
])("the limit is %s", (_, groups, files) => {
  const read = (path: string): string =>
    path === "/proc/self/cgroup" ? groups : (files[path.replace("/sys/fs/cgroup/", "")] ?? "");
  expect(hardLimitBytes((path) => `${read(path)}\n`)).toBe(2000);
});

test("a system without cgroups has no limit", () => {
  expect(hardLimitBytes(() => "")).toBe(Infinity);
});
