/**
 * Decompresses Zstandard frames without a dictionary (RFC 8878). Their checksums aren't checked,
 * because the batch's covers all bytes.
 *
 * Matches refer to the output itself, so the window that a frame asks for costs no memory. Every
 * sequence writes at least three bytes, so the limit of the output bounds the work too.
 */
import type { Steps } from "../../../common/work-budget.js";
import { malformed, Source } from "../bytes.js";
import type { Sink } from "../bytes.js";
import { decodeWork } from "./step.js";
import {
  BackwardBits,
  decodeHuffman,
  fseTable,
  readFseTable,
  readHuffmanTable,
} from "./zstd-entropy.js";
import type { Table } from "./zstd-entropy.js";

const magic = 0xfd2fb528;
const blockBytesMax = 128 * 1024;
/** The work of building a block's tables, in the units of `WorkBudget`. */
const tablesWork = 10;
/** How blocks and literals are stored. */
const kinds = { plain: 0, run: 1, compressed: 2 } as const;
/** Where a block's table for a code comes from. */
const modes = { predefined: 0, run: 1, described: 2 } as const;

/** One of the three numbers of a sequence (§3.1.1.3.2). */
interface Code {
  readonly bitsMax: number;
  readonly symbolCount: number;
  readonly predefined: Table;
  /** For each symbol, its lowest value, and the number of bits to add to that. */
  readonly bases: readonly number[];
  readonly widths: readonly number[];
}

const times = (count: number, value: number): number[] => Array<number>(count).fill(value);
const range = (first: number, last: number): number[] =>
  Array.from({ length: last - first + 1 }, (_, at) => first + at);

function codeOf(given: Omit<Code, "bases" | "symbolCount">, lowest: number): Code {
  let next = lowest;
  const bases = given.widths.map((width) => (next += 2 ** width) - 2 ** width);
  return { ...given, bases, symbolCount: bases.length };
}

const literalShares = [4, 3, ...times(11, 2), 1, 1, 1, ...times(9, 2), 3, 2, ...times(5, 1)];
const literalCode = codeOf(
  {
    bitsMax: 9,
    predefined: fseTable(6, [...literalShares, ...times(4, -1)]),
    widths: [...times(16, 0), 1, 1, 1, 1, 2, 2, 3, 3, 4, ...range(6, 16)],
  },
  0,
);
const offsetCode = codeOf(
  {
    bitsMax: 8,
    predefined: fseTable(5, [...times(6, 1), 2, 2, 2, ...times(15, 1), ...times(5, -1)]),
    widths: range(0, 31),
  },
  1,
);
const matchCode = codeOf(
  {
    bitsMax: 9,
    predefined: fseTable(6, [1, 4, 3, ...times(6, 2), ...times(37, 1), ...times(7, -1)]),
    widths: [...times(32, 0), 1, 1, 1, 1, 2, 2, 3, 3, 4, 4, 5, ...range(7, 16)],
  },
  3,
);

export function* unzstd(source: Source, sink: Sink): Steps<void> {
  do yield* new Frame(sink).read(source);
  while (source.left > 0);
}

function valueOf({ bases, widths }: Code, entry: number, stream: BackwardBits): number {
  return (bases[entry & 0xff] ?? 0) + stream.read(widths[entry & 0xff] ?? 0);
}

/** One frame, with what its blocks take over from earlier ones. */
class Frame {
  readonly #sink: Sink;
  readonly #tables = new Map<Code, Table>();
  #tree: Table | undefined;
  /** The last three distances, newest first. */
  readonly #recent = [1, 4, 8];

  constructor(sink: Sink) {
    this.#sink = sink;
  }

  *read(source: Source): Steps<void> {
    const sink = this.#sink;
    if (source.littleEndian(4) !== magic) throw malformed("it isn't a Zstandard frame");
    const flags = source.byte();
    const hasWindow = (flags & 0x20) === 0;
    if (hasWindow) source.skip(1);
    if (source.littleEndian((1 << (flags & 3)) >> 1) !== 0)
      throw malformed("it needs a dictionary");
    // The size of the content.
    source.skip(flags >> 6 === 0 && hasWindow ? 0 : 1 << (flags >> 6));
    for (let isLast = false; !isLast;) {
      const header = source.littleEndian(3);
      const [kind, size, start] = [(header >> 1) & 3, header >> 3, sink.length];
      isLast = (header & 1) === 1;
      if (size > blockBytesMax || kind > kinds.compressed) throw malformed("a block is invalid");
      if (kind === kinds.plain) sink.take(source, size);
      else if (kind === kinds.run) sink.take(new Source(Buffer.alloc(size, source.byte())), size);
      else this.#readBlock(source.part(size));
      yield tablesWork + 2 * decodeWork(sink.length - start);
    }
    if ((flags & 4) !== 0) source.skip(4);
  }

  #readBlock(block: Source): void {
    const literals = this.#readLiterals(block);
    const first = block.byte();
    let count = first;
    if (first === 255) count = 0x7f00 + block.littleEndian(2);
    else if (first >= 128) count = ((first - 128) << 8) + block.byte();
    if (count > 0) this.#readSequences(block, count, literals);
    this.#sink.take(literals, literals.left);
  }

  /** §3.1.1.3.1 */
  #readLiterals(block: Source): Source {
    const first = block.byte();
    const [kind, form] = [first & 3, (first >> 2) & 3];
    const sizes = (bytes: number): number => (first >> 4) + 16 * block.littleEndian(bytes);
    if (kind < kinds.compressed) {
      const size = form % 2 === 0 ? first >> 3 : sizes(form === 1 ? 1 : 2);
      return kind === kinds.plain ? block.part(size) : new Source(Buffer.alloc(size, block.byte()));
    }
    const bytes = Math.max(2, form + 1);
    const [both, scale] = [sizes(bytes), 2 ** (4 * bytes + 2)];
    const target = Buffer.allocUnsafe(both % scale);
    const streams = block.part(Math.floor(both / scale));
    if (kind === kinds.compressed) this.#tree = readHuffmanTable(streams);
    const tree = this.#tree;
    if (tree === undefined) throw malformed("a Zstandard block has no tree");
    const share = Math.ceil(target.length / 4);
    const lengths = form === 0 ? [] : [0, 1, 2].map(() => streams.littleEndian(2));
    for (const [at, length] of lengths.entries()) {
      decodeHuffman(tree, streams.part(length), target.subarray(at * share, (at + 1) * share));
    }
    decodeHuffman(tree, streams, target.subarray(lengths.length * share));
    return new Source(target);
  }

  #readTable(code: Code, mode: number, block: Source): Table {
    let table = this.#tables.get(code);
    if (mode === modes.predefined) table = code.predefined;
    else if (mode === modes.described) table = readFseTable(block, code);
    else if (mode === modes.run) {
      const symbol = block.byte();
      table = symbol < code.symbolCount ? { bits: 0, entries: Int32Array.of(symbol) } : undefined;
    }
    if (table === undefined) throw malformed("a Zstandard block has no table");
    this.#tables.set(code, table);
    return table;
  }

  /** §3.1.1.3.2 */
  #readSequences(block: Source, count: number, literals: Source): void {
    const sink = this.#sink;
    const end = sink.length + blockBytesMax;
    const given = block.byte();
    const literalTable = this.#readTable(literalCode, given >> 6, block);
    const offsetTable = this.#readTable(offsetCode, (given >> 4) & 3, block);
    const matchTable = this.#readTable(matchCode, (given >> 2) & 3, block);
    const stream = new BackwardBits(block);
    let literal = stream.first(literalTable);
    let offset = stream.first(offsetTable);
    let match = stream.first(matchTable);
    for (let left = count; ; left -= 1) {
      const offsetValue = valueOf(offsetCode, offset, stream);
      const matchBytes = valueOf(matchCode, match, stream);
      const literalBytes = valueOf(literalCode, literal, stream);
      sink.take(literals, literalBytes);
      sink.repeat(this.#distanceOf(offsetValue, literalBytes === 0), matchBytes);
      if (sink.length > end) throw malformed("a Zstandard block is too large");
      if (left === 1) break;
      literal = stream.next(literalTable, literal);
      match = stream.next(matchTable, match);
      offset = stream.next(offsetTable, offset);
    }
    stream.finish();
  }

  /** The values 1 to 3 stand for recent distances (§3.1.1.5). */
  #distanceOf(value: number, isAfterMatch: boolean): number {
    const recent = this.#recent;
    const newest = recent[0] ?? 0;
    const place = isAfterMatch ? value : value - 1;
    if (place === 0) return newest;
    let distance = value - 3;
    if (value <= 3) distance = place === 3 ? newest - 1 : (recent[place] ?? 0);
    if (place > 1) recent[2] = recent[1] ?? 0;
    recent[1] = newest;
    recent[0] = distance;
    return distance;
  }
}
