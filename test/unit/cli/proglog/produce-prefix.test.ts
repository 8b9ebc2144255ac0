/** Whatever fails, `proglog produce` stores a prefix of its input, and says where to continue. */
import { PassThrough } from "node:stream";

import { expect, test } from "vitest";

import { runProglog } from "../../../../src/cli/proglog/command-line.ts";
import { TestCluster } from "../../../../src/testing/index.ts";
import { surroundingsOf } from "./run-with.ts";

const modes = [
  { flags: [], lineOf: (text: string) => `${text}\n` },
  { flags: ["--expected-offset", "0"], lineOf: (text: string) => `${text}\n` },
  { flags: ["--value-json"], lineOf: (text: string) => `[${text}]\n` },
  { flags: ["--records"], lineOf: (text: string) => `{"message":"${text}"}\n` },
];

function produce(cluster: TestCluster, flags: readonly string[]) {
  const complaints: string[] = [];
  const stdin = new PassThrough();
  const client = cluster.client({ deliveryTimeoutMs: 10_000 });
  const context = { ...surroundingsOf(client, complaints, new PassThrough()), stdin };
  const running = runProglog(["produce", ...flags], context);
  const end = async () => {
    stdin.end();
    const code = await running;
    const stored: number[] = [];
    for await (const record of cluster.client().consume())
      stored.push(Number(/\d+/.exec(record.text())));
    return { code, stored, message: complaints.join() };
  };
  return { stdin, end };
}

test.each(modes)("an outage leaves no hole with $flags", async ({ flags, lineOf }) =>
  TestCluster.run({ nodes: 1, seed: 1 }, async (cluster) => {
    const { stdin, end } = produce(cluster, flags);
    const [node, reader] = [cluster.leader(), cluster.client()];
    stdin.write(lineOf("1") + lineOf("2"));
    await cluster.until(async () => (await reader.endOffset()) === 2);
    await cluster.advance(100);
    node?.crash();
    for (let number = 3; number < 15; number += 1) {
      stdin.write(lineOf(`${number}`));
      await cluster.advance(1000);
    }
    await node?.restart();
    const { code, stored, message } = await end();
    expect(stored).toEqual([1, 2]);
    expect(message).toMatch(/^Line 3: .* at line 3\.$/);
    expect(code).not.toBe(0);
  }),
);

test.each(modes)("a refused line leaves no hole with $flags", async ({ flags, lineOf }) =>
  TestCluster.run({ nodes: 1, seed: 1 }, async (cluster) => {
    const { stdin, end } = produce(cluster, flags);
    stdin.write(["1", "2", "3".repeat(1_100_000), "4", "5"].map(lineOf).join(""));
    const { code, stored, message } = await end();
    expect([code, stored]).toEqual([1, [1, 2]]);
    expect(message).toMatch(/^Line 3: .*record-too-large.* Continue at line 3\.$/);
  }),
);
