/**
 * The paths of requests for the records of a log.
 *
 * A named log is looked up on first use, and all later requests carry its id. If the log is deleted
 * and a new log gets its name, nothing that was meant for the old log reaches the new one.
 */
import { ProglogError } from "../../common/errors.js";
import { notOfNode } from "./errors.js";
import type { HttpTry } from "./calls.js";
import type { HttpServers } from "./servers.js";
import { toJson } from "./servers.js";
import type { Consistency } from "../core/read-options.js";

export interface LogPlace {
  /**
   * Makes sure that `path` can be used.
   *
   * @param use What the path is for. With `local`, a server may answer without the leader. For an
   *   `append`, the log may be created, if it was opened with `create`.
   * @throws ProglogError `unknown-log` and others; what `fetch` throws.
   */
  find(one: HttpTry, use: Consistency | "append"): Promise<void>;
  /** The log's id, once it has been found. Undefined for the default log. */
  readonly id?: number | undefined;
  /** The path for a request with these parameters. */
  path(query?: string): string;
}

export const defaultPlace: LogPlace = {
  find: async () => Promise.resolve(),
  path: (query) => (query === undefined ? "/Data" : `/Data?${query}`),
};

export class NamedPlace implements LogPlace {
  /** True: the first append creates the log if it doesn't exist. */
  mayCreate = false;
  readonly #path: string;
  readonly #servers: HttpServers;
  #id: string | undefined;
  /** True once a server has confirmed the log's id with the leader. */
  #isConfirmed = false;

  constructor(name: string, servers: HttpServers) {
    this.#path = `/logs/${encodeURIComponent(name)}`;
    this.#servers = servers;
  }

  /** True once the log has been found, even if it was deleted later. */
  get isFound(): boolean {
    return this.#id !== undefined;
  }

  get id(): number | undefined {
    return this.#id === undefined ? undefined : Number(this.#id);
  }

  /** True if the log has been found, and its id differs from `id`. */
  isOther(id: number): boolean {
    return this.#id !== undefined && this.#id !== String(id);
  }

  path(query = ""): string {
    return `${this.#path}/data?id=${this.#id ?? ""}${query === "" ? "" : `&${query}`}`;
  }

  async find(one: HttpTry, use: Consistency | "append"): Promise<void> {
    const isLocal = use === "local";
    if (this.#isConfirmed || (isLocal && this.#id !== undefined)) return;
    const consistency = isLocal ? "local" : "linearizable";
    const found = await this.#ask(one, consistency)
      .catch(async (error: unknown) => {
        if (!isUnknownLog(error)) throw error;
        // Ask again. The server may have just learnt that the log was deleted and that a new log
        // has its name.
        return this.#ask(one, consistency);
      })
      .catch(async (error: unknown) => {
        const mayCreate = use === "append" && this.mayCreate && this.#id === undefined;
        if (!isUnknownLog(error) || !mayCreate) throw error;
        return this.#create(one);
      });
    // Another call may have found the log first.
    this.#id ??= found;
    if (found !== this.#id) {
      throw new ProglogError("unknown-log", "The log was deleted, and another one has its name.");
    }
    if (!isLocal) this.#isConfirmed = true;
  }

  /**
   * Returns the log's id. The request reads at the end of the log, because a server confirms such a
   * read with the leader, unless `consistency` is `local`.
   */
  async #ask({ server, ...limits }: HttpTry, consistency: Consistency): Promise<string> {
    const path = `${this.#path}/data?from=latest&limit=1&consistency=${consistency}`;
    return this.#servers.ask(server, { path, ...limits }, async (response) => {
      const id = response.headers.get("x-proglog-log");
      await response.body?.cancel();
      if (id === null) throw notOfNode();
      return id;
    });
  }

  async #create({ server, ...limits }: HttpTry): Promise<string> {
    const asked = { path: this.#path, init: { method: "PUT" }, ...limits };
    const { id } = Object(await this.#servers.ask(server, asked, toJson)) as { id?: number };
    if (id === undefined) throw notOfNode();
    return String(id);
  }
}

export function isUnknownLog(error: unknown): boolean {
  return error instanceof ProglogError && error.code === "unknown-log";
}
