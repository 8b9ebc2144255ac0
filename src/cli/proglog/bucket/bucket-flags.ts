/**
 * The flags and help of `proglog bucket`, and the flags that say where a bucket is. The code of the
 * command is loaded only when it runs.
 */
import type { Options } from "yargs";

import { UsageError } from "../../../common/usage-error.ts";
import type { ProglogCommand } from "../command.ts";
import { isOn, textFlag } from "../flags.ts";
import { bucketOptions } from "./bucket-options.ts";

export const bucketFlags = {
  cluster: { ...textFlag, describe: "Id of a cluster in the bucket" },
  "bucket-endpoint": { ...textFlag, describe: "Address of the bucket's server, if it isn't AWS" },
  "bucket-region": { ...textFlag, describe: "Region of the bucket" },
  "bucket-virtual-hosted": { boolean: true, describe: "Put the bucket's name in the host name" },
} as const satisfies Readonly<Record<string, Options>>;

export const bucketCommand: ProglogCommand = {
  usage: "bucket [action] [id] [address]",
  summary: "List, check or delete backups in a bucket",
  examples: [
    ["proglog bucket list s3://name/prefix", "the available restore points"],
    ["proglog bucket check s3://name/prefix", "read and verify every object"],
    ["proglog bucket forget ID s3://name/prefix", "delete a cluster's objects"],
    ["proglog bucket base", "have the leader take a base now"],
    ["proglog bucket expire", "apply a lower --backup-keep-ms"],
  ],
  actions: ["list", "check", "forget", "base", "expire"],
  addFlags: (yargs) =>
    yargs
      .positional("action", { type: "string", describe: "list, check, forget, base or expire" })
      .positional("id", { type: "string", describe: "forget: id of the cluster" })
      .positional("address", { type: "string", describe: "The bucket, as in --bucket" })
      .option("bucket", { ...textFlag, describe: "s3://name/prefix (default: PROGLOG_BUCKET)" })
      .options(bucketFlags)
      .option("to-entry", { ...textFlag, describe: "check: an entry that the backup must reach" })
      .option("yes", { boolean: true, describe: "forget: skip the confirmation" })
      .option("force", { boolean: true, describe: "forget: even if another cluster needs it" })
      .option("json", { boolean: true, describe: "Print JSON" }),
  plan: (split) => async (session) => {
    const { action } = split;
    if (isOn(split, "force") && action !== "forget") {
      throw new UsageError("--force is only for bucket forget.");
    }
    if (action === "base" || action === "expire") {
      const { runLeaderTask } = await import("./leader-tasks.ts");
      return runLeaderTask(action, split, session);
    }
    const options = bucketOptions(split, session.context.env);
    const { runBucket } = await import("./bucket.ts");
    return runBucket(options, session);
  },
};
