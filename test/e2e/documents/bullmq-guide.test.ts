/** The rows of docs/guide/from-bullmq.md hold on BullMQ with a real Redis, and on a real node. */
import { mkdtempDisposable } from "node:fs/promises";
import { join } from "node:path";

import { afterAll, beforeAll, expect, test } from "vitest";

import { redisVersion, withRedis } from "../../../scripts/bench/queues/bullmq.ts";
import { root } from "../../repo/tidy/tree.ts";
import { TestCluster } from "../../support/cluster/harness.ts";
import { showLogsOnFailure } from "../../support/cluster/show-logs.ts";
import { skipWithout } from "../../support/needs.ts";
import { installIfOnline } from "../../support/on-demand.ts";
import { runRow, titles } from "./bullmq/systems.mjs";

const hasRedis = redisVersion() !== undefined;
let packages: string | undefined;
let cluster: TestCluster;
showLogsOnFailure(() => cluster);

beforeAll(async () => {
  if (!hasRedis) return;
  packages = await installIfOnline(join(root, "scripts/on-demand/peers"));
  cluster = await TestCluster.start({ nodeCount: 1 });
});

afterAll(async () => {
  await cluster?.close();
});

test.for(titles)("the guide is right about %s", async (title, context) => {
  skipWithout(context, "redis", hasRedis ? undefined : "redis-server isn't installed");
  skipWithout(context, "registry", packages === undefined ? "it can't be reached" : undefined);
  await using directory = await mkdtempDisposable(join(cluster.directory, "redis-"));
  const places = { manifest: `${packages}/package.json`, server: cluster.node(0).rpcAddr };
  const { seen, expected } = await withRedis(directory.path, async (redisPort) =>
    runRow(title, { ...places, redisPort }),
  );
  expect(seen).toStrictEqual(expected);
});
