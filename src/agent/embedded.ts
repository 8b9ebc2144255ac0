/**
 * Starts the node of a program from the options that the program gives. The library loads this
 * module only then, so a program that only has a client loads nothing of a node (ADR-0026).
 */
import { hostname } from "node:os";

import { guardedLogger, silentLogger } from "../observability/logger.ts";
import { startNode } from "./node.ts";
import { readAccess } from "./options/access-file.ts";
import { containerMemoryBytes } from "./options/memory.ts";
import { refuseExposure } from "./options/open-server.ts";
import type { GivenOptions, NodeOptions } from "./options/options.ts";
import { nodeListeners, nodeOptions } from "./options/options.ts";
import type { RunningNode } from "./running-node.ts";

interface Started {
  readonly node: RunningNode;
  /** The node's own token and certificate. */
  readonly secrets: Partial<Pick<NodeOptions, "tlsCa" | "tlsCert" | "tlsKey">> & {
    readonly token: string | undefined;
  };
}

/** Checks the options, and starts the node. @throws UsageError, StartError */
export async function startEmbedded(given: GivenOptions, logger = silentLogger): Promise<Started> {
  const { memoryBytes = containerMemoryBytes() } = given;
  const options = nodeOptions({ ...given, memoryBytes }, hostname());
  refuseExposure(options, nodeListeners, (key) => key);
  const { accessFile, tls, tlsCa, tlsCert, tlsKey } = options;
  const token = readAccess(accessFile, { requiresTls: tls === "require" })?.nodeToken;
  const secrets = tls === "off" ? { token } : { token, tlsCa, tlsCert, tlsKey };
  return { node: await startNode(options, guardedLogger(logger)), secrets };
}
