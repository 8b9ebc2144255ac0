/** Cluster changes are still sent with the methods and messages of release 0.1.0. */
import { expect, test } from "vitest";

import type { ClusterChange } from "../../../src/common/api/cluster-change.js";
import { changeMethod } from "../../../src/wire/cluster-change.js";

const id = "n4";

test.each<readonly [ClusterChange, string, string]>([
  [{ type: "add", rpcAddr: "n4:1" }, "AddMember", "\n\x04n4:1"],
  [{ type: "remove", id }, "RemoveMember", "\n\x02n4"],
  [{ type: "promote", id }, "PromoteMember", "\n\x02n4"],
  [{ type: "demote", id }, "DemoteMember", "\n\x02n4"],
  [{ type: "leave", id }, "Leave", "\n\x02n4"],
  [{ type: "transfer", id }, "TransferLeader", "\n\x02n4"],
  [{ type: "transfer", id: undefined }, "TransferLeader", ""],
])("sends %o with %s", (change, name, bytes) => {
  const { path, requestSerialize } = changeMethod(change);
  expect(path).toBe(`/cluster.v1.ClusterService/${name}`);
  expect(requestSerialize(change).toString("latin1")).toBe(bytes);
});
