/**
 * Decompresses LZ4 frames. Their checksums aren't checked, because the batch's covers all bytes.
 *
 *     u32 magic, u8 flags, u8 largest block, u64 size if flagged, u8 checksum of the header
 *     blocks: u32 size, whose top bit means "not compressed"; the bytes; a checksum if flagged
 *     u32 0, and a checksum if flagged
 */
import type { Steps } from "../../../common/work-budget.ts";
import { malformed } from "../bytes.ts";
import type { Sink, Source } from "../bytes.ts";
import { decodeWork, stepBytes } from "./step.ts";

const magic = 0x184d2204;
const flags = { blockChecksum: 0x10, size: 0x08, checksum: 0x04 } as const;
/** The flags of the version and of a dictionary, and what they must be. */
const [fixedMask, fixedFlags] = [0xc1, 0x40];
const plainBlock = 2 ** 31;
const matchBytesMin = 4;

export function* unlz4(source: Source, sink: Sink): Steps<void> {
  do {
    yield decodeWork(0);
    yield* readFrame(source, sink);
  } while (source.left > 0);
}

function* readFrame(source: Source, sink: Sink): Steps<void> {
  if (source.littleEndian(4) !== magic) throw malformed("it isn't an LZ4 frame");
  const given = source.byte();
  if ((given & fixedMask) !== fixedFlags) throw malformed("the LZ4 frame has unknown flags");
  source.skip((given & flags.size) === 0 ? 2 : 10);
  for (let size = source.littleEndian(4); size !== 0; size = source.littleEndian(4)) {
    const block = source.part(size % plainBlock);
    do {
      const start = sink.length;
      if (size >= plainBlock) sink.take(block, block.left);
      else readSequences(block, sink, start + stepBytes);
      yield decodeWork(sink.length - start);
    } while (block.left > 0);
    if ((given & flags.blockChecksum) !== 0) source.skip(4);
  }
  if ((given & flags.checksum) !== 0) source.skip(4);
}

/** A sequence is a literal and a match. The last one of a block has only the literal. */
function readSequences(block: Source, sink: Sink, until: number): void {
  while (block.left > 0 && sink.length < until) {
    const token = block.byte();
    sink.take(block, lengthOf(token >> 4, block));
    if (block.left === 0) return;
    sink.repeat(block.littleEndian(2), matchBytesMin + lengthOf(token & 15, block));
  }
}

/** A length of 15 continues in the next bytes, up to the first that isn't 255. */
function lengthOf(start: number, block: Source): number {
  let length = start;
  for (let more = start === 15 ? 255 : 0; more === 255; length += more) more = block.byte();
  return length;
}
