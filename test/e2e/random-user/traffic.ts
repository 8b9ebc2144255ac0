/** Runs all users on a cluster at once, while an operator restarts its nodes. */
import { setTimeout } from "node:timers/promises";

import { Client } from "../../../src/index.ts";
import { givingWayMs } from "../../support/cluster/poll.ts";
import { clientStep } from "./client-user.ts";
import { kafkaStep } from "./kafka-user.ts";
import type { Operator } from "./operator.ts";
import { RestUser, routesOf } from "./rest-user.ts";
import type { Description, UserParts } from "./rest-user.ts";
import { must } from "./state.ts";
import { Values } from "./values.ts";

const pauseMs = 10;

/** Gives a log every feature, and then takes something away in the middle of many calls. */
async function rush(parts: UserParts, rest: RestUser, client: Client): Promise<void> {
  const { values } = parts;
  values.focus = "rush";
  const call = (method: string, below: string, body?: object) => async () =>
    rest.send({ method, path: `/logs/rush${below}` }, { body });
  const features = { keys: values.chance(0.8), compact: values.chance(0.4), tombstoneMs: 1 };
  await call("PUT", "", { ...features, retentionMs: 0, retentionBytes: 0, force: true })();
  const each = values.several(200, () => ({ key: `k${values.integer(1, 20)}` }));
  const messages = each.map(() => "r".repeat(values.pick([0, values.integer(1, 10_000)])));
  const limits = values.some(0.3, { only: "newest", activeMax: 2, startsMax: 4, deadMs: 1 });
  const setup = [
    ...values.several(4, () =>
      call("POST", "/data", { messages, each, ...values.some(0.3, { delayMs: 150 }) }),
    ),
    call("PUT", "/queues/one", limits),
    call("PUT", "/cursors/one", { offset: 0 }),
    call("PUT", "/schedules/one", { everyMs: 100, message: "tick" }),
  ];
  await Promise.all(setup.map(async (one) => one()));
  const less = values.pick([{ keys: false }, { retentionMs: 1 }, { retentionBytes: 1 }]);
  const calls = [
    ...values.several(20, () => async () => rest.step()),
    ...values.several(4, () => async () => clientStep(parts, client)),
    async () => values.chance(0.3) && kafkaStep(parts),
    call("POST", "/erasures", { key: "k1" }),
    call("POST", "/compaction", {}),
    values.pick([call("DELETE", values.pick(["", "", "/queues/one"])), call("PUT", "", less)]),
  ];
  const spreadMs = values.pick([1, 25, 250]);
  await Promise.all(calls.map(async (one) => setTimeout(values.integer(0, spreadMs)).then(one)));
}

/** Ends when the time is over, and both the operator and the tour of all routes have ended. */
export async function runTraffic(
  operator: Operator,
  { seed, ms }: Record<"seed" | "ms", number>,
): Promise<void> {
  const { cluster, tally } = operator;
  const description = await must<Description>(cluster.node(0), "GET /openapi.json");
  const ends = new Map<string, number>();
  const partsOf = (user: string): UserParts => ({
    cluster,
    tally,
    values: new Values(seed, user, ends),
  });
  const servers = cluster.nodes.map(({ rpcAddr }) => rpcAddr);
  let isOver = false;
  const repeat = async (user: string, step: typeof rush): Promise<void> => {
    const parts = partsOf(user);
    const rest = new RestUser(parts, description);
    const client = new Client({ servers, deliveryTimeoutMs: 4000, readTimeoutMs: 4000 });
    while (!isOver) {
      const startMs = performance.now();
      await step(parts, rest, client);
      await setTimeout(pauseMs + givingWayMs(performance.now() - startMs));
    }
    await tally.attempt("client close", user, async () => client.close());
  };
  const tour = async (parts: UserParts): Promise<void> => {
    const rest = new RestUser(parts, description);
    for (const route of parts.values.shuffled(routesOf(description))) await rest.step(route);
  };
  const pacing = Promise.all([
    operator.disturb(partsOf("operator").values, ms),
    tour(partsOf("tour")),
  ]);
  await Promise.all([
    pacing.finally(() => (isOver = true)),
    ...[1, 2, 3, 4].map(async (n) => repeat(`rest ${n}`, async (_, rest) => rest.step())),
    ...[1, 2].map(async (n) =>
      repeat(`client ${n}`, async (parts, _, client) => clientStep(parts, client)),
    ),
    repeat("kafka", kafkaStep),
    repeat("rush", rush),
  ]);
}
