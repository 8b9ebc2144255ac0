/**
 * Reads the access file of a node or a gateway at its start, when a bad file is a usage error.
 * agent/access-watch.ts finds later changes.
 */
import { readFileSync } from "node:fs";

import { ProglogError } from "../../common/errors.ts";
import { decodeText } from "../../common/text/decode.ts";
import { mayHoldSecret } from "../../common/text/secret-text.ts";
import { Access } from "../../security/access.ts";
import type { AccessOptions } from "../../security/rules.ts";
import type { NodeOptions } from "./options.ts";
import { readSettings } from "./settings-file.ts";
import type { SettingsFile } from "./settings-file.ts";
import { UsageError } from "../../common/usage-error.ts";

export type SecurityOptions = Pick<
  NodeOptions,
  "accessFile" | "tls" | "tlsCert" | "tlsKey" | "tlsCa"
>;

/** Reads the access file as a node or a gateway with these options does. @throws UsageError */
export function accessOf(options: SecurityOptions): Access | undefined {
  const { accessFile, tls, tlsCert, tlsKey, tlsCa } = options;
  const usesTls = tls !== "off" && ![tlsCert, tlsKey, tlsCa].includes(undefined);
  return readAccess(accessFile, usesTls ? { requiresTls: tls === "require" } : undefined);
}

/**
 * @param terms What callers must prove. Undefined if the node doesn't use TLS.
 * @returns undefined if there is neither an access file nor TLS. Anyone can then do anything.
 * @throws UsageError that says what is wrong with the file. It never contains a token.
 */
export function readAccess(path: string | undefined, terms?: AccessOptions): Access | undefined {
  if (path === undefined) return terms === undefined ? undefined : new Access(undefined, terms);
  if (mayHoldSecret(path)) throw new UsageError("Give the access file's path, not its content.");
  const file = readSettings("access file", path, () =>
    decodeText(readFileSync(path), `The access file ${path}`),
  );
  try {
    return new Access(file.content, terms);
  } catch (error) {
    if (!(error instanceof ProglogError)) throw error;
    throw new UsageError(`${path}: ${withEntryLine(error.message, file)}`);
  }
}

/** Adds the line of the entry or the issuer that a message is about. */
export function withEntryLine(message: string, file: SettingsFile | undefined): string {
  const [, kind, nth] = /\b(entry|issuer) (\d+)/.exec(message) ?? [];
  if (kind === undefined || file === undefined) return message;
  return file.withLine(message, `${kind === "entry" ? "tokens" : "issuers"}.${Number(nth) - 1}`);
}
