/**
 * Reads and completes the options of a node. Everything that is known about a single option comes
 * from its row in option-table.ts.
 *
 * Options that pass these checks are valid, each by itself and all together. The code that gets
 * them doesn't check them again.
 */
import type { Milliseconds } from "../../common/time-values.ts";
import { checkBucketEndpoint, checkVirtualHost } from "../bucket/address.ts";
import { readValue, valueText, withDefaults } from "./option-kinds.ts";
import type { ValueOf, ValuesOf } from "./option-kinds.ts";
import { optionTable } from "./option-table.ts";
import { UsageError } from "../../common/usage-error.ts";

/** The options of a node, and the file that some of them came from. */
export type OptionValues = ValuesOf<typeof optionTable>;

/** Options that only the command has. A program's node can't use them. */
export const commandKeys = ["config", "slotsDir", "rpcProxyAddr"] as const;

/** The options of a node. docs/reference/options.md describes each of them. */
export type NodeOptions = Omit<OptionValues, (typeof commandKeys)[number]>;

/** The options as a program passes them. A length of time may be a `Temporal.Duration`. */
export type GivenOptions = {
  readonly [Key in keyof NodeOptions]?: (typeof optionTable)[Key]["kind"] extends "duration"
    ? NodeOptions[Key] | Milliseconds
    : NodeOptions[Key];
};

export type OptionKey = keyof OptionValues;

/** The options with the addresses that a node listens on. */
export const nodeListeners = ["httpAddr", "rpcAddr", "kafkaAddr", "probeAddr"] as const;
/** The same for a gateway. */
export const gatewayListeners = ["httpAddr", "rpcProxyAddr", "probeAddr"] as const;
export type ListenerKey = (typeof nodeListeners | typeof gatewayListeners)[number];

/** The largest value that `--max-record-bytes` can have. */
export const [, recordBytesLimit] = optionTable.maxRecordBytes.range;

/** All keys, in the order of docs/reference/options.md. */
export const optionKeys = Object.keys(optionTable) as readonly OptionKey[];

/** `electionTimeoutMs` → `election-timeout-ms`. */
export function flagOf(key: string): string {
  return key.replace(/[A-Z]/g, (letter) => `-${letter.toLowerCase()}`);
}

/** `electionTimeoutMs` → `PROGLOG_ELECTION_TIMEOUT_MS`. */
export function environmentNameOf(key: string): string {
  return `PROGLOG_${flagOf(key).replaceAll("-", "_").toUpperCase()}`;
}

export function isOptionKey(key: string): key is OptionKey {
  return Object.hasOwn(optionTable, key);
}

/**
 * Reads the value of one option.
 *
 * @param name Where the value was given: a flag, an environment variable or a key of the file.
 * @throws UsageError that says what is allowed.
 */
export function parseOption<K extends OptionKey>(
  key: K,
  given: unknown,
  name: string,
): NonNullable<ValueOf<(typeof optionTable)[K]>> {
  return readValue(optionTable[key], given, name);
}

/**
 * Adds the defaults to the options that were given, and checks the options that depend on others.
 *
 * @param hostname The default for the node's name.
 * @throws UsageError that names the options.
 */
export function completeOptions(given: Partial<OptionValues>, hostname: string): OptionValues {
  const values = withDefaults(optionTable, given, { ...given, hostname });
  checkRelations(values);
  return values;
}

/**
 * Checks and completes the options that a program gives to a node.
 *
 * @throws UsageError that names the option and says what is allowed.
 */
export function nodeOptions(given: GivenOptions, hostname: string): NodeOptions {
  const checked: Record<string, unknown> = {};
  for (const [key, value] of Object.entries(given)) {
    const isKnown = isOptionKey(key) && commandKeys.every((one) => one !== key);
    if (!isKnown) throw new UsageError(`There is no option ${key}.`);
    if (value !== undefined) checked[key] = parseOption(key, value, key);
  }
  return completeOptions(checked, hostname);
}

function checkRelations(values: OptionValues): void {
  const { electionTimeoutMs, heartbeatMs } = values;
  if (electionTimeoutMs < 5 * heartbeatMs) {
    throw new UsageError(
      `--election-timeout-ms (${String(electionTimeoutMs)}) must be at least 5 times ` +
        `--heartbeat-ms (${String(heartbeatMs)}). 10 times is recommended.`,
    );
  }
  if (values.kafkaAddr === undefined && values.advertiseKafkaAddr !== undefined) {
    throw new UsageError("--advertise-kafka-addr also needs --kafka-addr.");
  }
  checkDistinct(values, nodeListeners);
  checkSlots(values);
  checkTls(values);
  checkBucket(values);
  checkHoldsRecord(values, "segmentBytes", 1);
  checkHoldsRecord(values, "pendingBytesMax", 1);
  // A file of the Raft log also needs space for its header and the frame around the record.
  checkHoldsRecord(values, "raftLogFileBytes", 2);
}

function checkSlots({ slotsDir, join, bootstrap }: OptionValues): void {
  if (slotsDir === undefined || (join.length > 0 && !bootstrap)) return;
  throw new UsageError("--slots-dir needs --join, and can't be used with --bootstrap.");
}

/** @throws UsageError if two of these listeners have the same address. */
export function checkDistinct(values: OptionValues, keys: readonly ListenerKey[]): void {
  for (const key of keys) {
    const address = values[key];
    const first = keys.find((other) => values[other] === address) ?? key;
    if (first === key || address === undefined || address.endsWith(":0")) continue;
    throw new UsageError(`--${flagOf(first)} and --${flagOf(key)} can't both be ${address}.`);
  }
}

function checkTls({ tls, tlsCert, tlsKey, tlsCa }: OptionValues): void {
  const given = { tlsCert, tlsKey, tlsCa };
  const missing = Object.entries(given).filter(([, value]) => value === undefined);
  const [first] = missing;
  if (first === undefined || (missing.length === 3 && tls === "off")) return;
  throw new UsageError(`TLS also needs --${flagOf(first[0])}.`);
}

function checkBucket(values: OptionValues): void {
  const { bucket, bucketEndpoint: endpoint } = values;
  if (endpoint !== undefined) checkBucketEndpoint(endpoint);
  if (bucket !== undefined) {
    if (endpoint !== undefined && values.bucketVirtualHosted) checkVirtualHost(bucket, endpoint);
    return;
  }
  for (const key of ["bucketEndpoint", "bucketRegion", "bucketVirtualHosted"] as const) {
    if (values[key] === undefined || values[key] === false) continue;
    throw new UsageError(`--${flagOf(key)} also needs --bucket.`);
  }
}

function checkHoldsRecord(
  values: OptionValues,
  key: "segmentBytes" | "pendingBytesMax" | "raftLogFileBytes",
  times: number,
): void {
  const least = times * values.maxRecordBytes;
  if (values[key] >= least) return;
  const shown = (bytes: number): string => valueText(optionTable[key], bytes);
  throw new UsageError(
    `--${flagOf(key)} (${shown(values[key])}) must be at least ${shown(least)} ` +
      `if --max-record-bytes is ${shown(values.maxRecordBytes)}.`,
  );
}
