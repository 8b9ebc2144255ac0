/**
 * Turns the bytes that a user saved into text. They are UTF-8, unless a byte-order mark says
 * UTF-16, which is what `>` writes in Windows PowerShell.
 *
 * Invariants: no byte is ever replaced. An error never quotes the content.
 */
import { UsageError } from "../usage-error.ts";

type Decode<Result> = (bytes: Buffer, stream: boolean) => Result;

const labels: Partial<Record<string, string>> = { fffe: "utf-16le", feff: "utf-16be" };
/** The first two characters, or the first line end, have the NUL bytes of UTF-16. */
const unmarkedUtf16 = /^(?:(?:[\t-\xff]\0){2}|(?:\0[\t-\xff]){2}|[^\n]*(?:\n\0|\r\0\n))/;
const startBytes = 4096;
/** The first bytes of compressed files, in hexadecimal. */
const signatures = Object.entries({
  gzip: /^1f8b08/,
  zstd: /^28b52ffd/,
  xz: /^fd377a585a00/,
  bzip2: /^425a683.314159265359/,
  lz4: /^04224d18/,
  zip: /^504b0304/,
});

/** Returns the text without its mark. @throws UsageError that starts with `name`. */
export function decodeText(bytes: Buffer, name: string): string {
  return decoderFor(bytes, name)(bytes, false);
}

/** True if lines start like UTF-16. Unlike text, a line that is stored as bytes may have a NUL. */
export function isUtf16(bytes: Buffer): boolean {
  const start = bytes.toString("latin1", 0, startBytes);
  return bytes.toString("hex", 0, 2) in labels || unmarkedUtf16.test(start);
}

/** The name of the format, if the bytes start like a compressed file. */
export function compressionOf(bytes: Buffer): string | undefined {
  const start = bytes.toString("hex", 0, 10);
  return signatures.find(([, signature]) => signature.test(start))?.[0];
}

/** @throws UsageError that starts with `name`. */
export function refuseCompressed(bytes: Buffer, name: string): void {
  const compression = compressionOf(bytes);
  if (compression !== undefined)
    throw new UsageError(`${name} is compressed with ${compression}. Decompress it first.`);
}

/**
 * Converts lines from UTF-16, and refuses a compressed file. Other bytes may be binary, and pass
 * unchanged.
 *
 * @throws UsageError
 */
export async function* asUtf8(source: AsyncIterable<Buffer>): AsyncGenerator<Buffer, void> {
  let held: Buffer = Buffer.alloc(0);
  let convert: Decode<Buffer> | undefined;
  for await (const chunk of source) {
    held = held.length === 0 ? chunk : Buffer.concat([held, chunk]);
    if (convert === undefined && held.length < startBytes && !held.includes("\n")) continue;
    yield (convert ??= converterFor(held))(held, true);
    held = Buffer.alloc(0);
  }
  yield (convert ?? converterFor(held))(held, false);
}

function converterFor(start: Buffer): Decode<Buffer> {
  refuseCompressed(start, "The input");
  if (!isUtf16(start)) return (bytes) => bytes;
  const decode = decoderFor(start, "The input");
  return (bytes, stream) => Buffer.from(decode(bytes, stream));
}

function decoderFor(start: Buffer, name: string): Decode<string> {
  refuseCompressed(start, name);
  const decoder = new TextDecoder(labels[start.toString("hex", 0, 2)] ?? "utf-8", { fatal: true });
  return (bytes, stream) => {
    try {
      const text = decoder.decode(bytes, { stream });
      // UTF-16 without a mark can be valid UTF-8, but then it has NUL bytes.
      if (!text.includes("\0")) return text;
    } catch {
      // The error below names the file, and the decoder's doesn't.
    }
    const fault = "is neither UTF-8 nor UTF-16 with a byte-order mark";
    throw new UsageError(`${name} ${fault}. Save the file as UTF-8.`);
  };
}
