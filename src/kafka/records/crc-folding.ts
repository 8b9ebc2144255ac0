/**
 * Shortens a message to its last 3344 bytes without changing its CRC-32C (ADR-0049).
 *
 * A CRC is the remainder of a division by a polynomial, so adding a multiple of that polynomial
 * doesn't change it. x^209 + x^144 + x^54 + x^39 + x^14 + 1 is such a multiple. It stays one if x
 * is replaced with x^128, which stands for a block of 16 bytes. So a block can be dropped after it
 * has been XORed into five later blocks:
 *
 *     for (at = 0; at < count; at += 16)
 *       for (distance of distances) block[at + distance] ^= block[at];
 *
 * Only WebAssembly can XOR 16 bytes at once. This file assembles that loop.
 */

export const blockBytes = 16;
const distances = [144, 54, 39, 14, 0].map((power) => (209 - power) * blockBytes);
/** How many bytes of a message are left. */
export const foldedBytes = Math.max(...distances);
/** A page has 64 KiB. */
const pageCount = 2;

export interface Folding {
  /** The place for the message. */
  readonly memory: Buffer;
  /** XORs the first `count` bytes, which are one or more whole blocks, into those after them. */
  readonly fold: (count: number) => void;
}

/** An unsigned number, in seven bits for each byte. */
function varint(value: number): number[] {
  return value < 0x80 ? [value] : [(value & 0x7f) | 0x80, ...varint(value >>> 7)];
}

function sized(bytes: readonly number[]): number[] {
  return [...varint(bytes.length), ...bytes];
}

function list(...items: readonly (readonly number[])[]): number[] {
  return [items.length, ...items.flat()];
}

const types = { i32: 0x7f, v128: 0x7b, function: 0x60, none: 0x40 };
const sections = { types: 1, functions: 3, memories: 5, exports: 7, code: 10 };

/** The instructions, by their names in the specification. They work on a stack. */
const op = {
  loop: [0x03, types.none],
  end: [0x0b],
  brIf: [0x0d, 0],
  localGet: (local: number) => [0x20, local],
  localSet: (local: number) => [0x21, local],
  /** For 0 to 63. */
  i32Const: (value: number) => [0x41, value],
  i32LtU: [0x49],
  i32Add: [0x6a],
  v128Load: (offset: number) => [0xfd, 0x00, 0, ...varint(offset)],
  v128Store: (offset: number) => [0xfd, 0x0b, 0, ...varint(offset)],
  v128Xor: [0xfd, 0x51],
};

function foldCode(): number[] {
  const [count, at, block] = [0, 1, 2];
  const locals = list([1, types.i32], [1, types.v128]);
  const xorInto = (distance: number): number[][] => [
    op.localGet(at),
    ...[op.localGet(at), op.v128Load(distance), op.localGet(block), op.v128Xor],
    op.v128Store(distance),
  ];
  const loop = [
    op.loop,
    ...[op.localGet(at), op.v128Load(0), op.localSet(block)],
    ...distances.flatMap(xorInto),
    ...[op.localGet(at), op.i32Const(blockBytes), op.i32Add, op.localSet(at)],
    ...[op.localGet(at), op.localGet(count), op.i32LtU, op.brIf],
    op.end,
  ];
  return [locals, ...loop, op.end].flat();
}

function moduleBytes(): Uint8Array {
  const section = (id: number, ...items: number[][]): number[] => [id, ...sized(list(...items))];
  const name = (text: string): number[] => sized([...Buffer.from(text)]);
  const [version, firstType, noMaximum] = [[1, 0, 0, 0], 0, 0] as const;
  const first = { function: [0, 0], memory: [2, 0] };
  return Uint8Array.from([
    ...Buffer.from("\0asm"),
    ...version,
    ...section(sections.types, [types.function, ...list([types.i32]), ...list()]),
    ...section(sections.functions, [firstType]),
    ...section(sections.memories, [noMaximum, pageCount]),
    ...section(
      sections.exports,
      [...name("fold"), ...first.function],
      [...name("memory"), ...first.memory],
    ),
    ...section(sections.code, sized(foldCode())),
  ]);
}

/** Node's types don't describe WebAssembly. */
declare const WebAssembly: {
  readonly Module: new (bytes: Uint8Array) => object;
  readonly Instance: new (module: object) => {
    readonly exports: Pick<Folding, "fold"> & { readonly memory: { readonly buffer: ArrayBuffer } };
  };
};

/** @returns Undefined if this process can't run the loop. */
export function startFolding(): Folding | undefined {
  try {
    const { exports } = new WebAssembly.Instance(new WebAssembly.Module(moduleBytes()));
    return { memory: Buffer.from(exports.memory.buffer), fold: exports.fold };
  } catch {
    // `--jitless`, an old processor or a limit on virtual memory. The tables work without it.
    return undefined;
  }
}
