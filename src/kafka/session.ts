/**
 * Authenticates a connection, and serves the three APIs that work before authentication. A
 * caller is known by its certificate, or by a token that it sends with SASL PLAIN or OAUTHBEARER.
 *
 * | API              | what its versions add                                          |
 * | ---------------- | -------------------------------------------------------------- |
 * | ApiVersions      | 1 the throttle time, 3 the name and the release of the client  |
 * | SaslHandshake    | 1 the token comes in SaslAuthenticate, and not without a header |
 * | SaslAuthenticate | 1 the lifetime of the session, 2 the flexible layout           |
 *
 * Invariant: a failed SASL exchange is final, so each guess of a token costs a new connection.
 */
import type { Caller } from "../common/caller.ts";
import { bearerOf } from "../security/access.ts";
import type { Right } from "../security/access.ts";
import { AuthContext } from "../security/auth-context.ts";
import type { AuthServices } from "../security/auth-context.ts";
import type { LogScope } from "../security/log-scope.ts";
import { codes, noFailure } from "./wire/codes.ts";
import type { Failure } from "./wire/codes.ts";
import { apiVersionsKey } from "./wire/messages.ts";
import type { Tables } from "./wire/messages.ts";
import {
  bytes,
  fixed,
  int16,
  int32,
  int64,
  list,
  nullableString,
  since,
  string,
  struct,
} from "./wire/types.ts";

const mechanisms = ["PLAIN", "OAUTHBEARER"];
const usedRights = ["read", "write", "admin"] as const;
/** A lifetime of 0 would mean that the session never ends. */
const lifetimeMsMin = 1000;
/** Some clients count in nanoseconds or set a timer, and would overflow. */
const lifetimeMsMax = 2 ** 31 - 1;

let sessionCount = 0;

export class Session {
  /** Tells this connection from the others of the process. */
  readonly id = `${++sessionCount}`;
  /**
   * What must come next: anything, a SaslAuthenticate request, the token without a header (after
   * version 0 of the handshake), or the end of the connection.
   */
  expects: "request" | "authenticate" | "bare-token" | "end" = "request";
  mechanism = "PLAIN";
  /** Why the caller was refused last. */
  refusal = "The caller needs a known certificate, or a token with SASL PLAIN or OAUTHBEARER.";
  /** True if the connection ends because the token couldn't be checked. */
  isPutOff = false;
  readonly auth: AuthContext;
  readonly #caller: Caller;
  #scopes: Partial<Record<Right, LogScope | undefined>> = {};
  /** Who has signed in with a token. */
  #signedIn: string | undefined;

  constructor(guard: AuthServices, caller: Caller, host = "") {
    this.auth = new AuthContext(guard, "kafka", () => host);
    this.#caller = caller;
    const refusal = guard.access?.rules.refusalOf(caller);
    if (refusal !== undefined) {
      this.#refuse(caller.isSecure ? refusal.message : "This port requires TLS.");
      return;
    }
    // Without a token, this takes no time.
    void this.auth.identify({ token: undefined, caller });
    if (this.auth.permissions.find("read") !== undefined) this.#admit();
  }

  get isKnown(): boolean {
    return this.#scopes.read !== undefined && this.expects === "request";
  }

  may(right: Right, topic?: string): boolean {
    const scope = this.#scopes[right];
    return scope !== undefined && (topic === undefined ? scope.isWhole : scope.has(topic));
  }

  /** After this time, the caller must have signed in again. 0 stands for never. */
  lifetimeMs(nowMs: number): number {
    const { signed } = this.auth.permissions;
    if (signed === undefined) return 0;
    return Math.min(Math.max(Math.floor(signed.expiresMs - nowMs), lifetimeMsMin), lifetimeMsMax);
  }

  /**
   * Takes the SASL message. A token that can't be checked now seems to be accepted, but the
   * connection ends before its next request. Clients then connect again, while kafkajs gives up
   * after any failure of the exchange itself, even a close (ADR-0020).
   */
  async authenticate(message: Buffer): Promise<"accepted" | "refused"> {
    await this.auth.identify({ token: this.#tokenIn(message.toString()), caller: this.#caller });
    const { refusal, signed, name, isNarrowed } = this.auth.permissions;
    if (refusal !== undefined) {
      this.#refuse(refusal.message);
      this.isPutOff = refusal.retryable;
      return this.isPutOff ? "accepted" : "refused";
    }
    // Even the `read` permission can join a group and commit its offsets.
    if (isNarrowed) {
      return this.#refuse(
        `The Kafka port doesn't accept a token that has the "proglog" claim or is ` +
          "limited to some keys.",
      );
    }
    const who = JSON.stringify(signed ? [signed.claims["iss"], signed.subject] : name);
    if (who !== (this.#signedIn ??= who))
      return this.#refuse("This connection is already authenticated as a different user.");
    this.#admit();
    return "accepted";
  }

  /** Ends the connection after the current answer. */
  fail(code: number, detail: string): Failure {
    this.#refuse(detail);
    return { errorCode: code, errorMessage: detail };
  }

  /** PLAIN has a role, a user and a password (RFC 4616). OAUTHBEARER has fields (RFC 7628). */
  #tokenIn(message: string): string | undefined {
    if (this.mechanism === "PLAIN") return message.split("\0")[2]?.trim();
    return bearerOf(
      message
        .split("\x01")
        .find((field) => field.startsWith("auth="))
        ?.slice(5),
    );
  }

  #refuse(detail: string): "refused" {
    this.expects = "end";
    this.refusal = detail;
    return "refused";
  }

  #admit(): void {
    for (const right of usedRights) this.#scopes[right] = this.auth.permissions.find(right);
    this.auth.watch({ rights: usedRights, takesRequests: true });
    this.expects = "request";
  }
}

/** An API that callers may use before they are known. */
export interface SessionApi<Request = unknown, Response = unknown> extends Tables<
  Request,
  Response
> {
  greet(
    request: NoInfer<Request>,
    session: Session,
    version: number,
    nowMs: number,
  ): NoInfer<Response> | Promise<NoInfer<Response>>;
}

function sessionApi<Request, Response>(declared: SessionApi<Request, Response>): SessionApi {
  return declared;
}

const saslHandshake = sessionApi({
  key: 17,
  name: "SaslHandshake",
  versions: [0, 1],
  request: struct({ mechanism: string }),
  // kafkajs wants the list even if there is no error.
  response: struct({ errorCode: int16, mechanisms: fixed(list(string), mechanisms) }),
  greet(request, session, version) {
    if (!mechanisms.includes(request.mechanism)) {
      return session.fail(
        codes.unsupportedSaslMechanism,
        "Use the SASL mechanism PLAIN or OAUTHBEARER.",
      );
    }
    session.mechanism = request.mechanism;
    session.expects = version === 0 ? "bare-token" : "authenticate";
    return noFailure;
  },
});

const saslAuthenticate = sessionApi({
  key: 36,
  name: "SaslAuthenticate",
  versions: [0, 2],
  flexibleFrom: 2,
  request: struct({ authBytes: bytes }),
  response: struct({
    errorCode: int16,
    errorMessage: nullableString,
    authBytes: fixed(bytes),
    sessionLifetimeMs: since(1, int64),
  }),
  async greet({ authBytes }, session, _version, nowMs) {
    const failed = (code: number, detail: string) => ({
      ...session.fail(code, detail),
      sessionLifetimeMs: 0,
    });
    if (session.expects !== "authenticate")
      return failed(codes.illegalSaslState, "SaslHandshake must come first.");
    const result = await session.authenticate(authBytes);
    if (result === "refused") return failed(codes.saslAuthenticationFailed, session.refusal);
    return { ...noFailure, sessionLifetimeMs: session.lifetimeMs(nowMs) };
  },
});

/** The APIs of sessions. ApiVersions offers them and `others`. */
export function sessionApis(others: readonly Tables[]): readonly SessionApi[] {
  const apiVersions = sessionApi({
    key: apiVersionsKey,
    name: "ApiVersions",
    versions: [0, 3],
    flexibleFrom: 3,
    request: struct({ software: fixed(since(3, string)), release: fixed(since(3, string)) }),
    response: struct({
      errorCode: int16,
      apis: list(struct({ key: int16, first: int16, last: int16 })),
      throttleTimeMs: fixed(since(1, int32)),
    }),
    greet: (_request, _session, version) => ({
      errorCode: version <= 3 ? codes.none : codes.unsupportedVersion,
      apis: supported,
    }),
  });
  const own: readonly SessionApi[] = [apiVersions, saslHandshake, saslAuthenticate];
  const supported = [...own, ...others]
    .map(({ key, versions: [first, last] }) => ({ key, first, last }))
    .sort((one, other) => one.key - other.key);
  return own;
}
