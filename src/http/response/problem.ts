/**
 * Turns an error into an answer with a problem document (RFC 9457).
 *
 * The answer must never reveal a stack, a path or a cause, only the ProglogError's own text and
 * fields.
 */
import type { ProglogError } from "../../common/errors.ts";

export const problemContentType = "application/problem+json";

export interface ProblemAnswer {
  readonly status: number;
  readonly headers: Readonly<Record<string, string>>;
  readonly body: string;
}

export interface ProblemOptions {
  /** True for GET and HEAD, which write nothing and so have no unknown outcome. */
  readonly isRead: boolean;
  /** True if temporary failures get the status 503. Log shippers drop a batch after others. */
  readonly isIngest?: boolean;
  /** True if a 401 asks for a password instead of a Bearer token. */
  readonly asksForBasic?: boolean;
  /** For `not-leader`: the address on the leader to which the answer redirects. */
  readonly location?: string | undefined;
  /** The path of the records that the request is about; default `/Data`. */
  readonly dataPath?: string;
  /** More headers, such as Allow. */
  readonly headers?: Readonly<Record<string, string>>;
  /** More fields of the body. */
  readonly fields?: Readonly<Record<string, unknown>>;
}

export function problemAnswer(error: ProglogError, options: ProblemOptions): ProblemAnswer {
  const headers: Record<string, string> = {
    "Content-Type": problemContentType,
    "Cache-Control": "no-store",
    ...options.headers,
  };
  if (options.location !== undefined) headers["Location"] = options.location;
  if (error.code === "write-concern-timeout") {
    const { dataPath = "/Data" } = options;
    headers["Location"] = `${dataPath}?offset=${String(Number(error.fields["offset"]))}`;
  }
  if (error.code === "unauthenticated")
    headers["WWW-Authenticate"] =
      options.asksForBasic === true ? 'Basic realm="proglog"' : "Bearer";
  const isTemporary = error.retryable || error.http >= 500;
  const status = options.isIngest === true && isTemporary ? 503 : error.http;
  const retryAfter = retryAfterSeconds(error, status);
  if (retryAfter !== undefined) headers["Retry-After"] = String(retryAfter);
  const body = JSON.stringify({
    ...error.fields,
    ...options.fields,
    type: `urn:proglog:error:${error.code}`,
    title: error.title,
    status,
    detail: error.message,
    code: error.code,
    retryable: error.retryable,
    outcome: options.isRead && error.outcome === "unknown" ? null : error.outcome,
  });
  return { status, headers, body };
}

/**
 * Returns the value of the header Retry-After; undefined for no header. If the error doesn't say
 * how long to wait, the value is 1 for the statuses 503 and 429, whose causes usually go away soon.
 */
function retryAfterSeconds(error: ProglogError, status: number): number | undefined {
  if (error.retryAfterMs !== undefined) return Math.max(1, Math.ceil(error.retryAfterMs / 1000));
  return status === 503 || status === 429 ? 1 : undefined;
}
