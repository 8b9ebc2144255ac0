/**
 * Restores PEM text to the form that OpenSSL reads. On its way through env files, settings pages
 * and shells, such text gets quotes, indents or escapes, or loses its line ends.
 *
 * Nothing here checks the content of a block.
 */
import { fillerPattern, pemTextIn } from "../../common/text/secret-text.ts";

/** What stands between a BEGIN line and its END line. */
export interface PemBlock {
  /** For example, `CERTIFICATE`. */
  readonly label: string;
  /** The whole block, with its BEGIN and END lines. */
  readonly text: string;
}

const blockPattern = /^([A-Z0-9 ]+)-----(.*?)-----END \1-----/s;

/** Finds the blocks, and ignores the text around them. Undefined if a block has no END line. */
export function pemBlocks(given: string): PemBlock[] | undefined {
  const text = pemTextIn(given) ?? "";
  const blocks: PemBlock[] = [];
  for (const part of text.split("-----BEGIN ").slice(1)) {
    const [, label, body = ""] = blockPattern.exec(part) ?? [];
    if (label === undefined) return undefined;
    const lines = body.replace(fillerPattern, "").replace(/.{1,64}/g, "$&\n");
    blocks.push({ label, text: `-----BEGIN ${label}-----\n${lines}-----END ${label}-----\n` });
  }
  return blocks;
}

/** True if the block is a key with a passphrase, in the form of PKCS #8 or in the older one. */
export function isEncrypted({ label, text }: PemBlock): boolean {
  return label.includes("ENCRYPTED") || text.includes("Proc-Type:");
}
