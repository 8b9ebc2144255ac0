/**
 * Divides `--memory-bytes` between the buffers and caches of a node or a gateway (ADR-0071).
 *
 * The shares add up to less than the whole, because most bytes are copied on their way, and the
 * copies stay until the next garbage collection. test/e2e/infrastructure measures the sum.
 */
import { totalmem } from "node:os";

import { hardLimitBytes } from "./cgroups.ts";
import { mebibyte } from "./option-kinds.ts";

export const memoryBytesMin = 256 * mebibyte;
/** For Node.js, the code, the heap, and the buffers that await a collection. */
const baseBytes = 256 * mebibyte;
const partCount = 48;
/** What the thread of `--compress` takes, and the least memory that can spare it. */
const compressionThread = { bytes: 64 * mebibyte, memoryBytesMin: 512 * mebibyte };

/** The parts of the memory that each use gets, and its size in MiB if there is plenty. */
const shares = {
  pendingAppends: [3, 64],
  tailCache: [1, 8],
  newestRecords: [1, 32],
  groupReads: [1, 32],
  bucketCache: [2, 64],
  compaction: [2, 64],
  httpBodies: [2, 128],
  httpAnswers: [2, 256],
  rpcAppends: [3, 256],
  rpcPartialMessages: [2, 256],
  kafka: [1, 64],
  /** On each of the two ports. */
  readers: [3, Infinity],
} as const;

interface Sizes {
  /** 0 or undefined if there is no limit. */
  readonly memoryBytes?: number | undefined;
  readonly maxRecordBytes?: number | undefined;
  readonly compress?: boolean | undefined;
}

/** True if memory is set aside for the compression thread. Otherwise, Node's pool compresses. */
export function hasCompressionThread({ compress = false, memoryBytes = 0 }: Sizes): boolean {
  return compress && (memoryBytes === 0 || memoryBytes >= compressionThread.memoryBytesMin);
}

/** The bytes for one use. Each has room for four of the largest records, or its usual size. */
export function memoryFor(use: keyof typeof shares, sizes: Sizes): number {
  const { memoryBytes = 0, maxRecordBytes = mebibyte } = sizes;
  const [parts, plenty] = shares[use];
  const fixedBytes = baseBytes + (hasCompressionThread(sizes) ? compressionThread.bytes : 0);
  const bytes = memoryBytes === 0 ? Infinity : (parts * (memoryBytes - fixedBytes)) / partCount;
  return (
    Math.min(plenty, Math.ceil(Math.max(bytes, 4 * maxRecordBytes, 4 * mebibyte) / mebibyte)) *
    mebibyte
  );
}

/** The option of a server that limits the memory of its readers, if there is a limit. */
export function readerMemoryOf(sizes: Sizes): { readonly readerMemoryBytes?: number } {
  const readerMemoryBytes = memoryFor("readers", sizes);
  return readerMemoryBytes < Infinity ? { readerMemoryBytes } : {};
}

/** The limit of this process's container, or 0. Without one, Linux names a huge number. */
export function containerMemoryBytes(limit = hardLimitBytes()): number {
  return limit > 0 && limit < totalmem() ? Math.max(limit, memoryBytesMin) : 0;
}

/** The options of the gRPC server that depend on the memory. */
export function rpcMemoryOf(sizes: Sizes, messageBytesMax: number) {
  return {
    appendBytesInFlightMax: Math.max(memoryFor("rpcAppends", sizes), messageBytesMax),
    partialBytesMax: Math.max(memoryFor("rpcPartialMessages", sizes), messageBytesMax),
    readerBytesMax: Math.min(mebibyte, memoryFor("readers", sizes) / 64),
    ...readerMemoryOf(sizes),
  };
}
