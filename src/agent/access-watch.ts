/**
 * Keeps access control up to date: reads the access file again, refreshes the keys of issuers, and
 * ends calls whose tokens have expired. A server loads this file only if it has an access file.
 *
 * The file is read by its path, because Kubernetes swaps a link. New content applies once two reads
 * agree, because a half-written file can be valid but lack a restriction.
 *
 * Invariants: a bad file changes no permissions. A read that hangs doesn't keep tokens from
 * expiring.
 */
import { readFile, stat } from "node:fs/promises";
import { dirname, resolve } from "node:path";

import type { Clock } from "../common/clock.ts";
import { decodeText } from "../common/text/decode.ts";
import type { Logger } from "../observability/logger.ts";
import type { Access } from "../security/access.ts";
import type { Rules } from "../security/rules.ts";
import type { SignedTokens } from "../security/signed-tokens.ts";
import type { AccessFacts } from "../service/explain/access-findings.ts";
import { readKeySet } from "./key-sets.ts";
import { withEntryLine } from "./options/access-file.ts";
import { readSettings } from "./options/settings-file.ts";
import type { SettingsFile } from "./options/settings-file.ts";

const lookEveryMs = 1000;

interface AccessWatchParts {
  readonly access: Access;
  readonly path: string;
  readonly clock: Clock;
  readonly logger: Logger;
}

export class AccessWatch {
  readonly #parts: AccessWatchParts;
  #tokens: SignedTokens | undefined;
  /** What the last read gave, and how many reads in a row gave that. */
  #last = { seen: "", count: 0 };
  #problem: string | undefined;
  #reading: Promise<void> | undefined;

  constructor(parts: AccessWatchParts) {
    this.#parts = { ...parts, path: resolve(parts.path) };
  }

  get facts(): AccessFacts {
    const issuers = (this.#tokens?.issuers ?? []).flatMap(({ entry, keys: { failure, check } }) =>
      failure === undefined ? [] : { name: entry.name, failure, hasKeys: check !== undefined },
    );
    return { digest: this.#parts.access.rules.digest, problem: this.#problem, issuers };
  }

  /** @returns A function that stops the watch. */
  async start(): Promise<() => void> {
    const { access, clock, path } = this.#parts;
    await this.#use(access.rules);
    // A pipe can be read only once.
    const isFile = (await stat(path).catch(() => undefined))?.isFile() !== false;
    const look = (): void => {
      timer = clock.setTimer(lookEveryMs, look);
      this.#tokens?.refreshIfDue();
      access.review();
      if (isFile) void this.read();
    };
    let timer = clock.setTimer(lookEveryMs, look);
    return () => timer.cancel();
  }

  /** Reads the file, unless a read is in flight. Never rejects. */
  async read(): Promise<void> {
    await (this.#reading ??= this.#read().finally(() => (this.#reading = undefined)));
  }

  async #read(): Promise<void> {
    const { access, path, logger } = this.#parts;
    const read = await readFile(path)
      .then((bytes) => decodeText(bytes, `The access file ${path}`))
      .catch((error: unknown) => error as Error);
    const seen = String(read);
    this.#last = { seen, count: seen === this.#last.seen ? this.#last.count + 1 : 1 };
    if (this.#last.count !== 2) return;
    const text = (): string => {
      if (typeof read !== "string") throw read;
      return read;
    };
    let file: SettingsFile | undefined;
    try {
      file = readSettings("access file", path, text);
      const rules = access.nextRules(file.content);
      if (rules.digest === access.rules.digest && this.#problem === undefined) return;
      await this.#use(rules);
      this.#problem = undefined;
      logger.info({ path }, "access-replaced");
    } catch (error) {
      this.#problem = withEntryLine((error as Error).message, file);
      logger.warn({ reason: this.#problem }, "access-not-replaced");
    }
  }

  async #use(rules: Rules): Promise<void> {
    const { access, clock, logger, path } = this.#parts;
    const hasIssuers = rules.issuers.length > 0;
    if (hasIssuers && this.#tokens === undefined) {
      const { SignedTokens } = await import("../security/signed-tokens.ts");
      const readKeys = async (jwks: string): Promise<string> =>
        readKeySet(jwks, { clock, directory: dirname(path) });
      this.#tokens = new SignedTokens({ clock, logger, readKeys });
    }
    this.#tokens?.trust(rules.issuers);
    access.replace(rules, hasIssuers ? this.#tokens : undefined);
  }
}
