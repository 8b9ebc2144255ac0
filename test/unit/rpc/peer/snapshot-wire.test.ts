/** The parts of a snapshot on their way through their messages, without a network. */
import { Readable } from "node:stream";

import { expect, test } from "vitest";

import { systemClock } from "../../../../src/common/system.ts";
import type {
  FetchSnapshotRequest,
  FetchSnapshotResponse,
} from "../../../../src/gen/raft/v1/raft.ts";
import type {
  SnapshotPart,
  SnapshotRequest,
} from "../../../../src/replica/snapshot/snapshot-parts.ts";
import type { PeerTransport } from "../../../../src/rpc/peer/peer-transport.ts";
import { snapshotHandler, snapshotSource } from "../../../../src/rpc/peer/snapshot-wire.ts";
import { encodeCheckpoint } from "../../../../src/storage/checkpoint/checkpoint-text.ts";
import { emptyCheckpoint } from "../../../../src/storage/checkpoint/checkpoint.ts";
import { refusedWith } from "../../../support/refused.ts";

const never = new AbortController().signal;
const peer = { id: "b", name: "b", rpcAddr: "", httpAddr: "" };

/** Fetches a snapshot from a peer that answers with these messages. */
async function fetched(
  answer: (request: FetchSnapshotRequest) => Promise<readonly FetchSnapshotResponse[]>,
  request: SnapshotRequest = { indexMin: 0, held: [] },
): Promise<SnapshotPart[]> {
  const transport = {
    async *fetchSnapshot(_peer: unknown, message: FetchSnapshotRequest) {
      yield* await answer(message);
    },
  };
  const source = snapshotSource(transport as unknown as PeerTransport, systemClock);
  const parts: SnapshotPart[] = [];
  for await (const part of source(peer, request, never)) parts.push(part);
  return parts;
}

test("the request and the parts arrive once and unchanged, with the logs of their segments", async () => {
  const held = { log: 0, baseOffset: 2 ** 40, bytes: 2 ** 33, checksum: 0xfedcba98 };
  const request = { indexMin: 2 ** 41, held: [held, { ...held, log: 7 }] };
  const chunk = { log: 0, baseOffset: 2 ** 40, position: 2 ** 33, data: Buffer.from("bytes") };
  const parts: SnapshotPart[] = [
    { kind: "checkpoint", checkpoint: emptyCheckpoint },
    { kind: "chunk", chunk },
    { kind: "chunk", chunk: { ...chunk, log: 7 } },
  ];
  const asked: SnapshotRequest[] = [];
  const handler = snapshotHandler((received) => {
    asked.push(received);
    return Readable.from(parts);
  }, systemClock);
  const answer = async (message: FetchSnapshotRequest): Promise<FetchSnapshotResponse[]> => {
    const sent: FetchSnapshotResponse[] = [];
    await handler(message, async (part) => Promise.resolve(void sent.push(part)), never);
    return sent;
  };
  expect(await fetched(answer, request)).toEqual(parts);
  expect(asked).toEqual([request]);
});

function piece(value: Buffer): FetchSnapshotResponse {
  return { part: { $case: "checkpoint", value } };
}

const whole = encodeCheckpoint(emptyCheckpoint);

/** A whole checkpoint in this many pieces. */
function pieces(count: number): FetchSnapshotResponse[] {
  return [piece(whole), ...Array.from({ length: count - 1 }, () => piece(Buffer.alloc(0)))];
}

test("a checkpoint may have 256 pieces", async () => {
  expect(await fetched(async () => Promise.resolve(pieces(256)))).toHaveLength(1);
});

test.each<[string, readonly FetchSnapshotResponse[]]>([
  [
    "a line of more than 256 MiB",
    Array<FetchSnapshotResponse>(257)
      .fill(piece(Buffer.alloc(2 ** 20, " ")))
      .concat(piece(whole)),
  ],
  ["a checkpoint without its end", [piece(whole.subarray(0, -1))]],
  ["a part of an unknown kind", [piece(whole), { part: undefined }]],
])("a snapshot with %s counts as damaged", async (_, messages) => {
  await expect(fetched(async () => Promise.resolve(messages))).rejects.toThrow(
    refusedWith("unavailable", "damaged"),
  );
});
