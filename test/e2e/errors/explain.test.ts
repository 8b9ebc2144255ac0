/**
 * Explanations on real processes: from any node over HTTP, from the command, and for a cluster that
 * has lost its quorum.
 */
import { spawnSync } from "node:child_process";
import { join } from "node:path";

import { afterAll, beforeAll, expect, test } from "vitest";

import type { Explanation } from "../../../src/common/api/cluster-status.ts";
import { TestCluster } from "../../support/cluster/harness.ts";
import type { NodeProcess } from "../../support/cluster/harness.ts";
import { ask } from "../../support/cluster/http-client.ts";
import { until } from "../../support/cluster/poll.ts";
import { showLogsOnFailure } from "../../support/cluster/show-logs.ts";

const proglogBin = join(import.meta.dirname, "../../../bin/proglog.js");

let cluster: TestCluster;
showLogsOnFailure(() => cluster);

beforeAll(async () => {
  cluster = await TestCluster.start();
});

afterAll(async () => {
  await cluster?.close();
});

async function explained(node: NodeProcess): Promise<Explanation> {
  const answer = await ask(`${node.httpUrl}/cluster/explain`);
  expect(answer.status).toBe(200);
  return answer.body as Explanation;
}

function codes({ findings }: Explanation): string[] {
  return findings.map(({ code, member }) => (member === null ? code : `${code} ${member.name}`));
}

test("a healthy cluster has no findings", async () => {
  for (const node of cluster.nodes) {
    const explanation = await until("an explanation without findings", async () => {
      const answer = await explained(node);
      return answer.findings.length === 0 ? answer : undefined;
    });
    expect(explanation.summary).toMatch(/^n\d leads in term \d+, 3 of 3 voters in contact\. Noth/);
    expect(explanation.ifStopped).toHaveLength(3);
  }
});

test("a lost member, and then a missing leader, are explained over HTTP and by the command", async () => {
  const [first, second] = await cluster.followers();
  await second?.kill9();
  const asked = first ?? cluster.node(0);
  await until("the lost member to be reported", async () => {
    const found = codes(await explained(asked));
    const wanted = [`member-silent ${second?.name ?? ""}`, "no-spare-voter"];
    return wanted.every((code) => found.includes(code)) ? true : undefined;
  });
  const leader = await cluster.leader();
  await leader.kill9();
  const lost = await until("the missing quorum to be reported", async () => {
    const explanation = await explained(asked);
    return codes(explanation).includes("no-quorum") ? explanation : undefined;
  });
  expect(lost).toMatchObject({ leader: null, source: "local" });
  const { status, stdout } = spawnSync(
    process.execPath,
    [proglogBin, "status", "--explain", "--server", asked.rpcAddr, "--no-discovery"],
    { encoding: "utf8" },
  );
  expect(status).toBe(0);
  expect(stdout).toMatch(/^No leader, 1 of 3 voters in contact\./);
  expect(stdout).toMatch(/^error: There is no leader: .*\(no-quorum\)$/m);
});
