/**
 * Fake servers for tests of the HTTP client: a `fetch` without sockets, over one log in memory. The
 * servers can hang, lag behind or be gone.
 *
 * A server that hangs accepts requests and never answers, like a stopped process. Its open streams
 * stay open. As in the real log, each sequence of a producer is appended once.
 */
export type Life = "well" | "hung" | "gone";

interface Stream {
  next: number;
  readonly controller: ReadableStreamDefaultController<Uint8Array>;
}

const timestamp = new Date(1_700_000_000_000).toISOString();

export class FakeServer {
  readonly url: string;
  life: Life = "well";
  /** Where this server's log ends. If undefined, the server has all records. */
  endOffset: number | undefined;
  /** Method and path of each request, in order. */
  readonly requests: string[] = [];
  readonly #log: readonly string[];
  readonly #streams = new Set<Stream>();

  constructor(url: string, log: readonly string[]) {
    this.url = url;
    this.#log = log;
  }

  get openStreams(): number {
    return this.#streams.size;
  }

  /** Returns the number of requests that contain a text. */
  asked(text: string): number {
    return this.requests.filter((request) => request.includes(text)).length;
  }

  get end(): number {
    return Math.min(this.endOffset ?? Infinity, this.#log.length);
  }

  /** Sends each stream the records that it lacks. */
  pump(): void {
    if (this.life !== "well") return;
    for (const stream of this.#streams) {
      while (stream.next < this.end) {
        stream.controller.enqueue(bytesOf(`${this.record(stream.next)}\n`));
        stream.next += 1;
      }
    }
  }

  /** Sends nothing more on its open streams, like a load balancer that has forgotten them. */
  forgetStreams(): void {
    this.#streams.clear();
  }

  /** Writes any text to each stream. */
  write(text: string): void {
    for (const { controller } of this.#streams) controller.enqueue(bytesOf(text));
  }

  record(offset: number): string {
    return JSON.stringify({ offset, timestamp, message: this.#log[offset] });
  }

  stream(from: number, follow: boolean, signal: AbortSignal | null | undefined): Response {
    let forget = (): void => undefined;
    const body = new ReadableStream<Uint8Array>({
      start: (controller) => {
        const stream = { next: from, controller };
        this.#streams.add(stream);
        const abort = (): void => {
          forget();
          controller.error(signal?.reason);
        };
        forget = () => {
          this.#streams.delete(stream);
          signal?.removeEventListener("abort", abort);
        };
        signal?.addEventListener("abort", abort, { once: true });
        this.pump();
        if (!follow && this.life === "well") {
          forget();
          controller.close();
        }
      },
      cancel: () => forget(),
    });
    return new Response(body, { headers: { "content-type": "application/x-ndjson" } });
  }
}

export class FakeWeb {
  readonly log: string[] = [];
  readonly servers: readonly FakeServer[];
  /** False: no server can confirm where the log ends, as without a quorum. */
  canConfirm = true;
  /** Number of requests without an answer. */
  pending = 0;
  readonly #applied = new Map<string, number>();

  constructor(count: number) {
    this.servers = Array.from(
      { length: count },
      (_, nth) => new FakeServer(`http://${"abcdefghi"[nth] ?? ""}.test`, this.log),
    );
  }

  append(...values: readonly string[]): void {
    this.log.push(...values);
    for (const server of this.servers) server.pump();
  }

  readonly fetch: typeof fetch = async (input, init) => {
    const url = new URL(input instanceof Request ? input.url : input);
    const signal = init?.signal;
    signal?.throwIfAborted();
    const server = this.servers.find(({ url: own }) => own === url.origin);
    if (server === undefined || server.life === "gone") throw new TypeError("fetch failed");
    // These servers have no cluster id, and begin to hang only after they have said so.
    if (url.pathname === "/readyz") return Response.json({});
    if (url.pathname === "/livez") return this.#probe(server, signal);
    server.requests.push(`${init?.method ?? "GET"} ${url.pathname}${url.search}`);
    if (server.life === "hung") return this.#hang(signal);
    if (init?.method === "POST") return this.#append(init.body as string);
    return this.#read(server, url.searchParams, signal);
  };

  async #probe(server: FakeServer, signal: AbortSignal | null | undefined): Promise<Response> {
    if (server.life === "hung") return this.#hang(signal);
    return Response.json({ live: true }, { headers: { "x-proglog-term": "1" } });
  }

  async #hang(signal: AbortSignal | null | undefined): Promise<never> {
    this.pending += 1;
    try {
      return await new Promise<never>((_, reject) => {
        signal?.addEventListener("abort", () => reject(signal.reason as Error), { once: true });
      });
    } finally {
      this.pending -= 1;
    }
  }

  #read(
    server: FakeServer,
    query: URLSearchParams,
    signal: AbortSignal | null | undefined,
  ): Response {
    const offset = query.get("offset");
    const isConfirmed = this.canConfirm || query.get("consistency") === "local";
    if (offset !== null) {
      if (Number(offset) < server.end) return new Response(server.record(Number(offset)));
      if (!isConfirmed) return unconfirmed();
      const fields = { endOffset: server.end, outcome: null, retryable: false };
      return Response.json({ code: "offset-out-of-range", detail: "", ...fields }, { status: 404 });
    }
    const from = query.get("from") ?? "";
    if (query.has("limit")) {
      const next = from === "earliest" ? 0 : server.end;
      return Response.json({ messages: [], next });
    }
    const isFollowing = query.get("follow") === "true";
    const answer = server.stream(Number(from), isFollowing, signal);
    return isFollowing || isConfirmed ? answer : brokenOff(answer);
  }

  #append(body: string): Response {
    const { message, messages, producerId, sequence } = JSON.parse(body) as {
      readonly message?: string;
      readonly messages?: readonly string[];
      readonly producerId: string;
      readonly sequence: number;
    };
    const name = `${producerId} ${String(sequence)}`;
    const known = this.#applied.get(name);
    const offset = known ?? this.log.length;
    this.#applied.set(name, offset);
    if (known === undefined) this.append(...(messages ?? [message ?? ""]));
    return Response.json({ offset, timestamp }, { status: 201 });
  }
}

/** The answer of a node that can't confirm where the log ends. */
function unconfirmed(): Response {
  const problem = { code: "cannot-confirm", detail: "", outcome: null, retryable: true };
  return Response.json(problem, { status: 503 });
}

/** An answer whose connection is cut. The part that had arrived is lost, as with a real `fetch`. */
function brokenOff({ headers }: Response): Response {
  const start = (body: ReadableStreamDefaultController<Uint8Array>): void => {
    body.error(new TypeError("terminated"));
  };
  return new Response(new ReadableStream({ start }), { headers });
}

function bytesOf(text: string): Uint8Array {
  return new TextEncoder().encode(text);
}

/** Keeps the client's questions for the cluster's id from a `fetch` that plays a script. */
export function abstaining(scripted: typeof fetch): typeof fetch {
  return async (input, init) =>
    typeof input === "string" && input.endsWith("/readyz?verbose")
      ? Response.json({})
      : scripted(input, init);
}
