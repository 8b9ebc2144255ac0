/**
 * A program that sends Zstandard batches to its embedded node. Each runtime's zlib treats several
 * frames and cut ones differently, and none of them may store only a part of a batch.
 */
import { zstdCompressSync } from "node:zlib";

import { codecs } from "../../../src/kafka/records/codecs/decompress.ts";
import { batchOf, recordWith } from "../../support/kafka-batches.ts";

/** Two records of the same size, so that the first half of their bytes is a whole record. */
const records = [recordWith("one"), recordWith("two")];

function inFrames(plain: Buffer, between = Buffer.alloc(0)): Buffer {
  const first = zstdCompressSync(plain.subarray(0, plain.length / 2));
  return Buffer.concat([first, between, zstdCompressSync(plain.subarray(plain.length / 2))]);
}

const compressors: Readonly<Record<string, (plain: Buffer) => Buffer>> = {
  whole: zstdCompressSync,
  frames: inFrames,
  cut: (plain) => zstdCompressSync(plain).subarray(0, -1),
  garbage: (plain) => inFrames(plain, Buffer.alloc(8)),
};

/** Produce, version 7, for partition 0 of the topic `t`, up to the size of its batch. */
const requestStart =
  "0000 0007 00000001 ffff  ffff ffff 00002710 00000001 0001 74 00000001 00000000";

const requests = Object.entries(compressors).map(([name, compress]) => {
  const batch = batchOf(records, { attributes: codecs.zstd, compress });
  return [name, sized(requestStart.replaceAll(" ", "") + sized(batch.toString("hex")))];
});

function sized(hex: string): string {
  return (hex.length / 2).toString(16).padStart(8, "0") + hex;
}

/** Prints the error code of each batch, and how many records it added. */
export const zstdProgram = `
import { Buffer } from "node:buffer";
import { once } from "node:events";
import { connect } from "node:net";
import { startNode } from "proglog";

const freePorts = { httpAddr: "127.0.0.1:0", rpcAddr: "127.0.0.1:0", kafkaAddr: "127.0.0.1:0" };
const node = await startNode({ dataDir: "proglog-data/" + process.pid, ...freePorts });
const log = node.client.log("t", { create: true });
let { offset } = await log.produce("mark");
const socket = connect(Number(node.kafkaAddr.split(":")[1]), "127.0.0.1");
for (const [name, request] of ${JSON.stringify(requests)}) {
  socket.write(Buffer.from(request, "hex"));
  const [answer] = await once(socket, "data");
  const before = offset;
  ({ offset } = await log.produce("mark"));
  console.log(name + ": code " + answer.readInt16BE(23) + ", " + (offset - before - 1) + " records");
}
socket.destroy();
await node.close();
`;

/** What the program prints. Deno reads only one frame, so a node there refuses several. */
export function zstdOutput(runtime: string): string {
  const [stored, refused] = ["code 0, 2 records", "code 87, 0 records"];
  const frames = runtime.startsWith("deno") ? refused : stored;
  return `whole: ${stored}\nframes: ${frames}\ncut: ${refused}\ngarbage: ${refused}\n`;
}
