/** A disk that is full while a snapshot is being installed only delays it (ADR-0004). */
import { afterEach, expect, test } from "vitest";

import { ReplicaNet, append, until } from "../replica-net.ts";

let net: ReplicaNet;

afterEach(async () => {
  await net.close();
});

test("a full disk only delays a snapshot that is being installed", async () => {
  net = new ReplicaNet(2, 41, { checkpointBytes: 100_000, keepBytes: 100_000 });
  await net.start("n1");
  const leader = await net.leader();
  const [, member] = net.members;
  if (member === undefined) throw new Error("there are two members");
  const learner = await net.start(member.id);
  let failure: Error | undefined;
  void learner.failed.then((error) => {
    failure = error;
  });
  await leader.changeConfiguration({ type: "addLearner", member });
  const big = "x".repeat(5000);
  const write = async (count: number): Promise<void> => {
    for (let at = 0; at < count; at += 1) await append(leader, [big]);
  };
  await write(20);
  await until(() => (learner.logs.default.endOffset === 20 ? true : undefined));

  // From here on the commit log has no room, but a snapshot's segments still do.
  let isFull = true;
  net.disk(member.id).onCall = ({ operation, path }) =>
    isFull && operation === "write" && path.startsWith("log/") ? "full" : "ok";
  await write(5);
  await until(() => (learner.logs.default.isFull ? true : undefined));
  net.cut(member.id);
  await write(300);
  await until(() => (leader.status().snapshotIndex > 100 ? true : undefined));
  net.heal();
  const room = setTimeout(() => {
    isFull = false;
  }, 3000);
  await until(() =>
    failure !== undefined || learner.logs.default.endOffset === 325 ? true : undefined,
  );
  clearTimeout(room);
  expect(failure).toBeUndefined();
  expect(learner.logs.default.endOffset).toBe(325);
}, 60_000);
