/**
 * Converts pieces of segments to and from their messages. A CRC-32 protects the bytes on the way.
 * The receiver checks their content with the checksums of the frames.
 */
import { crc32 } from "node:zlib";

import { ProglogError } from "../../common/errors.ts";
import type { ReadSegmentRequest, ReadSegmentResponse } from "../../gen/raft/v1/raft.ts";
import type {
  SegmentAnswer,
  SegmentRequest,
  SegmentSource,
} from "../../replica/repair/segment-exchange.ts";
import { segmentId } from "../../storage/commit-log/segment.ts";
import type { SegmentId } from "../../storage/commit-log/segment.ts";
import type { PeerTransport } from "./peer-transport.ts";

type WireId = Pick<ReadSegmentRequest, "log" | "baseOffset" | "generation">;

export function idToWire({ log, baseOffset, generation }: SegmentId): WireId {
  const id = { log, baseOffset: BigInt(baseOffset) };
  return generation === undefined ? id : { ...id, generation: BigInt(generation) };
}

export function idFromWire({ log, baseOffset, generation = 0n }: WireId): SegmentId {
  return segmentId(log, Number(baseOffset), Number(generation));
}

/** Answers a peer's request for a piece of a segment. @throws ProglogError */
export type SegmentHandler = (request: ReadSegmentRequest) => Promise<ReadSegmentResponse>;

/** Returns a handler that reads from the replica. */
export function segmentHandler(
  read: (request: SegmentRequest) => Promise<SegmentAnswer>,
): SegmentHandler {
  return async (asked) => {
    const { position, bytes, isActive } = asked;
    const request = { ...idFromWire(asked), position: Number(position), bytes, isActive };
    const { ref, data } = await read(request);
    const checksum = crc32(data);
    if (ref === undefined) return { segment: undefined, endOffset: 0n, data, checksum };
    const segment = { ...idToWire(ref), bytes: BigInt(ref.bytes), checksum: ref.checksum };
    return { segment, endOffset: BigInt(ref.endOffset), data, checksum };
  };
}

/** Returns a source that reads from peers over the transport. */
export function segmentSource(transport: PeerTransport): SegmentSource {
  return async (peer, { position, bytes, isActive = false, ...id }, signal) => {
    const request = { group: 0, bytes, position: BigInt(position), isActive, ...idToWire(id) };
    const { segment, endOffset, data, checksum } = await transport.readSegment(
      ...([peer, request, signal] as const),
    );
    if (crc32(data) !== checksum || data.length > bytes) {
      throw new ProglogError(
        "unavailable",
        `Data of a segment from ${peer.name} was damaged on the way.`,
      );
    }
    if (segment === undefined) return { ref: undefined, data };
    const ref = {
      ...idFromWire(segment),
      endOffset: Number(endOffset),
      bytes: Number(segment.bytes),
      checksum: segment.checksum,
    };
    return { ref, data };
  };
}
