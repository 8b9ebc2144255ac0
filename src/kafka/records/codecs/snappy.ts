/**
 * Decompresses Snappy. librdkafka sends one block. Java and Python send several, each after its i32
 * size, behind a header of 16 bytes.
 *
 * A block is its decompressed size as a varint, and then elements. The low two bits of an element's
 * first byte say whether it is a literal, or a match with a distance of 1, 2 or 4 bytes.
 */
import type { Steps } from "../../../common/work-budget.ts";
import { malformed } from "../bytes.ts";
import type { Sink, Source } from "../bytes.ts";
import { decodeWork, stepBytes } from "./step.ts";

const magic = Buffer.from("\x82SNAPPY\0", "latin1");
const headerBytes = 16;

export function* unsnappy(source: Source, sink: Sink): Steps<void> {
  if (!source.bytes.subarray(0, magic.length).equals(magic)) {
    yield* readBlock(source, sink);
    return;
  }
  source.skip(headerBytes);
  while (source.left > 0) yield* readBlock(source.part(source.view.getInt32(source.skip(4))), sink);
}

function* readBlock(block: Source, sink: Sink): Steps<void> {
  const size = block.unsigned();
  sink.reserve(size);
  const end = sink.length + size;
  do {
    yield decodeWork(end - sink.length);
    readElements(block, sink, Math.min(end, sink.length + stepBytes));
  } while (sink.length < end);
  if (sink.length > end || block.left > 0) throw malformed("a Snappy block has the wrong size");
}

function readElements(block: Source, sink: Sink, until: number): void {
  while (sink.length < until) {
    const first = block.byte();
    const kind = first & 3;
    const size = first >> 2;
    if (kind === 0) sink.take(block, 1 + (size < 60 ? size : block.littleEndian(size - 59)));
    else if (kind === 1) sink.repeat(((size >> 3) << 8) | block.byte(), 4 + (size & 7));
    else sink.repeat(block.littleEndian(kind === 2 ? 2 : 4), 1 + size);
  }
}
