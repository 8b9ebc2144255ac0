/**
 * `proglog-node start`: runs one node until it's stopped or fails.
 *
 * Only log events may go to standard output.
 */
import { existsSync } from "node:fs";
import { join } from "node:path";

import { preservingOwner } from "../../agent/file-ownership.ts";
import type { ResolvedOptions } from "../../agent/options/option-sources.ts";
import type { NodeOptions } from "../../agent/options/options.ts";
import type { RunningNode } from "../../agent/running-node.ts";
import { present } from "../../common/assert.ts";
import type { Logger } from "../../observability/logger.ts";
import type { ProcessContext } from "../process-context.ts";
import { runService } from "./service-lifecycle.ts";
import type { Started } from "./service-lifecycle.ts";

/** Runs the node, and resolves with the exit code after everything has been closed. */
export async function start(resolved: ResolvedOptions, context: ProcessContext): Promise<number> {
  context.keepFilesPrivate?.();
  const { dataDir } = resolved.values;
  const work = async (): Promise<number> => run(resolved, context);
  // A new node belongs to the user that starts it.
  return existsSync(join(dataDir, "identity.json")) ? preservingOwner(dataDir, work) : work();
}

async function run(resolved: ResolvedOptions, context: ProcessContext): Promise<number> {
  const { values, warnings } = resolved;
  const { nodeName, logLevel, memoryBytes, shutdownTimeoutMs, slotsDir } = values;
  return runService(
    {
      what: "node",
      name: nodeName,
      logLevel,
      memoryBytes,
      shutdownTimeoutMs,
      warnings,
      start: async (logger, signal) => {
        const started =
          slotsDir === undefined
            ? asService(await context.startNode(values, logger, signal))
            : await startWithSlots({ ...values, slotsDir }, logger, signal);
        context.tellStarter?.();
        return started;
      },
    },
    context,
  );
}

function asService(node: RunningNode): Started {
  const { id, clusterId, name, httpAddr, rpcAddr, kafkaAddr, dataDirectory } = node;
  const fields = { nodeId: id, clusterId, name, httpAddr, rpcAddr, kafkaAddr, dataDirectory };
  return {
    fields: { ...fields, timeZoneRules: process.versions["tz"] },
    close: async () => node.close(),
    closeFault: () => node.backupFault,
    failed: node.failed,
  };
}

async function startWithSlots(
  options: NodeOptions & { readonly slotsDir: string },
  logger: Logger,
  signal: AbortSignal,
): Promise<Started> {
  const { startInSlot } = await import("../../agent/slots/start.ts");
  const host = await startInSlot(options, logger, signal);
  return {
    fields: asService(present(host.node, "a host that has started has a node")).fields,
    close: async () => host.close(),
    closeFault: () => host.node?.backupFault,
    failed: host.failed,
  };
}
