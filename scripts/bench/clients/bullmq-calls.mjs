/** The row of jobs on BullMQ. Each worker has its default options, so it runs one job at a time. */
import { loadPeerPackage } from "../peers/load-package.mjs";
import { backlog, inBatches, value } from "./workload.mjs";

const { Queue, Worker } = loadPeerPackage("bullmq");

function optionsFor({ address }) {
  const [host, port] = address.split(":");
  return { connection: { host, port: Number(port) } };
}

export async function fill(_row, leader) {
  const queue = new Queue("bench", optionsFor(leader));
  const job = () => ({ name: "job", data: value, opts: { removeOnComplete: true } });
  await inBatches({ count: backlog, size: 1000, atOnce: 4 }, job, (jobs) => queue.addBulk(jobs));
  await queue.close();
}

export const rows = {
  jobs: (load, leader) =>
    load.open(() => new Worker("bench", () => load.job(), optionsFor(leader))),
};
