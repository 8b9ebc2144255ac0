/**
 * Starts the node of `proglog-node --slots-dir`. This file gives the other files of its folder the
 * real disk, clock and nodes.
 */
import type { Dirent } from "node:fs";
import { lstat, readdir, statfs } from "node:fs/promises";
import { join, resolve } from "node:path";

import { systemClock, systemRandom } from "../../common/system.ts";
import type { Logger } from "../../observability/logger.ts";
import { asideDirectory } from "../../storage/damage.ts";
import { DiskError } from "../../storage/disk/disk.ts";
import { NodeDisk } from "../../storage/disk/node-disk.ts";
import { readIdentity } from "../../storage/identity.ts";
import { explainDeniedFile } from "../file-ownership.ts";
import { startError, startNode } from "../node.ts";
import type { StartedNode } from "../node.ts";
import { resolveAll } from "../options/addressing.ts";
import type { NodeOptions } from "../options/options.ts";
import { StartError } from "../start-error.ts";
import { refuseUntrusted } from "./file-systems.ts";
import { importNode } from "./import.ts";
import { SlotHost } from "./slot-host.ts";
import type { SlotAssignment } from "./slot-host.ts";
import { Volume } from "./volume.ts";

export function openVolume(directory: string, use: "read" | "write" = "write"): Volume {
  return new Volume({
    diskAt: (path) => new NodeDisk(join(directory, path), use),
    random: systemRandom,
  });
}

/**
 * Resolves when the first node of the process answers requests.
 *
 * @throws StartError with the cause and the remedy in one line.
 */
export async function startInSlot(
  options: NodeOptions & { readonly slotsDir: string },
  logger: Logger,
  signal: AbortSignal,
): Promise<SlotHost<StartedNode>> {
  const directory = resolve(options.slotsDir);
  const volume = openVolume(directory);
  let host: SlotHost<StartedNode> | undefined;
  try {
    await volume.diskAt("").makeDirectory("");
    refuseUntrusted(directory, process.platform, (await statfs(directory, { bigint: true })).type);
    if ((await readIdentity(volume.diskAt(""))) !== undefined) {
      const remedy = "To move it into a slot, give it as --data-dir, with another --slots-dir.";
      throw new StartError(`--slots-dir ${directory} is the directory of a node. ${remedy}`);
    }
    await importNode({ old: new NodeDisk(options.dataDir), volume, logger, signal });
    signal.throwIfAborted();
    // Guests aren't at the addresses of `--join`, so the addresses in the slots are added to those.
    const resolveJoin = async (address: string): Promise<string[]> => [
      ...(await resolveAll(address)),
      ...(address === options.join[0] ? await volume.addresses().catch(() => []) : []),
    ];
    host = new SlotHost({
      volume,
      sizes: {
        bytesOf: async (slot) => bytesIn(join(directory, slot)),
        raftLogFileBytes: options.raftLogFileBytes,
        reserveBytes: options.diskFreeBytesMin,
      },
      clock: systemClock,
      logger,
      electionTimeoutMs: options.electionTimeoutMs,
      startNode: async (assignment) => {
        const itsLogger = assignment.isGuest
          ? withFields(logger, { guest: assignment.slot })
          : logger;
        const itsOptions = optionsFor(assignment, options, directory);
        return startNode(itsOptions, itsLogger, assignment.signal, resolveJoin);
      },
    });
    await host.untilStarted(signal);
    return host;
  } catch (error) {
    await host?.close();
    throw explained(error, directory, resolve(options.dataDir));
  }
}

/** The size of a directory's files, without the damaged ones that a node has set aside. */
async function bytesIn(directory: string): Promise<number> {
  // Running nodes delete and rename files at any time, so those that have gone count as empty.
  const entries = await readdir(directory, { withFileTypes: true }).catch(() => []);
  const sizeOf = async (entry: Dirent): Promise<number> => {
    const path = join(directory, entry.name);
    if (entry.isDirectory()) return entry.name === asideDirectory ? 0 : bytesIn(path);
    return (await lstat(path).catch(() => undefined))?.size ?? 0;
  };
  return (await Promise.all(entries.map(sizeOf))).reduce((sum, bytes) => sum + bytes, 0);
}

function optionsFor(
  assignment: SlotAssignment,
  options: NodeOptions,
  directory: string,
): NodeOptions {
  const own = {
    ...options,
    dataDir: join(directory, assignment.slot, "data"),
    formation: options.formation && assignment.mayForm,
  };
  if (!assignment.isGuest) return own;
  const anyPort = (address: string): string => address.replace(/\d+$/, "0");
  return {
    ...own,
    nodeName: `guest-${assignment.slot}`.slice(0, 63),
    leaveOnTerminate: false,
    httpAddr: anyPort(options.httpAddr),
    rpcAddr: anyPort(options.rpcAddr),
    kafkaAddr: options.kafkaAddr && anyPort(options.kafkaAddr),
    probeAddr: undefined,
    advertiseHttpAddr: undefined,
    advertiseRpcAddr: undefined,
    advertiseKafkaAddr: undefined,
  };
}

function withFields(logger: Logger, more: object): Logger {
  const at = (level: keyof Logger) => (fields: object, event: string) =>
    logger[level]({ ...more, ...fields }, event);
  return { debug: at("debug"), info: at("info"), warn: at("warn"), error: at("error") };
}

function explained(error: unknown, slotsDir: string, dataDir: string): StartError {
  if (!(error instanceof DiskError)) return startError(error, dataDir);
  const denial = explainDeniedFile(slotsDir, error) ?? explainDeniedFile(dataDir, error);
  const known: Partial<Record<DiskError["fault"], string>> = {
    locked: "Another process is using the node in --data-dir. Stop it first.",
    full: `The disk of ${slotsDir} or ${dataDir} is full. Free some space, and start again.`,
  };
  const other = `Can't use ${slotsDir} or ${dataDir} (${error.message}). Check their disks.`;
  return new StartError(denial ?? known[error.fault] ?? other, { cause: error });
}
