/**
 * Converts pieces of segments to and from their messages. A CRC-32 protects the bytes on the way.
 * The receiver checks their content with the checksums of the frames.
 */
import { crc32 } from "node:zlib";

import { ProglogError } from "../../common/errors.js";
import type { ReadSegmentRequest, ReadSegmentResponse } from "../../gen/raft/v1/raft.js";
import type {
  SegmentAnswer,
  SegmentRequest,
  SegmentSource,
} from "../../replica/repair/segment-exchange.js";
import type { PeerTransport } from "./peer-transport.js";

/** Answers a peer's request for a piece of a segment. @throws ProglogError */
export type SegmentHandler = (request: ReadSegmentRequest) => Promise<ReadSegmentResponse>;

/** Returns a handler that reads from the replica. */
export function segmentHandler(
  read: (request: SegmentRequest) => Promise<SegmentAnswer>,
): SegmentHandler {
  return async ({ log, baseOffset, position, bytes, isActive }) => {
    const request = {
      log,
      baseOffset: Number(baseOffset),
      position: Number(position),
      bytes,
      isActive,
    };
    const { ref, data } = await read(request);
    const checksum = crc32(data);
    if (ref === undefined) return { segment: undefined, endOffset: 0n, data, checksum };
    const segment = {
      baseOffset: BigInt(ref.baseOffset),
      bytes: BigInt(ref.bytes),
      checksum: ref.checksum,
      log,
    };
    return { segment, endOffset: BigInt(ref.endOffset), data, checksum };
  };
}

/** Returns a source that reads from peers over the transport. */
export function segmentSource(transport: PeerTransport): SegmentSource {
  return async (peer, { log, baseOffset, position, bytes, isActive = false }, signal) => {
    const request = {
      group: 0,
      bytes,
      baseOffset: BigInt(baseOffset),
      position: BigInt(position),
      isActive,
      log,
    };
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
      log: segment.log,
      baseOffset: Number(segment.baseOffset),
      endOffset: Number(endOffset),
      bytes: Number(segment.bytes),
      checksum: segment.checksum,
    };
    return { ref, data };
  };
}
