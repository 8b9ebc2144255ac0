/**
 * A program that server.test.ts runs as a separate process. It starts a server, relays an append,
 * closes everything, and prints which sockets and timers are left. It only exits if nothing keeps
 * it running.
 */
import { encodeRecords } from "../../../src/common/record.ts";
import { systemBudget, systemClock } from "../../../src/common/system.ts";
import { GrpcPeerCalls } from "../../../src/rpc/peer/peer-calls.ts";
import { RpcServer } from "../../../src/rpc/server/server.ts";
import { MemoryLog } from "../../support/memory-log.ts";
import { servicesOf } from "../service/calls.ts";
import { ClusterWorld } from "../service/cluster-world.ts";

const log = new MemoryLog();
const services = servicesOf(new ClusterWorld({ clock: systemClock }), {
  logs: { records: () => log },
});
const silent = { info: () => undefined, warn: () => undefined, error: () => undefined };
const options = { recordBytesMax: 1000, streamsMax: 10 };
const server = new RpcServer({
  budget: systemBudget,
  ...services,
  clock: systemClock,
  logger: silent,
  options,
});
const { port } = await server.listen("127.0.0.1", 0);
const rpcAddr = `127.0.0.1:${port}`;
const calls = new GrpcPeerCalls({ clock: systemClock });
const { member } = await calls.identify(rpcAddr);
const records = encodeRecords([{ value: Buffer.from("a") }]);
const { offset } = await calls.produce({ ...member, rpcAddr }, { records });
await calls.close();
await server.close();
// A handle leaves the list at the end of the turn in which it was closed.
await new Promise((resolve) => {
  setImmediate(() => setImmediate(resolve));
});
const kinds = /^(TCP|HTTP2|Timeout)/;
const left = process.getActiveResourcesInfo().filter((kind) => kinds.test(kind));
const said = left.length === 0 ? "none" : left.join(", ");
process.stdout.write(`produced at ${offset}, sockets and timers left: ${said}\n`);
