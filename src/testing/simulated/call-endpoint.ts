/**
 * A node on the simulated network that serves calls, not only Raft messages. The type has a file of
 * its own, because calls.ts and stream.ts both import it.
 */
import type { NodeCore } from "../../agent/node-core.ts";
import type { Endpoint } from "./network.ts";

export interface CallEndpoint extends Endpoint {
  readonly core: () => NodeCore;
}
