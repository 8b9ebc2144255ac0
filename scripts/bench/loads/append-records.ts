/** Appends a given number of records as fast as a node takes them. */
import type { NodeProcess } from "../../../test/support/cluster/harness.js";
import { Meter } from "./load.js";
import { RpcLoad } from "./rpc-load.js";

/** Appends at least this many records of 128 B, and a few more that are in flight at the end. */
export async function appendRecords({ rpcAddr }: NodeProcess, count: number): Promise<void> {
  const load = new RpcLoad({ rpcAddr, inFlight: 1024, valueBytes: 128 });
  const meter = await new Promise<Meter>((resolve, reject) => {
    const all = new Meter(count, () => {
      resolve(all);
    });
    load.start(all).catch(reject);
  });
  await load.end();
  if (meter.failure !== undefined) throw meter.failure;
}
