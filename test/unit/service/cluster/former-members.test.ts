/** What a recovered cluster says about the nodes of other clusters that call it. */
import { expect, test } from "vitest";

import { FormerMembers } from "../../../../src/service/cluster/former-members.ts";
import { manualClock } from "../../storage/simulated.ts";

const self = { id: "1", name: "n1" };

test("only recent callers of a replaced cluster are reported, and not all of many", () => {
  const clock = manualClock();
  const former = new FormerMembers(clock, () => ["lost"]);
  former.hear("unrelated", { name: "x", rpcAddr: "x:1" });
  expect(former.explain(self)).toEqual([]);
  for (let nth = 0; nth < 100; nth += 1) former.hear("lost", { name: `n${nth}`, rpcAddr: "a:1" });
  const [finding] = former.explain(self);
  expect(finding).toMatchObject({ code: "former-cluster-running", severity: "error" });
  expect(finding?.detail.match(/n\d+ at a:1/g)).toHaveLength(16);
  clock.advance(30_000);
  expect(former.explain(self)).toEqual([]);
});
