/**
 * Converts the parts of a snapshot to and from their messages.
 *
 * Each chunk of a segment has a CRC-32, which is checked before the chunk reaches the disk. A
 * checkpoint lists all segments and producers, and may be larger than a message. So a checkpoint is
 * sent in pieces. The receiver has the whole checkpoint when a part of another kind follows, or
 * when the stream ends.
 */
import { crc32 } from "node:zlib";

import { nextTurn } from "../../common/callbacks.ts";
import type { Clock } from "../../common/clock.ts";
import { ProglogError } from "../../common/errors.ts";
import type {
  FetchSnapshotRequest,
  FetchSnapshotResponse,
  SegmentChunk,
} from "../../gen/raft/v1/raft.ts";
import type {
  SnapshotPart,
  SnapshotRequest,
  SnapshotSource,
} from "../../replica/snapshot/snapshot-parts.ts";
import { CheckpointReader, checkpointTexts } from "../../storage/checkpoint/checkpoint-text.ts";
import type { Checkpoint } from "../../storage/checkpoint/checkpoint.ts";
import type { PeerTransport } from "./peer-transport.ts";
import { idFromWire, idToWire } from "./segment-wire.ts";
import type { SnapshotHandler } from "./snapshot-stream.ts";

/** The largest piece of a checkpoint in one message. */
const pieceBytesMax = 1024 * 1024;

/** Returns a handler that sends snapshots of the replica. */
export function snapshotHandler(
  read: (request: SnapshotRequest) => AsyncIterable<SnapshotPart>,
  clock: Pick<Clock, "defer">,
): SnapshotHandler {
  return async (message, write, signal) => {
    for await (const part of read(requestOf(message))) {
      for await (const sent of partToWire(part, clock)) {
        signal.throwIfAborted();
        await write(sent);
      }
    }
  };
}

/** Returns a source that fetches snapshots from peers over the transport. */
export function snapshotSource(
  transport: PeerTransport,
  clock: Pick<Clock, "defer">,
): SnapshotSource {
  return async function* fetch(peer, request, signal) {
    const held = request.held.map(({ bytes, checksum, ...id }) => ({
      ...idToWire(id),
      bytes: BigInt(bytes),
      checksum,
    }));
    const message = { group: 0, indexMin: BigInt(request.indexMin), held };
    let reader: CheckpointReader | undefined;
    for await (const { part } of transport.fetchSnapshot(peer, message, signal)) {
      if (part?.$case === "checkpoint") {
        reader ??= new CheckpointReader();
        await inTurns(reader.add(part.value), clock);
        continue;
      }
      if (reader) yield { kind: "checkpoint", checkpoint: await inTurns(reader.finish(), clock) };
      reader = undefined;
      if (part === undefined) throw damaged();
      yield chunkOf(part.value);
    }
    if (reader) yield { kind: "checkpoint", checkpoint: await inTurns(reader.finish(), clock) };
  };
}

function requestOf(message: FetchSnapshotRequest): SnapshotRequest {
  const held = message.held.map(({ bytes, checksum, ...id }) => ({
    ...idFromWire(id),
    bytes: Number(bytes),
    checksum,
  }));
  return { indexMin: Number(message.indexMin), held };
}

/** Encodes a checkpoint, one piece in each turn of the event loop. */
async function* piecesOf(
  checkpoint: Checkpoint,
  clock: Pick<Clock, "defer">,
): AsyncGenerator<Buffer> {
  let waiting: Buffer[] = [];
  let bytes = 0;
  for (const text of checkpointTexts(checkpoint)) {
    const encoded = Buffer.from(text);
    waiting.push(encoded);
    for (bytes += encoded.length; bytes > pieceBytesMax; bytes -= pieceBytesMax) {
      const all = Buffer.concat(waiting);
      waiting = [all.subarray(pieceBytesMax)];
      yield all.subarray(0, pieceBytesMax);
      await nextTurn(clock);
    }
  }
  yield Buffer.concat(waiting);
}

async function* partToWire(
  part: SnapshotPart,
  clock: Pick<Clock, "defer">,
): AsyncGenerator<FetchSnapshotResponse> {
  if (part.kind === "checkpoint") {
    for await (const value of piecesOf(part.checkpoint, clock)) {
      yield { part: { $case: "checkpoint", value } };
    }
    return;
  }
  const { position, data, ...id } = part.chunk;
  const value = { ...idToWire(id), position: BigInt(position), data, checksum: crc32(data) };
  yield { part: { $case: "chunk", value } };
}

/** Takes one step of reading a checkpoint in each turn of the event loop. */
async function inTurns<T>(steps: Generator<undefined, T>, clock: Pick<Clock, "defer">): Promise<T> {
  try {
    let step = steps.next();
    for (; step.done !== true; step = steps.next()) await nextTurn(clock);
    return step.value;
  } catch {
    throw damaged();
  }
}

function chunkOf({ position, data, checksum, ...id }: SegmentChunk): SnapshotPart {
  if (crc32(data) !== checksum) throw damaged();
  const chunk = { ...idFromWire(id), position: Number(position), data };
  return { kind: "chunk", chunk };
}

function damaged(): ProglogError {
  return new ProglogError("unavailable", "A part of a snapshot was damaged on the way.");
}
