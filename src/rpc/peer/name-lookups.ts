/**
 * Checks whether host names can be resolved, without blocking the disk.
 *
 * If a name server doesn't answer, a lookup may take many seconds. During that time, the lookup
 * occupies one of the threads that also write and sync the log. So at most two names are looked up
 * at once, and callers that ask for the same name share one lookup.
 */
import { lookup } from "node:dns/promises";
import { isIP } from "node:net";

/** Maximum number of lookups at once. */
const countMax = 2;

/** Resolves to true if the name has an address. */
type Find = (host: string) => Promise<boolean>;

const findByTheSystem: Find = async (host) => {
  await lookup(host);
  return true;
};

export class NameLookups {
  readonly #find: Find;
  /** The lookups that are in flight or waiting, by name. */
  readonly #asked = new Map<string, Promise<boolean>>();
  readonly #waiting: (() => void)[] = [];
  #count = 0;

  constructor(find = findByTheSystem) {
    this.#find = find;
  }

  /** Resolves to true if the host is an IP address or a name that resolves. Never rejects. */
  async isFound(host: string): Promise<boolean> {
    if (isIP(host) !== 0) return true;
    const known = this.#asked.get(host);
    if (known !== undefined) return known;
    const asked = this.#look(host).finally(() => this.#asked.delete(host));
    this.#asked.set(host, asked);
    return asked;
  }

  async #look(host: string): Promise<boolean> {
    if (this.#count >= countMax) {
      await new Promise<void>((resolve) => this.#waiting.push(resolve));
    }
    this.#count += 1;
    try {
      return await this.#find(host);
    } catch {
      return false;
    } finally {
      this.#count -= 1;
      this.#waiting.shift()?.();
    }
  }
}
