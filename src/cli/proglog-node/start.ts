/**
 * `proglog-node start`: runs one node until it's stopped or fails.
 *
 * Only log events may go to standard output.
 */
import { existsSync } from "node:fs";
import { join } from "node:path";

import type { ResolvedOptions } from "../../agent/options/option-sources.js";
import { keepingOwner } from "../../agent/owners.js";
import type { Surroundings } from "../surroundings.js";
import { runService } from "./service-life.js";

/** Runs the node, and resolves with the exit code after everything has been closed. */
export async function start(
  resolved: ResolvedOptions,
  surroundings: Surroundings,
): Promise<number> {
  const { dataDir } = resolved.values;
  const work = async (): Promise<number> => run(resolved, surroundings);
  // A new node belongs to the user that starts it.
  return existsSync(join(dataDir, "identity.json")) ? keepingOwner(dataDir, work) : work();
}

async function run(resolved: ResolvedOptions, surroundings: Surroundings): Promise<number> {
  const { values, warnings } = resolved;
  const { nodeName, logLevel, memoryBytes, shutdownTimeoutMs } = values;
  return runService(
    {
      what: "node",
      name: nodeName,
      logLevel,
      memoryBytes,
      shutdownTimeoutMs,
      warnings,
      start: async (logger, signal) => {
        const node = await surroundings.startNode(values, logger, signal);
        surroundings.tellStarter?.();
        const { id, clusterId, name, httpAddr, rpcAddr, kafkaAddr, dataDirectory } = node;
        return {
          fields: { nodeId: id, clusterId, name, httpAddr, rpcAddr, kafkaAddr, dataDirectory },
          close: async () => node.close(),
          closeFault: () => node.backupFault,
          failed: node.failed,
        };
      },
    },
    surroundings,
  );
}
