/**
 * `proglog-node gateway`: runs a REST gateway, which has no data and no vote.
 *
 * Only log events may go to standard output.
 */
import type { GatewayOptions } from "../../agent/options/gateway-options.ts";
import type { ProcessContext } from "../process-context.ts";
import { runService } from "./service-lifecycle.ts";

/** Runs the gateway until it's stopped, and resolves with the exit code. */
export async function runGateway(
  options: GatewayOptions,
  warnings: readonly string[],
  context: ProcessContext,
): Promise<number> {
  const { nodeName, join, logLevel, memoryBytes, shutdownTimeoutMs } = options;
  return runService(
    {
      what: "gateway",
      name: nodeName,
      logLevel,
      memoryBytes,
      shutdownTimeoutMs,
      warnings,
      start: async (logger) => {
        const gateway = await context.startGateway(options, logger);
        const { name, httpAddr, rpcProxyAddr } = gateway;
        return {
          fields: { name, httpAddr, rpcProxyAddr, join },
          close: async () => gateway.close(),
        };
      },
    },
    context,
  );
}
