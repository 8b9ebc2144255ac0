/**
 * Who is at the other end of a connection, and the three APIs that work before that is known. A
 * caller is known by its certificate, or by a token that it sends as the password of SASL PLAIN.
 *
 * | API              | what its versions add                                          |
 * | ---------------- | -------------------------------------------------------------- |
 * | ApiVersions      | 1 the throttle time, 3 the name and the release of the client  |
 * | SaslHandshake    | 1 the token comes in SaslAuthenticate, and not without a header |
 * | SaslAuthenticate | 1 the lifetime of the session, 2 the flexible layout           |
 *
 * Invariant: a failed SASL exchange is final, so each guess of a token costs a new connection.
 */
import type { Caller } from "../common/caller.js";
import { ProglogError } from "../common/errors.js";
import type { Access, Right } from "../security/access.js";
import { everyLog } from "../security/log-scope.js";
import type { LogScope } from "../security/log-scope.js";
import { codes, noFailure } from "./wire/codes.js";
import type { Failure } from "./wire/codes.js";
import { apiVersionsKey } from "./wire/messages.js";
import type { Tables } from "./wire/messages.js";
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
} from "./wire/types.js";

const mechanism = "PLAIN";

export class Session {
  /**
   * What must come next: anything, a SaslAuthenticate request, the token without a header (after
   * version 0 of the handshake), or the end of the connection.
   */
  expects: "request" | "authenticate" | "bare-token" | "end" = "request";
  /** Why the caller was refused last. */
  refusal = "";
  readonly #access: Access | undefined;
  readonly #caller: Caller;
  #scopes: Partial<Record<Right, LogScope>> = {};

  constructor(access: Access | undefined, caller: Caller) {
    this.#access = access;
    this.#caller = caller;
    try {
      access?.admit(caller);
    } catch (error) {
      this.expects = "end";
      this.refusal = caller.isSecure ? ProglogError.from(error).message : "This port requires TLS.";
      return;
    }
    if (this.#identify(undefined)) return;
    this.refusal =
      "The caller needs a known certificate, or a token as the password of SASL PLAIN.";
  }

  get isKnown(): boolean {
    return this.#scopes.read !== undefined && this.expects === "request";
  }

  may(right: Right, topic?: string): boolean {
    const scope = this.#scopes[right];
    return scope !== undefined && (topic === undefined ? scope.isWhole : scope.has(topic));
  }

  /** Takes the message of SASL PLAIN: a role, a user and a password, with a 0 between them. */
  authenticate(message: Buffer): boolean {
    const [, , token = ""] = message.toString().split("\0");
    const isKnown = this.#identify(`Bearer ${token}`);
    if (!isKnown) this.refusal = "The password isn't a token of this node's access file.";
    this.expects = isKnown ? "request" : "end";
    return isKnown;
  }

  /** Ends the connection after the current answer. */
  fail(code: number, detail: string): Failure {
    this.expects = "end";
    this.refusal = detail;
    return { errorCode: code, errorMessage: detail };
  }

  #identify(authorization: string | undefined): boolean {
    this.#scopes = {};
    try {
      for (const right of ["read", "write", "admin"] as const) {
        this.#scopes[right] = this.#access?.check(authorization, right, this.#caller) ?? everyLog;
      }
    } catch (error) {
      // The caller has the rights that were found so far.
      if (!(error instanceof ProglogError)) throw error;
    }
    return this.#scopes.read !== undefined;
  }
}

/** An API that callers may use before they are known. */
export interface SessionApi<Request = unknown, Response = unknown> extends Tables<
  Request,
  Response
> {
  greet(request: NoInfer<Request>, session: Session, version: number): NoInfer<Response>;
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
  response: struct({ errorCode: int16, mechanisms: fixed(list(string), [mechanism]) }),
  greet(request, session, version) {
    if (request.mechanism !== mechanism) {
      return session.fail(codes.unsupportedSaslMechanism, "The only SASL mechanism is PLAIN.");
    }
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
    sessionLifetimeMs: fixed(since(1, int64)),
  }),
  greet({ authBytes }, session) {
    if (session.expects !== "authenticate") {
      return session.fail(codes.illegalSaslState, "SaslHandshake must come first.");
    }
    if (session.authenticate(authBytes)) return noFailure;
    return session.fail(codes.saslAuthenticationFailed, session.refusal);
  },
});

/** The first and the last version of each API. */
export type Offer = readonly {
  readonly key: number;
  readonly name: string;
  readonly first: number;
  readonly last: number;
}[];

/** The APIs of sessions. ApiVersions offers them and `others`, as far as `promised` keeps them. */
export function sessionApis(
  others: readonly Tables[],
  promised: (offer: Offer) => Offer,
): readonly SessionApi[] {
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
      apis: promised(offer),
    }),
  });
  const own = [apiVersions, saslHandshake, saslAuthenticate];
  const offer: Offer = [...own, ...others]
    .map(({ key, name, versions: [first, last] }) => ({ key, name, first, last }))
    .sort((one, other) => one.key - other.key);
  return own;
}
