/** The job benchmark on BullMQ. Workers use the default options, apart from their concurrency. */
import { loadPeerPackage } from "../peers/load-package.mjs";
import { inBatches, newName, settings, spareJobsPerCaller, value } from "./workload.mjs";

const { Queue, Worker } = loadPeerPackage("bullmq");
const [host, port] = settings.address.split(":");
const connection = { host, port: Number(port) };
const job = () => ({ name: "job", data: value, opts: { removeOnComplete: true } });

export const rows = {
  async jobs(load) {
    const name = newName();
    const [queue] = await load.open(() => new Queue(name, { connection }), 1);
    load.supply = (count) => inBatches({ count, size: 1000 }, job, (jobs) => queue.addBulk(jobs));
    await load.supply(spareJobsPerCaller * load.inFlight);
    await load.open(() => new Worker(name, load.job, { connection, concurrency: load.depth }));
    await load.repeatJobs();
  },
};
