/**
 * Cursors over HTTP: the calls about cursors, and the records of a loop with a cursor.
 *
 * `CursorLoop` has the rules for moving a cursor, for both clients.
 */
import type {
  CursorDescription,
  CursorRequest,
  LogDescription,
} from "../../common/api/log-description.js";
import type { CallDeadline, CursorCalls, CursorNode } from "../grpc/cursor-calls.js";
import type { CursorLoop } from "../core/cursors/cursor-loop.js";
import type { HttpCalls } from "./calls.js";
import type { HttpTry, Pace } from "./calls.js";
import { invalid } from "./errors.js";
import type { HttpRecord } from "./record.js";
import { toJson } from "./servers.js";
import type { Asked, HttpServers } from "./servers.js";

type Limits = Parameters<CursorNode["findCursor"]>[2];
type Ask<T> = (node: CursorNode, limits: Limits) => Promise<T>;
type Fields = Readonly<Record<string, unknown>>;

/** The calls about cursors to one server. */
class HttpNode implements CursorNode {
  readonly #servers: HttpServers;
  readonly #server: string;

  constructor(servers: HttpServers, server: string) {
    this.#servers = servers;
    this.#server = server;
  }

  async findLog(name: string, limits: Limits): Promise<LogDescription> {
    return (await this.#ask(limits, pathOf(name))) as LogDescription;
  }

  async findCursor(log: string, name: string, limits: Limits): Promise<CursorDescription> {
    const { logId } = limits;
    return (await this.#ask(limits, pathOf(log, name), "GET", { logId })) as CursorDescription;
  }

  async listCursors(log: string, limits: Limits): Promise<readonly CursorDescription[]> {
    const { logId } = limits;
    const answer = await this.#ask(limits, `${pathOf(log)}/cursors`, "GET", { logId });
    return (answer as { readonly cursors: readonly CursorDescription[] }).cursors;
  }

  /** @returns The cursor after the change; nothing if it was released or deleted. */
  async changeCursor(request: CursorRequest, limits: Limits): Promise<CursorDescription> {
    const { type, log, name, ...fields } = request;
    const [method, suffix] = routes[type];
    const answer = await this.#ask(limits, pathOf(log, name) + suffix, method, fields);
    return answer as CursorDescription;
  }

  async #ask(limits: Limits, path: string, method = "GET", fields: Fields = {}): Promise<unknown> {
    const { signal = new AbortController().signal } = limits;
    const take = async (response: Response): Promise<unknown> =>
      response.status === 204 ? undefined : toJson(response);
    return this.#servers.withNewer(this.#server, newerNames, async (isOld) => {
      const given = Object.entries(fields).filter(
        // An epoch of 0 means that there is no claim.
        ([name, value]) =>
          value !== undefined &&
          !(name === "epoch" && value === 0) &&
          !(isOld && newerNames.includes(name)),
      );
      const asked = { ...limits, ...requestOf(path, method, given), signal };
      return this.#servers.ask(this.#server, asked, take);
    });
  }
}

/** The fields and parameters that release 0.2.0 refuses. */
const newerNames = ["logId", "from"];
const routes = {
  put: ["PUT", ""],
  delete: ["DELETE", ""],
  claim: ["POST", "/claim"],
  release: ["DELETE", "/claim"],
} as const;

/** Puts the fields into the body, or into the query if the method has no body. */
function requestOf(
  path: string,
  method: string,
  fields: readonly (readonly [string, unknown])[],
): Pick<Asked, "path" | "init"> {
  if (method === "PUT" || method === "POST") {
    const headers = { "content-type": "application/json" };
    return { path, init: { method, headers, body: JSON.stringify(Object.fromEntries(fields)) } };
  }
  const query = fields.map(([name, value]) => `${name}=${String(value)}`).join("&");
  return { path: query === "" ? path : `${path}?${query}`, init: { method } };
}

function pathOf(log: string, cursor?: string): string {
  const path = `/logs/${encodeURIComponent(log)}`;
  return cursor === undefined ? path : `${path}/cursors/${encodeURIComponent(cursor)}`;
}

export class HttpCursorCalls implements CursorCalls {
  readonly #calls: HttpCalls;

  constructor(calls: HttpCalls) {
    this.#calls = calls;
  }

  async ask<T>(pace: Pace, limits: CallDeadline, ask: Ask<T>): Promise<T> {
    const { servers } = this.#calls.parts;
    const askOne = async ({ server, ...tryLimits }: HttpTry): Promise<T> =>
      ask(new HttpNode(servers, server), tryLimits);
    return this.#calls.until(limits, askOne, pace);
  }
}

/** A record from a loop with a cursor. */
export class HttpCursorRecord implements HttpRecord {
  readonly offset: number;
  readonly timestampMs: number;
  readonly message: unknown;
  readonly key: string | undefined;
  readonly headers: Readonly<Record<string, string>>;
  readonly #loop: CursorLoop;

  constructor(record: HttpRecord, loop: CursorLoop) {
    this.offset = record.offset;
    this.timestampMs = record.timestampMs;
    this.message = record.message;
    this.key = record.key;
    this.headers = record.headers;
    this.#loop = loop;
  }

  /** The number of the loop's claim, which rises with each claim; 0 without `exclusive`. */
  get epoch(): number {
    return this.#loop.epoch;
  }

  /** @throws ProglogError `invalid-request` for anything but a record from a loop with a cursor. */
  static loopOf(record: HttpCursorRecord): CursorLoop {
    const isRecord: boolean = record instanceof HttpCursorRecord;
    if (isRecord) return record.#loop;
    throw invalid("Option after must be a record from a loop with a cursor.");
  }

  /**
   * Moves the cursor past this record. Resolves when that is durable in the cluster. Earlier
   * records then count as done too.
   *
   * @throws ProglogError `cursor-taken` if another reader has claimed the cursor; the last error if
   *   no try succeeds in time.
   */
  async commit(): Promise<void> {
    await this.#loop.commit(this.offset + 1);
  }
}
