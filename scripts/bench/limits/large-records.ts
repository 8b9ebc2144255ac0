/** The limits of a node that accepts the largest records that an option allows. */
import { encodeRecords } from "../../../src/common/record.js";
import { empty, fullBatch, jsonArray, nameOf } from "./batches.js";
import { get, source } from "./reads.js";
import { mebibyte } from "./stage.js";
import type { LimitGroup } from "./stage.js";

const recordBytes = 16 * mebibyte;
const batchBytes = recordBytes + mebibyte;
const objects = (): string => jsonArray(recordBytes, () => "{}");

const binary = source("binary", () => encodeRecords([{ value: Buffer.alloc(recordBytes, 255) }]));
const json = source("json", () => encodeRecords([{ value: Buffer.from(objects()), json: true }]));
const keys = source("keys", () =>
  fullBatch((at) => ({ value: empty, key: nameOf(at) }), batchBytes),
);

export const largeRecordLimits: LimitGroup = {
  flags: ["--max-record-bytes", "16MiB", "--raft-log-file-bytes", "64MiB"],
  limits: [
    { name: "16 MiB: append bytes", run: binary.fill },
    { name: "16 MiB: append 1 620 526 different keys", run: keys.fill },
    {
      name: "16 MiB: append a JSON body",
      run: async (stage) => stage.http("POST", "/data", { body: `{"message":${objects()}}` }),
    },
    get("16 MiB: read bytes as base64", binary, "offset=0"),
    get("16 MiB: read JSON", json, "offset=0"),
  ],
};
