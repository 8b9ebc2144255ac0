/** Both clients, with servers that answer each try of an append as a test has listed. */
import type { Client } from "../../../../src/client/client.ts";
import { ProglogError } from "../../../../src/common/errors.ts";
import { manualHttp } from "../fetch/manual-http.ts";
import { ManualNodes } from "../grpc/manual-nodes.ts";
import type { ManualClock } from "../manual-clock.ts";

/** For the client, a lost request and a lost answer look the same. Over gRPC, so does a 502. */
type Failure = ProglogError | "lost" | "bad gateway";
/** After "silence", the test can answer the try later. */
export type Reply = Failure | { readonly appliedBut: Failure } | "applied" | "silence";

interface Try {
  readonly kind: string;
  readonly since: unknown;
  /** Only plain appends have this and the following fields. */
  readonly producer?: { readonly id: unknown; readonly sequence: unknown };
  readonly values?: readonly unknown[];
  /** All that must be the same in a retry. */
  readonly content?: string;
  readonly isAborted?: () => boolean;
}

type Signal = AbortSignal | null | undefined;

const applied = { offset: 0, count: 1, timestampMs: 1, duplicate: false };

/** Calls `start`, and waits for it to resolve, or for the signal. */
async function abortable<T>(signal: Signal, start: (resolve: (value: T) => void) => void) {
  return new Promise<T>((resolve, reject) => {
    signal?.addEventListener("abort", () => reject(signal.reason as Error));
    start(resolve);
  });
}

/** The servers, apart from their transport. The last reply is given again and again. */
function serversOf(replies: readonly Reply[]) {
  const tries: (Try & { readonly answer: (reply: Exclude<Reply, "silence">) => void })[] = [];
  /** The values of the applied plain appends. Each sequence of a producer is applied once. */
  const log: unknown[] = [];
  const offsets = new Map<string, number>();
  /** The questions about an outcome. They get the answer "never", unless they are held. */
  const questions: { producer: unknown; signal: Signal; answer: (type: string) => void }[] = [];
  const cluster = { position: 5, holdsQuestions: false };
  const append = async (sent: Try, signal?: Signal): Promise<number | Failure> => {
    const reply = await abortable<Exclude<Reply, "silence">>(signal, (answer) => {
      const listed = replies[tries.length] ?? replies.at(-1) ?? "silence";
      tries.push({ ...sent, answer });
      if (listed !== "silence") answer(listed);
    });
    if (reply === "lost" || reply === "bad gateway" || reply instanceof ProglogError) return reply;
    const name = JSON.stringify(sent.producer);
    const offset = offsets.get(name) ?? log.length;
    if (!offsets.has(name)) log.push(...(sent.values ?? []));
    offsets.set(name, offset);
    return reply === "applied" ? offset : reply.appliedBut;
  };
  const outcome = async (producer: unknown, signal: Signal) =>
    abortable<string>(signal, (answer) => {
      questions.push({ producer, signal, answer });
      if (!cluster.holdsQuestions) answer("never");
    });
  return { append, outcome, state: { tries, log, questions, cluster } };
}

export type Scripted = ReturnType<typeof serversOf>["state"] & {
  readonly client: Client;
  readonly clock: ManualClock;
};

interface Options {
  readonly deliveryTimeoutMs?: number;
}

function overGrpc(replies: readonly Reply[], options: Options = {}): Scripted {
  const nodes = new ManualNodes();
  const { append, outcome, state } = serversOf(replies);
  const call = async (sent: Try, signal: Signal): Promise<void> => {
    const end = await append(sent, signal);
    if (end instanceof ProglogError) throw end;
    if (typeof end === "string")
      throw new ProglogError("unavailable", "Lost.", { outcome: "unknown" });
  };
  nodes.onAppend = (stream, request) => {
    const { id, count, since, producerId, sequence } = request;
    const at = stream.requests.findIndex((one) => one.id === id);
    const sent = { since, producer: { id: producerId, sequence }, values: stream.texts[at] ?? [] };
    const isAborted = () => stream.isCancelled;
    void append({ ...sent, kind: "plain", content: JSON.stringify(sent), isAborted }).then(
      async (end) => {
        if (typeof end === "number") return stream.apply(end, { id, count });
        return end instanceof ProglogError ? stream.refuse(end, at) : stream.end("broken");
      },
    );
  };
  nodes.calls = () => ({
    status: async () => ({ ...nodes.status(), position: state.cluster.position }),
    findLog: async () => ({ keys: true }) as never,
    outcome: async ({ producer }, limits) =>
      ({ ...applied, type: await outcome(producer, limits?.signal) }) as never,
    produceSeries: async ({ appends }, limits) => {
      await call({ kind: "series", since: appends[0]?.since }, limits?.signal);
      return appends.map(() => ({ outcome: "applied", ...applied }));
    },
    produceAtomic: async ({ since }, limits) => {
      await call({ kind: "atomic", since }, limits?.signal);
      return { results: [], ...applied };
    },
  });
  return { ...state, client: nodes.client(options), clock: nodes.clock };
}

function responseOf(failure: Failure): Response {
  if (failure === "lost") throw new TypeError("fetch failed");
  if (failure === "bad gateway") return new Response("<html>", { status: 502 });
  const { code, outcome, retryable, fields, http: status } = failure;
  return Response.json({ code, outcome, retryable, ...fields }, { status });
}

function overHttp(replies: readonly Reply[], options: Options = {}): Scripted {
  const { append, outcome, state } = serversOf(replies);
  const kinds: Readonly<Record<string, string>> = {
    Data: "plain",
    series: "series",
    appends: "atomic",
    outcome: "outcome",
  };
  const { client, clock } = manualHttp({
    ...options,
    async fetch(input, { body, signal } = {}) {
      const { position } = state.cluster;
      const headers = { "x-proglog-cluster-id": "c", "x-proglog-position": `${position}` };
      const { pathname } = new URL(input instanceof Request ? input.url : input);
      const kind = kinds[pathname.split("/").at(-1) ?? ""];
      if (kind === undefined) return Response.json({ members: [] }, { headers });
      const content = body as string;
      const { since, parts, producerId, sequence, message, messages } = JSON.parse(content);
      const producer = { id: producerId, sequence };
      if (kind === "outcome") {
        return Response.json({ outcome: await outcome(producer, signal) }, { headers });
      }
      const values = messages ?? [message];
      const isAborted = () => signal?.aborted === true;
      const plain = kind === "plain" && { producer, values, content, isAborted };
      const end = await append({ kind, since: since ?? parts?.[0]?.since, ...plain }, signal);
      if (typeof end !== "number") return responseOf(end);
      const results = parts?.map(() => ({ outcome: "applied", ...applied }));
      return Response.json({ results, ...applied, offset: end, count: values.length }, { headers });
    },
  });
  return { ...state, client: client as unknown as Client, clock };
}

export const scripted = { Client: overGrpc, HttpClient: overHttp };
