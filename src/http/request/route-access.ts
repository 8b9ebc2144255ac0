/**
 * Checks that the caller of a request may use its route.
 *
 * Invariant: a permission that is limited to some keys applies only to routes that read records,
 * and to those in `openToKeys`.
 */
import { ProglogError } from "../../common/errors.ts";
import { basicPasswordOf, bearerOf } from "../../security/access.ts";
import type { Right } from "../../security/access.ts";
import type { Permissions } from "../../security/permissions.ts";
import { defaultLogName } from "../../state-machine/log-table.ts";
import type { Exchange } from "../exchange.ts";
import { invalid } from "./json-body.ts";

/** The fields of a route that say who may use it. */
export interface GuardedRoute {
  readonly operationId: string;
  /** The permission that a caller needs if the nodes have an access file or require TLS. */
  readonly needs: Right | "nothing";
  /**
   * The log that the caller must be allowed to use: the default log, the one named in the path, or
   * one given in the body. For "given", the operation does the check itself.
   */
  readonly log?: "default" | "named" | "given";
  /** True if the route is for probes. It then answers without TLS, even if TLS is required. */
  readonly isProbe?: true;
  /**
   * True if the route accepts `access_token`, and itself enforces a token's limit to some keys
   * (keys/access.ts).
   */
  readonly readsRecords?: true;
}

/**
 * Operations that refuse tokens narrowed by a `proglog` claim, because their responses reveal the
 * cluster's load or history.
 */
const forOperators: readonly string[] = ["metrics", "membershipEvents"];
/**
 * Operations that a token limited to some keys may also use. A client needs a log's id before it
 * can read.
 */
const openToKeys: readonly string[] = ["showLog"];
/**
 * The longest remaining lifetime of a token in the query string: an hour, plus a tolerance for
 * clock skew. It's short because URLs end up in the logs of proxies.
 */
const queryTokenMsMax = 3_630_000;

/**
 * Authenticates the caller, and checks its permission for the route.
 *
 * @param parameter The first parameter of the path.
 * @returns A promise, if the check can't finish synchronously.
 * @throws ProglogError `unauthenticated`, `permission-denied`.
 */
export function checkAccess(
  route: GuardedRoute,
  exchange: Exchange,
  parameter: string,
): Promise<void> | undefined {
  const { auth, caller, host } = exchange;
  const { needs, operationId: operation } = route;
  const log =
    route.log === "named" ? parameter : route.log === "default" ? defaultLogName : undefined;
  auth.auditEvent = { operation, log };
  if (host.access === undefined) return undefined;
  if (needs === "nothing") {
    if (route.isProbe !== true) host.access.admit(caller);
    return undefined;
  }
  const checkPermissions = (permissions: Permissions): void => {
    if (host.access?.rules.isEnforced === true || permissions === auth.permissions.ifEnforced)
      checkQueryToken(route, exchange, permissions);
    const scope = permissions.scopeOf(needs);
    if (operation === "explainCluster") permissions.refuseNarrowed();
    if (forOperators.includes(operation)) permissions.refuseClaim();
    if (log !== undefined) scope.check(log);
    else if (route.log !== "given" && needs !== "read") scope.checkWhole();
  };
  const check = (): void => {
    auth.check(checkPermissions);
    auth.watch({ rights: [needs] });
  };
  const keyedLog = route.readsRecords === true || openToKeys.includes(operation) ? log : undefined;
  const identifying = auth.identify({ token: tokenOf(exchange), caller, keyedLog });
  if (identifying === undefined) check();
  return identifying?.then(check);
}

function tokenOf({ request, queryTokens, isIngest }: Exchange): string | undefined {
  const { authorization } = request.headers;
  const inHeader =
    bearerOf(authorization) ?? (isIngest ? basicPasswordOf(authorization) : undefined);
  if (queryTokens.length <= (inHeader === undefined ? 1 : 0)) return inHeader ?? queryTokens[0];
  throw invalid("Give one token, in Authorization or as access_token.", "access_token");
}

function checkQueryToken(
  route: GuardedRoute,
  { queryTokens, host }: Exchange,
  permissions: Permissions,
): void {
  const { signed, refusal } = permissions;
  if (queryTokens.length === 0 || refusal !== undefined) return;
  const leftMs = (signed?.expiresMs ?? Infinity) - host.clock.wallNow();
  if (route.readsRecords === true && leftMs <= queryTokenMsMax) return;
  const detail =
    "access_token must be a JWT that expires within an hour, and can only be used to read " +
    "records. Otherwise, use the Authorization header.";
  throw new ProglogError("unauthenticated", detail);
}
