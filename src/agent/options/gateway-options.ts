/**
 * The options of a gateway: the rows of the option table with `isForGateways`. The environment and
 * the options file may also set options that only nodes have. A gateway ignores these, so that one
 * image or file can serve nodes and gateways.
 */
import type { GivenHttpOptions } from "../../http/options.ts";
import { memoryFor, readerMemoryOf } from "./memory.ts";
import { allowedHosts } from "./open-server.ts";
import { kibibyte, mebibyte } from "./option-kinds.ts";
import type { ResolvedOptions } from "./option-sources.ts";
import { optionTable } from "./option-table.ts";
import { checkDistinct, gatewayListeners, optionKeys } from "./options.ts";
import type { NodeOptions, OptionValues } from "./options.ts";
import { UsageError } from "../../common/usage-error.ts";

type Table = typeof optionTable;

/** The options of a gateway. */
export type GatewayOptions = {
  readonly [
    K in keyof NodeOptions as Table[K] extends { isForGateways: true } ? K : never
  ]: NodeOptions[K];
} & Partial<Pick<OptionValues, "rpcProxyAddr">>;

export const gatewayOptionKeys = optionKeys.filter((key) => "isForGateways" in optionTable[key]);

/** A node has no flag for the proxy. It ignores that option in the environment and the file. */
export const nodeOptionKeys = optionKeys.filter((key) => key !== "rpcProxyAddr");

/** @throws UsageError if `--join` is missing, or the addresses conflict. */
export function gatewayOptions({ values }: ResolvedOptions): GatewayOptions {
  if (values.join.length === 0) {
    throw new UsageError("A gateway needs --join with the gRPC address of any member.");
  }
  checkDistinct(values, gatewayListeners);
  const { rpcProxyAddr } = values;
  if (rpcProxyAddr !== undefined && values.join.includes(rpcProxyAddr)) {
    throw new UsageError(`--join must name members, but ${rpcProxyAddr} is the --rpc-proxy-addr.`);
  }
  return values;
}

/** The options of the HTTP server, which a node has too. */
export function httpOptions(options: GatewayOptions): GivenHttpOptions {
  // A larger record gets more time, so that it needs no faster link.
  const transferMs = 30_000 * Math.ceil(options.maxRecordBytes / (4 * mebibyte));
  const bodyBytesMax = Math.max(4 * mebibyte, options.maxRecordBytes) + 64 * kibibyte;
  // JSON can have six bytes for each byte of a record.
  const answerBytes = Math.max(
    memoryFor("httpAnswers", options),
    6 * (bodyBytesMax + options.maxRecordBytes),
  );
  return {
    requestTimeoutMs: transferMs,
    stallTimeoutMs: 2 * transferMs,
    recordBytesMax: options.maxRecordBytes,
    bodyBytesMax,
    bodyBytesInFlightMax: Math.max(memoryFor("httpBodies", options), bodyBytesMax),
    answerBytesInFlightMax: answerBytes,
    largeReadsInFlightMax: Math.min(
      16,
      Math.ceil(memoryFor("httpAnswers", options) / (8 * mebibyte)),
    ),
    ...readerMemoryOf(options),
    connectionsMax: options.httpConnectionsMax,
    streamsMax: options.streamsMax,
    allowedOrigins: options.allowOrigin,
    allowedHosts: allowedHosts(options),
  };
}
