/**
 * Reads where a bucket is, and what `proglog bucket` should do, from the command line and the
 * environment.
 */
import type { BucketLocation } from "../../../agent/bucket/open-bucket.ts";
import { UsageError } from "../../../common/usage-error.ts";
import type { SplitArguments } from "../../proglog-node/node-flags.ts";
import { integerOf, isOn, textOf, textsOf } from "../flags.ts";
import type { ProglogContext } from "../process-context.ts";

export interface BucketOptions {
  readonly action: "list" | "check" | "forget";
  readonly place: BucketLocation;
  readonly clusterId: string | undefined;
  readonly toEntry?: number | undefined;
  readonly isConfirmed: boolean;
  readonly isForced?: boolean | undefined;
  readonly json: boolean;
}

type Env = ProglogContext["env"];

/** True for what is meant as the address of a bucket, even if it's a wrong one. */
export function isBucketAddress(text: string): boolean {
  return /^s3:\/\//i.test(text);
}

/** A node reads the same variables, so that the commands need no flags where a node runs. */
export function bucketLocationOf(address: string, split: SplitArguments, env: Env): BucketLocation {
  const endpoint = textOf(split, "bucket-endpoint") ?? variable(env, "PROGLOG_BUCKET_ENDPOINT");
  const region = textOf(split, "bucket-region") ?? variable(env, "PROGLOG_BUCKET_REGION");
  return { address, endpoint, region, isVirtualHosted: isVirtualHosted(split, env) };
}

function isVirtualHosted(split: SplitArguments, env: Env): boolean {
  if (split["bucket-virtual-hosted"] !== undefined) return isOn(split, "bucket-virtual-hosted");
  const given = variable(env, "PROGLOG_BUCKET_VIRTUAL_HOSTED") ?? "false";
  if (given === "true" || given === "false") return given === "true";
  throw new UsageError("PROGLOG_BUCKET_VIRTUAL_HOSTED takes true or false.");
}

function variable(env: Env, name: string): string | undefined {
  return env[name] === "" ? undefined : env[name];
}

/** No error shows a word, because an address may have credentials. @throws UsageError */
export function bucketOptions(split: SplitArguments, env: Env): BucketOptions {
  const { action = "list" } = split;
  if (action !== "list" && action !== "check" && action !== "forget") {
    throw new UsageError("Unknown action for bucket; use list, check, forget, base or expire.");
  }
  const words = [...textsOf(split, "id"), ...textsOf(split, "address")];
  const addresses = [...words.filter(isBucketAddress), ...textsOf(split, "bucket")];
  const ids = [...words.filter((word) => !isBucketAddress(word)), ...textsOf(split, "cluster")];
  const [address = variable(env, "PROGLOG_BUCKET")] = addresses;
  if (address === undefined || addresses.length > 1) {
    throw new UsageError(`bucket ${action} needs one address, such as s3://name/prefix.`);
  }
  if (ids.length > 1 || (action === "forget" && ids.length === 0)) {
    throw new UsageError(`bucket ${action} takes the id of one cluster.`);
  }
  const toEntry = integerOf(split, "to-entry", { min: 1, max: Number.MAX_SAFE_INTEGER });
  if (toEntry !== undefined && action !== "check") {
    throw new UsageError("--to-entry is only for bucket check.");
  }
  const isForced = isOn(split, "force");
  const flags = { toEntry, isForced, isConfirmed: isOn(split, "yes"), json: isOn(split, "json") };
  return { action, place: bucketLocationOf(address, split, env), clusterId: ids[0], ...flags };
}
