/**
 * Asks for the outcome of an append while more appends wait to be applied than nodes remember.
 */
import { expect, onTestFinished, test } from "vitest";

import { ProglogError } from "../../../../src/common/errors.ts";
import { encodeRecords } from "../../../../src/common/record.ts";
import type { Appended } from "../../../../src/replica/proposals.ts";
import type { Replica } from "../../../../src/replica/replica.ts";
import { decidedOutcome } from "../../../../src/service/records/outcome.ts";
import { producerLimits } from "../../../../src/state-machine/producers.ts";
import { ReplicaNet, append as appendTexts, until } from "../../replica/replica-net.ts";

const records = encodeRecords([{ value: Buffer.from("x") }]);

async function append(replica: Replica, key: string): Promise<Appended | ProglogError> {
  const producer = { id: `k/${key}`, sequence: 0 };
  return new Promise((resolve) => {
    replica.propose({ log: 0, records, count: 1, producer }, 60_000, resolve);
  });
}

test("never answers `never` for an append that was applied and forgotten just before the question", async () => {
  const keys = 10_000;
  const net = new ReplicaNet(2, 77, { producers: { ...producerLimits, keys } });
  onTestFinished(async () => net.close());
  const first = await net.start("n1");
  await net.leader();
  await net.start("n2");
  const [, second] = net.members;
  if (second === undefined) throw new Error("there are two nodes");
  await first.changeConfiguration({ type: "addLearner", member: second });
  await until(() => (first.status().followers[0]?.state === "replicate" ? true : undefined));
  await first.changeConfiguration({ type: "promote", id: second.id });
  // The follower's answers are late, so what is appended meanwhile waits for its commit.
  net.passes = ({ type }) => type !== "appendResponse";
  const mine = append(first, "mine");
  const others = Array.from({ length: keys }, async (_, at) => append(first, `${at}`));
  await new Promise((resolve) => setImmediate(resolve));
  const asked = decidedOutcome(
    first,
    { id: "k/mine", sequence: 0 },
    {
      timeoutMs: 60_000,
      log: 0,
    },
  );
  net.passes = () => true;
  expect(await mine).not.toBeInstanceOf(ProglogError);
  expect(await asked).toEqual({ type: "unknown" });
  await Promise.all(others);
});

test("a leader doesn't count appends that were cut from its log while another node led", async () => {
  const net = new ReplicaNet(3, 78);
  onTestFinished(async () => net.close());
  const first = await net.startVoters();
  net.cut("n1");
  const lost: Promise<unknown>[] = [];
  for (let turn = 0; turn < 15; turn += 1) {
    for (let at = 0; at < 1000; at += 1) lost.push(append(first, `${turn} ${at}`));
    await new Promise((resolve) => setImmediate(resolve));
  }
  const second = await until(() => {
    return ["n2", "n3"].map((id) => net.replica(id)).find((replica) => replica.status().isReady);
  });
  net.heal();
  await appendTexts(second, ["after"]);
  await until(() =>
    first.logs.default.endOffset === second.logs.default.endOffset ? true : undefined,
  );
  await second.transfer("n1");
  await until(() => (first.status().isReady ? true : undefined));
  const asked = decidedOutcome(
    first,
    { id: "k/unheard of", sequence: 0 },
    {
      timeoutMs: 60_000,
      log: 0,
    },
  );
  expect(await asked).toEqual({ type: "never" });
  await Promise.all(lost);
});
