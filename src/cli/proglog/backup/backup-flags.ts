/**
 * The flags and help of `proglog backup` and `proglog restore`. The code of these commands is
 * loaded only when one of them runs. That code needs the module `storage`, which no other command
 * uses.
 */
import { addAbortSignal } from "node:stream";

import type { Options } from "yargs";

import { UsageError } from "../../../common/usage-error.ts";
import type { BackupSink } from "../../../storage/backup-file.ts";
import { bucketFlags } from "../bucket/bucket-flags.ts";
import { isBucketAddress } from "../bucket/bucket-options.ts";
import type { Session, ProglogCommand } from "../command.ts";
import { exitCodes } from "../exit-codes.ts";
import { progressLine } from "./backup-progress.ts";
import type { BackupContext } from "./backup.ts";

const text = { string: true, nargs: 1 } as const;

const backupFlags = {
  all: { boolean: true, describe: "Copy the whole cluster, which is the default" },
  log: { ...text, describe: "Copy only this log, without its cursors and queues" },
  from: { ...text, describe: "With --log: first offset to copy (default: its start)" },
  json: { boolean: true, describe: "Print the result as JSON" },
} as const satisfies Readonly<Record<string, Options>>;

/** The values of these flags are checked like the options of a node. */
const restoreFlags = {
  "data-dir": { ...text, demandOption: true, describe: "New or empty directory for the data" },
  log: { ...text, describe: "Log to restore into (default: the saved one)" },
  replace: { boolean: true, describe: "Replace the saved cluster: clients never return to it" },
  retention: { boolean: true, describe: "Let old records expire; --no-retention keeps all" },
  "node-name": { ...text, describe: "Name of the node (default: the host name)" },
  "segment-bytes": { ...text, describe: "Segment size (default: as saved, or 64 MiB)" },
  "advertise-rpc-addr": { ...text, describe: "gRPC address of the node, if you know it" },
  "advertise-http-addr": { ...text, describe: "HTTP address of the node, if you know it" },
  until: { ...text, describe: "From a bucket: the time to restore to, such as -1h" },
  "before-entry": { ...text, describe: "From a bucket: the first entry to leave out" },
  "accept-damage": { boolean: true, describe: "From a bucket: continue without lost old segments" },
  "skip-check": { boolean: true, describe: "From a bucket: copy old segments without verifying" },
  local: { boolean: true, describe: "From a bucket: download offloaded records too" },
  "to-bucket": { ...text, describe: "From a bucket: where to copy offloaded records" },
  "dry-run": { boolean: true, describe: "From a bucket: only show what would be restored" },
  ...bucketFlags,
  json: { boolean: true, describe: "Print the result as JSON" },
} as const satisfies Readonly<Record<string, Options>>;

export const backupCommand: ProglogCommand = {
  usage: "backup <file>",
  takesLog: true,
  summary: "Copy a cluster or a log into a file",
  examples: [
    ["proglog backup monday.backup", "the whole cluster"],
    ["proglog backup - | gzip > monday.gz", "through a pipe"],
    ["proglog backup orders.backup --log orders", "one log"],
    ["proglog backup new.backup --log orders --from 5000", "from an offset"],
  ],
  addFlags: (yargs) => yargs.options(backupFlags),
  plan: (split) => async (session) => {
    const { backup, backupOptions } = await import("./backup.ts");
    const { servers, secrets, discovery, timeoutMs } = session;
    const options = { ...backupOptions(split, servers), secrets, discovery, timeoutMs };
    const output = {
      openOutput: () => outputOf(session),
      syncOutput: session.context.syncStdout,
    };
    await backup(options, { ...contextOf(session), ...output });
    return exitCodes.done;
  },
};

export const restoreCommand: ProglogCommand = {
  usage: "restore <file>",
  takesLog: true,
  summary: "Make a new cluster from a backup",
  examples: [
    ["proglog restore monday.backup --data-dir ./new", "needs no running node"],
    ["proglog restore - --data-dir ./new", "reads standard input"],
    ["proglog restore orders.backup --data-dir ./new", "adds a log"],
    ["proglog restore s3://name/prefix --data-dir ./new", "from a bucket"],
    ["proglog-node start --data-dir ./new", "starts the new cluster"],
  ],
  addFlags: (yargs) => yargs.options(restoreFlags),
  plan: (split) => async (session) => {
    const { restore, restoreOptions } = await import("./restore.ts");
    const { hostname } = session.context;
    const openInput = (): AsyncIterable<Buffer> => inputOf(session);
    const options = restoreOptions(split);
    const context = { ...contextOf(session), hostname, openInput };
    if (isBucketAddress(options.file)) {
      const { bucketRestoreOptions, restoreBucket } = await import("../bucket/restore-bucket.ts");
      const all = bucketRestoreOptions(options, split, session.context);
      await restoreBucket(all, context, session.timeoutMs);
      return exitCodes.done;
    }
    const forBuckets = [
      "until",
      "before-entry",
      "accept-damage",
      "skip-check",
      "local",
      "to-bucket",
      "dry-run",
      ...Object.keys(bucketFlags),
    ];
    const stray = forBuckets.find((flag) => flag in split);
    if (stray !== undefined)
      throw new UsageError(`--${stray} is only for a restore from a bucket.`);
    await restore(options, context);
    return exitCodes.done;
  },
};

function contextOf({ clock, output, stopping, context }: Session): BackupContext {
  const { random, writeError } = context;
  return {
    clock,
    random,
    signal: stopping,
    print: (line) => void output.line(line),
    note: (line) => writeError(`${line}\n`),
    showProgress: progressLine(context),
  };
}

/** Unlike other commands, a backup fails if its reader goes away. @throws UsageError */
function outputOf({ output, stopping, context }: Session): BackupSink {
  if (Reflect.get(context.stdout, "isTTY") === true) {
    throw new UsageError("A backup can't go to a terminal; give a file name, or add a pipe.");
  }
  return async (bytes) => {
    await output.put(bytes);
    await output.flush();
    stopping.throwIfAborted();
    if (!output.gone.aborted) return;
    const why = output.failure?.message ?? "its reader has gone away";
    throw new Error(`The backup is incomplete. Can't write to standard output: ${why}`);
  };
}

/** @throws UsageError; the reason of the stop. */
async function* inputOf({ stopping, context }: Session): AsyncGenerator<Buffer> {
  if (context.terminals.stdin) {
    throw new UsageError("A backup can't come from a terminal; give a file name, or add a pipe.");
  }
  try {
    yield* addAbortSignal(stopping, context.stdin) as AsyncIterable<Buffer>;
  } catch (error) {
    stopping.throwIfAborted();
    throw error;
  }
}
