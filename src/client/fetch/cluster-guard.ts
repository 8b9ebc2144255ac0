/**
 * Keeps the requests of an HTTP client in one cluster (core/cluster-choice.ts).
 *
 * A write names the cluster in a header, so that another cluster refuses it. A read doesn't,
 * because a browser would send a preflight for each URL. Its answer is checked instead.
 */
import { ProglogError } from "../../common/errors.js";
import type { Outcome } from "../../common/errors.js";
import { parseJson } from "../../common/text/parse-json.js";
import { withoutUrlSecrets } from "../../common/text/secret-text.js";
import { ClusterChoice } from "../core/cluster-choice.js";
import type { ChoiceParts } from "../core/cluster-choice.js";
import type { Ballot } from "../core/cluster-rules.js";
import { asError, FetchError, problemFrom } from "./errors.js";

/** What to send, with the headers as a plain object. */
export interface PlainInit extends RequestInit {
  readonly headers?: Record<string, string>;
}

const idHeader = "x-proglog-cluster-id";

export class ClusterGuard {
  readonly choice: ClusterChoice;
  /** Why the last request has failed, if a retry may succeed. */
  lastError: ProglogError | undefined;
  readonly #fetch: typeof fetch;
  readonly #problemOf: (response: Response) => Promise<ProglogError>;
  /**
   * Servers of another origin whose answers don't show the header. A proxy may have CORS rules of
   * its own there, and the browser would then refuse to send a request with the header.
   */
  readonly #hiding = new Set<string>();

  constructor(
    urls: readonly string[],
    send: typeof fetch,
    { clock, warn, tokens }: Pick<ChoiceParts<Ballot>, "clock" | "warn" | "tokens">,
  ) {
    this.#fetch = send;
    const hasOtherServers = urls.length > 1;
    this.#problemOf = async (response) => problemFrom(response, { clock, hasOtherServers });
    const ask = async (server: string, signal: AbortSignal) => this.#ballotOf(server, signal);
    this.choice = new ClusterChoice({ clock, servers: () => urls, ask, warn, tokens });
  }

  /** True if a request to this server needn't wait for `choice.confirm`. */
  maySend(server: string): boolean {
    return this.choice.mayCall() && this.choice.lateAnswerOf(server) === undefined;
  }

  /**
   * Sends a request, and returns the answer if it's a success.
   *
   * @throws ProglogError that the node returned, or `unavailable` if it belongs to another cluster;
   *   what `fetch` throws.
   */
  async send(
    server: string,
    { path, init }: { readonly path: string; readonly init: PlainInit },
    onAnswer?: (response: Response) => void,
  ): Promise<Response> {
    const { choice } = this;
    const { id } = choice;
    // Reads don't have the header, and a proxy may drop it.
    if (choice.isOutvoted(server)) throw foreignError(server, "not_applied");
    const isWrite = (init.method ?? "GET") !== "GET";
    const isNamed = isWrite && id !== null && !this.#hiding.has(server);
    const sent = isNamed ? { ...init, headers: { ...init.headers, [idHeader]: id } } : init;
    const response = await this.#fetch(server + path, sent).catch((error: unknown) => {
      choice.noteFailure();
      if (error instanceof ProglogError || init.signal?.aborted === true) throw error;
      const failure = new FetchError(server, error);
      this.lastError = asError(failure, null);
      throw failure;
    });
    if (response.status >= 500) choice.noteFailure();
    onAnswer?.(response);
    const problem = response.ok ? undefined : await this.#problemOf(response);
    this.lastError = problem?.retryable === true ? problem : undefined;
    const { callerClusterId, clusterId } = problem?.fields ?? {};
    const told = this.#idIn(server, response) ?? (callerClusterId === id ? clusterId : null);
    // A node redirects a write without the header, to an address that the program hasn't named.
    if (typeof told === "string") choice.hear(response.redirected ? response.url : server, told);
    if (id === null || typeof told !== "string" || told === id) {
      if (problem !== undefined) throw problem;
      return response;
    }
    if (!isWrite) throw foreignError(server, null);
    throw foreignError(server, problem?.outcome === "not_applied" ? "not_applied" : "unknown");
  }

  #idIn(server: string, { headers, type }: Response): string | null {
    const id = headers.get(idHeader);
    if (id === null && type === "cors") this.#hiding.add(server);
    else this.#hiding.delete(server);
    return id;
  }

  /** A server reports its id at this path to any caller, even if it isn't ready. */
  async #ballotOf(server: string, signal: AbortSignal): Promise<Ballot | undefined> {
    const response = await this.#fetch(`${server}/readyz?verbose`, { signal });
    // A proxy may answer with a page of any length.
    const isJson = /[/+]json\b/.test(response.headers.get("content-type") ?? "");
    const { id, ...state } = readinessIn(isJson ? await response.text() : "{}");
    const clusterId = this.#idIn(server, response) ?? id;
    // Gateways report only a name, which needn't be unique.
    const name = response.headers.get("x-proglog-node") ?? "";
    const node = response.headers.get("x-proglog-node-id") ?? `${server} ${name}`;
    return clusterId === undefined ? undefined : { clusterId, node, ...state };
  }
}

function readinessIn(text: string): Omit<Ballot, "clusterId" | "node"> & { id?: string } {
  try {
    const {
      checks = [],
      recoveredFrom = [],
      voterCount,
    } = parseJson(text) as {
      checks?: Record<string, unknown>[];
      recoveredFrom?: unknown[];
      voterCount?: unknown;
    };
    const passed = (wanted: string) =>
      checks.find(({ name, ok }) => name === wanted && ok === true);
    const id = passed("cluster")?.["detail"];
    const hasLeader = passed("leader") !== undefined;
    return {
      ...(isId(id) && { id }),
      ...(typeof voterCount === "number" && { voterCount }),
      hasLeader,
      recoveredFrom: recoveredFrom.filter(isId),
    };
  } catch {
    // A proxy has replaced the body. The headers may still be the node's.
    return {};
  }
}

function isId(id: unknown): id is string {
  return typeof id === "string" && /^[\w-]{1,64}$/.test(id);
}

function foreignError(server: string, outcome: Outcome | null): ProglogError {
  const detail = `${withoutUrlSecrets(server)} belongs to another cluster.`;
  return new ProglogError("unavailable", detail, { outcome });
}
