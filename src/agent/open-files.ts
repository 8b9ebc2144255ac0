/**
 * Budgets the process's file descriptors (ADR-0071). Each connection takes one, and a node that
 * can't open a file of its log has to stop.
 *
 * Invariant: the shares and the reserve together stay within the limit.
 */
import { readFileSync } from "node:fs";

import type { Logger } from "../observability/logger.ts";
import { StartError } from "./start-error.ts";

/** The connections of each port, and the named logs that keep a file open. */
export type FileShares = Readonly<Record<"http" | "rpc" | "kafka" | "logs", number>>;

/**
 * For Node.js, the Raft log, the checkpoint, segments that are read, indexes by key, the spare gRPC
 * connections, and connections to members and to the bucket.
 */
const reserve = 640;
/** The reserve takes only this share of a low limit. That's enough unless many logs have keys. */
const reserveShareMax = 0.625;
const limitMin = 256;

const remedy = "Raise the limit with ulimit -n, systemd's LimitNOFILE or Docker's --ulimit nofile.";

/** The cause and the remedy for an error that `isOutOfFiles` recognizes. */
export const outOfFilesText = `The process or its host has too many open files. ${remedy}`;

/** True if the error, or one of its causes, says that no more files can be opened. */
export function isOutOfFiles(error: unknown): boolean {
  if (!Error.isError(error)) return false;
  // LevelDB has only the system's message.
  return /\bE[MN]FILE\b|Too many open files/.test(error.message) || isOutOfFiles(error.cause);
}

/**
 * Lowers the wanted numbers until they fit the limit, and warns if it has to.
 *
 * @throws StartError if the limit is too low to run at all.
 */
export function shareOpenFiles(
  wanted: FileShares,
  logger: Pick<Logger, "warn">,
  limit = openFilesLimit(),
): FileShares {
  const connections = wanted.http + wanted.rpc + wanted.kafka;
  const needed = reserve + wanted.logs + connections;
  if (limit >= needed) return wanted;
  if (limit < limitMin) {
    const needs = `proglog needs at least ${limitMin}, and can use ${needed}`;
    throw new StartError(`The limit on open files is ${limit}, but ${needs}. ${remedy}`);
  }
  const free = limit - Math.min(reserve, Math.ceil(limit * reserveShareMax));
  const logs = Math.min(wanted.logs, Math.floor(free / 3));
  // Each of the three ports rounds up, so that none is left without connections.
  const fit = (count: number): number =>
    Math.min(count, Math.ceil((count * (free - logs - 3)) / connections));
  const shares = { http: fit(wanted.http), rpc: fit(wanted.rpc), kafka: fit(wanted.kafka), logs };
  logger.warn({ limit, needed, ...shares }, "open-files-limited");
  return shares;
}

/** Node.js has already raised the soft limit as far as it may. */
function openFilesLimit(): number {
  try {
    const limits = readFileSync("/proc/self/limits", "latin1");
    return Number(/^Max open files +(\d+)/m.exec(limits)?.[1] ?? Infinity);
  } catch {
    // Only Linux has this file.
    return Infinity;
  }
}
