/**
 * A restarted node reports that it's ready only after it has caught up with the others. It then
 * deletes the files left by an unfinished snapshot transfer.
 */
import { expect, test } from "vitest";

import { nodeOptions } from "../../../src/agent/options/options.ts";
import { encodeRecords } from "../../../src/common/record.ts";
import { SeededRandom } from "../../../src/testing/seeded-random.ts";
import { SimulatedNetwork } from "../../../src/testing/simulated/network.ts";
import { SimulatedNode } from "../../../src/testing/simulated/node.ts";
import { Simulation } from "../../../src/testing/simulation.ts";
import { quickDisk } from "../storage/simulated.ts";

test.each([
  ["from the log", 64 * 1024 * 1024],
  ["from a snapshot", 0],
])("a restarted node isn't ready until it has caught up %s", async (_, keepBytes) => {
  const simulation = new Simulation(setImmediate);
  const network = new SimulatedNetwork(simulation, new SeededRandom(3));
  const nodes = [1, 2, 3].map((ordinal) => {
    const name = `n${String(ordinal)}`;
    const join = ordinal === 1 ? [] : ["n1:81"];
    const given = { nodeName: name, httpAddr: `${name}:80`, rpcAddr: `${name}:81`, join };
    const options = {
      ...nodeOptions({ ...given, diskFreeBytesMin: 0 }, "host"),
      raftLogFileBytes: 64 * 1024,
      checkpointBytes: 64 * 1024,
      segmentBytes: 64 * 1024,
      raftLogKeepBytes: keepBytes,
    };
    return new SimulatedNode({
      simulation,
      network,
      options,
      disk: quickDisk(ordinal),
      random: new SeededRandom(4 + ordinal),
      onFailed: (_node, error) => {
        throw error;
      },
    });
  });
  const [first, , third] = nodes;
  for (const node of nodes) node.start();
  const voters = (): number => first?.life?.core.replica.status().configuration.voters.length ?? 0;
  const isReady = (): boolean => third?.life?.core.cluster.readiness().ready === true;
  await simulation.run(() => voters() === 3 && isReady());
  let hasStopped = false;
  void third?.stop().then(() => (hasStopped = true));
  await simulation.run(() => hasStopped);
  const count = 400;
  for (let at = 0; at < count; at += 1) {
    let isDone = false;
    const records = encodeRecords([{ value: Buffer.alloc(1000, at) }]);
    void first?.life?.core.log.produce({ records }).then(() => (isDone = true));
    await simulation.run(() => isDone);
  }
  const disk = third?.disk;
  await disk?.makeDirectory("incoming");
  await (await disk?.create("incoming/00000000000000000000.log"))?.close();
  third?.start();
  await simulation.run(isReady);
  expect(third?.life?.core.log.bounds().endOffset).toBe(count);
  const untilMs = simulation.nowMs + 5000;
  await simulation.run(() => simulation.nowMs > untilMs);
  expect(await third?.disk.list("")).not.toContain("incoming");
});
