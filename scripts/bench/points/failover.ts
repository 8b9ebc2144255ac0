/**
 * `npm run bench -- --set failover`: the time from a signal to the leader until a later write is
 * acknowledged. Writes don't wait for each other, so no client's timeout or backoff is measured.
 */
import { TestCluster } from "../../../test/support/cluster/harness.ts";
import { ask, post } from "../../../test/support/cluster/http-client.ts";
import type { Answer } from "../../../test/support/cluster/http-client.ts";
import { briefly, median, until } from "../../../test/support/cluster/poll.ts";
import { EtcdCluster } from "../etcd/cluster.ts";
import type { BenchOptions } from "../options.ts";

const message = "a".repeat(128);
const put = { method: "POST", body: JSON.stringify({ key: btoa("key"), value: btoa(message) }) };

export async function measureFailover(
  { peer, rounds, within, timing }: BenchOptions,
  say: (line: string) => void,
): Promise<object> {
  if (peer !== undefined && peer !== "etcd") throw new Error("--set failover only has --peer etcd");
  const failover: Record<string, number[]> = {};
  for (const signal of ["SIGKILL", "SIGSTOP"]) {
    for (let round = 0; round < rounds; round += 1) {
      for (const name of peer === undefined ? ["proglog"] : ["proglog", peer]) {
        const cluster = await (name === peer
          ? EtcdCluster.start(within)
          : TestCluster.start({ within }));
        const ms = await pauseMs(cluster, signal, timing.warmUpMs).finally(async () =>
          cluster.close(),
        );
        (failover[`${name} after ${signal}`] ??= []).push(Math.round(ms));
      }
    }
  }
  for (const [name, all] of Object.entries(failover)) {
    say(`${name}: median pause ${median(all)} ms (${all.join(", ")})`);
  }
  return { failover };
}

async function pauseMs(
  cluster: TestCluster | EtcdCluster,
  signal: string,
  warmUpMs: number,
): Promise<number> {
  const write = async (at: number): Promise<Answer> =>
    cluster instanceof EtcdCluster
      ? ask(`http://${cluster.addressOf(at)}/v3/kv/put`, put)
      : post(cluster.node(at).httpUrl, { message });
  const acknowledged: { sentMs: number; atMs: number }[] = [];
  let count = 0;
  const load = setInterval(() => {
    const sentMs = performance.now();
    count += 1;
    void write(count % 3).then(
      ({ status }) => status < 300 && acknowledged.push({ sentMs, atMs: performance.now() }),
      () => undefined, // Writes fail until there is a new leader.
    );
  }, 10).unref();
  await briefly(warmUpMs);
  const leader = await cluster.leader();
  process.kill("pid" in leader ? leader.pid : leader.pids.leader, signal);
  const startMs = performance.now();
  const first = await until("a write", async () =>
    acknowledged.find(({ sentMs }) => sentMs > startMs),
  );
  clearInterval(load);
  return first.atMs - startMs;
}
