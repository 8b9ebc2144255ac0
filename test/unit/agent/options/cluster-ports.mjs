/** Prints the ports that two workers of `node:cluster` hold at the same time. */
import cluster from "node:cluster";
import { once } from "node:events";

import { bindable } from "../../../../src/agent/options/addressing.ts";

if (cluster.isPrimary) {
  const workers = [cluster.fork(), cluster.fork()];
  const messages = await Promise.all(workers.map((worker) => once(worker, "message")));
  process.stdout.write(messages.map(([port]) => port).join(" "));
  for (const worker of workers) worker.kill();
} else {
  process.send((await bindable("127.0.0.1:0")).port);
}
