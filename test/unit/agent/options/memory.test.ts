/** `--memory-bytes` decides the defaults of other options. */
import { expect, test } from "vitest";

import { peerMessageBytesMax } from "../../../../src/agent/node-core.ts";
import { httpOptions } from "../../../../src/agent/options/gateway-options.ts";
import {
  containerMemoryBytes,
  hasCompressionThread,
  rpcMemoryOf,
} from "../../../../src/agent/options/memory.ts";
import { resolveOptions } from "../../../../src/agent/options/option-sources.ts";
import { resolveHttpOptions } from "../../../../src/http/options.ts";

const mebibyte = 2 ** 20;

function inContainer(argv: Record<string, string>) {
  return resolveOptions({
    argv,
    env: {},
    hostname: "a",
    readFile: () => "",
    memoryBytes: 512 * mebibyte,
  }).values;
}

test("the container's limit lowers the defaults, and options that are set by hand win", () => {
  expect(inContainer({ "bucket-cache-bytes": "100MiB" })).toMatchObject({
    memoryBytes: 512 * mebibyte,
    pendingBytesMax: 16 * mebibyte,
    bucketCacheBytes: 100 * mebibyte,
  });
  for (const plenty of ["0", "64GiB"]) {
    expect(inContainer({ "memory-bytes": plenty }).pendingBytesMax).toBe(64 * mebibyte);
  }
});

test.each(["1KiB", "16MiB"])(
  "the least memory has room for an append with records of %s",
  (size) => {
    const options = inContainer({
      "memory-bytes": "256MiB",
      "max-record-bytes": size,
      "raft-log-file-bytes": "32MiB",
    });
    expect(() => resolveHttpOptions(httpOptions(options))).not.toThrow();
    expect(rpcMemoryOf(options, peerMessageBytesMax).partialBytesMax).toBeGreaterThanOrEqual(
      peerMessageBytesMax,
    );
  },
);

test("a limit beyond the machine's memory isn't one, and a tiny one counts as the least", () => {
  const found = [0, 2 ** 64, 100 * mebibyte].map((limit) => containerMemoryBytes(limit));
  expect(found).toEqual([0, 0, 256 * mebibyte]);
});

test.each([
  ["0", "false", false, 64],
  ["0", "true", true, 64],
  ["512MiB", "true", true, 12],
  ["511MiB", "true", false, 16],
])(
  "with %s and --compress=%s, memory is set aside for a thread: %s",
  (bytes, compress, has, pending) => {
    const options = inContainer({ "memory-bytes": bytes, compress });
    expect(hasCompressionThread(options)).toBe(has);
    expect(options.pendingBytesMax).toBe(pending * mebibyte);
  },
);
