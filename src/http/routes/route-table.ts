/**
 * Finds the route that serves a request, and checks that the caller may use the route.
 *
 * A route describes itself: /openapi.json is put together from the routes (openapi.ts). Paths match
 * exactly, except for segments that are parameters. HEAD has the same handler as GET, and the
 * exchange leaves out the body.
 */
import { ProglogError } from "../../common/errors.ts";
import type { ErrorCode } from "../../common/errors.ts";
import { checkClusterId } from "../../service/cluster/cluster-id-check.ts";
import type { Exchange } from "../exchange.ts";
import { OtherKeyError } from "../keys/access.ts";
import { traceRequest } from "../request/request-span.ts";
import { checkAccess } from "../request/route-access.ts";
import type { GuardedRoute } from "../request/route-access.ts";

export type Method = "GET" | "POST" | "PUT" | "PATCH" | "DELETE";

/** Answers one request. Gets the parameters of the path, already decoded. */
export type Handler = (exchange: Exchange, ...parameters: string[]) => Promise<void> | void;

/** One method of one path: who may use it, what serves it, and its description for OpenAPI. */
export interface Route extends GuardedRoute {
  readonly method: Method;
  /** The path in OpenAPI's notation. Segments may be parameters: `/logs/{name}/data`. */
  readonly path: string;
  /** True if a request may start a trace. Otherwise, it only continues the caller's trace. */
  readonly startsTraces?: true;
  readonly serve: Handler;
  /** The operation id of HEAD. The default is `operationId` followed by `Head`. */
  readonly headOperationId?: string;
  readonly summary: string;
  readonly description?: string;
  /** Query parameters and headers. The parameters in the path are added to them. */
  readonly parameters?: readonly object[];
  readonly requestBody?: object;
  /** The ways to authenticate, if they differ from those of other routes. */
  readonly security?: readonly object[];
  /** The successful answers, by status. */
  readonly responses: Readonly<Record<number, Answer>>;
  /** The route's own error codes, in addition to those that all routes have (openapi.ts). */
  readonly problems?: readonly ErrorCode[];
}

/** The OpenAPI description of a response, without the headers that all responses share. */
export interface Answer {
  readonly description: string;
  readonly content?: object;
  readonly headers?: object;
}

const dataAdvice = "To append a record, use POST /Data. To read records, use GET /Data.";

/** The path doesn't support the method; `allow` lists the methods that it supports. */
export class MethodNotAllowedError extends ProglogError {
  readonly allow: string;

  constructor(allow: string, path: string) {
    const advice = path === "/" ? ` ${dataAdvice}` : "";
    super("method-not-allowed", `This path only supports ${allow}.${advice}`, { outcome: null });
    this.allow = allow;
  }
}

type RoutesByMethod = Map<string, Route>;

/** A path with parameters. Each parameter is a capture group of the pattern. */
interface Pattern {
  readonly pattern: RegExp;
  readonly methods: RoutesByMethod;
}

export class RouteTable {
  readonly #exact = new Map<string, RoutesByMethod>();
  /** The routes whose path has a parameter. */
  readonly #patterns = new Map<string, Pattern>();

  constructor(routes: readonly Route[]) {
    for (const route of routes) {
      const { method, path } = route;
      if (!path.includes("{")) {
        this.#exact.getOrInsert(path, new Map()).set(method, route);
        continue;
      }
      const pattern = new RegExp(`^${path.replaceAll(/\{\w+\}/g, "([^/]+)")}$`);
      this.#patterns.getOrInsert(path, { pattern, methods: new Map() }).methods.set(method, route);
    }
  }

  /** @throws ProglogError `not-found`, `method-not-allowed`, `unauthenticated`, … */
  async dispatch(exchange: Exchange): Promise<void> {
    const exact = this.#exact.get(exchange.path);
    if (exact !== undefined) {
      await serve(routeOf(exact, exchange), exchange, []);
      return;
    }
    for (const { pattern, methods } of this.#patterns.values()) {
      const segments = pattern.exec(exchange.path)?.slice(1);
      if (segments === undefined) continue;
      await serve(routeOf(methods, exchange), exchange, segments.map(decodeSegment));
      return;
    }
    throw notFound();
  }
}

async function serve(route: Route, exchange: Exchange, parameters: string[]): Promise<void> {
  traceRequest(exchange, route);
  try {
    const checking = checkAccess(route, exchange, parameters[0] ?? "");
    if (checking !== undefined) {
      await checking;
      if (exchange.isAbandoned) return;
    }
    const named = exchange.request.headers["x-proglog-cluster-id"];
    if (typeof named === "string") checkClusterId(named, exchange.host.cluster.identify());
    await route.serve(exchange, ...parameters);
  } catch (error) {
    if (!(error instanceof OtherKeyError)) exchange.auth.noteFailure(error);
    throw error;
  }
}

function routeOf(methods: RoutesByMethod, exchange: Exchange): Route {
  const route = methods.get(exchange.isHead ? "GET" : (exchange.request.method ?? "GET"));
  if (route !== undefined) return route;
  const allowed = [...methods.keys()].map((name) => (name === "GET" ? "GET, HEAD" : name));
  throw new MethodNotAllowedError(allowed.join(", "), exchange.path);
}

function decodeSegment(segment: string): string {
  // The longest valid name is that of a Kafka group's cursor. The group's name has up to 249 bytes,
  // and each byte may be escaped as three characters.
  if (segment.length > 750) throw notFound();
  if (!segment.includes("%")) return segment;
  try {
    return decodeURIComponent(segment);
  } catch {
    throw notFound();
  }
}

function notFound(): ProglogError {
  return new ProglogError(
    "not-found",
    `There is nothing at this path; /openapi.json lists all paths. ${dataAdvice}`,
  );
}
