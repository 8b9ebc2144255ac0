/** A restored cluster may have another job at the offset that a lease of the lost cluster names. */
import { expect, test } from "vitest";

import { present } from "../../../src/common/assert.ts";
import type { BucketCluster } from "../../support/bucket-cluster.ts";
import { startSource } from "./bucket/source.ts";

const place = { log: "orders", name: "packers", worker: "w1" };

async function queuesOf({ cluster }: BucketCluster) {
  await cluster.client().endOffset();
  return present(cluster.leader()?.life, "there is a leader").core.queues;
}

async function leaseOfNewJob(made: BucketCluster, text: string): Promise<string> {
  await made.cluster.client().log(place.log).produce(text);
  const queues = await queuesOf(made);
  const { jobs } = await made.time.wait(queues.take({ ...place, max: 1, waitMs: 1000 }));
  return present(jobs[0], "the job is given out").lease;
}

test.each([0, 1])("an old lease finishes no job after a restore and %d restarts", async (count) => {
  const source = await startSource();
  await source.client.log(place.log).queue(place.name, { create: true }).status();
  const untilMs = await source.mark();
  const old = await leaseOfNewJob(source, "lost");
  await source.mark();
  const heir = await source.revive({ untilMs });
  const own = await leaseOfNewJob(heir, "new");
  if (count > 0) {
    await heir.cluster.node("n1").stop();
    await heir.cluster.node("n1").restart();
  }

  const queues = await queuesOf(heir);
  const finish = async (lease: string) => {
    const { lost } = await heir.time.wait(queues.settle({ ...place, done: [lease] }));
    const { done } = await heir.client.log(place.log).queue(place.name).status();
    return { lost, done };
  };
  expect(await finish(old)).toEqual({ lost: [old], done: 0 });
  expect(await finish(own)).toEqual({ lost: [], done: 1 });
});
