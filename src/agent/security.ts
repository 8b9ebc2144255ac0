/**
 * The certificate and the access file of a node or a gateway. The certificate proves the identity
 * of the process, and the access file says who may call the process.
 */
import type { Clock } from "../common/clock.ts";
import { ProglogError } from "../common/errors.ts";
import { silentLogger } from "../observability/logger.ts";
import type { Logger } from "../observability/logger.ts";
import { Audit } from "../security/audit.ts";
import type { AccessFacts } from "../service/explain/access-findings.ts";
import type { ExpiringCertificate } from "../service/explain/findings.ts";
import { credentialsWith } from "../wire/credentials.ts";
import { TlsFiles } from "../wire/tls/tls-files.ts";
import type { AccessWatch } from "./access-watch.ts";
import { accessOf } from "./options/access-file.ts";
import type { SecurityOptions } from "./options/access-file.ts";
import { UsageError } from "../common/usage-error.ts";
import type { AuthServices } from "../security/auth-context.ts";
import { StartError } from "./start-error.ts";

export interface Security {
  readonly guard: AuthServices;
  /**
   * Keeps the permissions up to date. Call it before a port opens.
   * @returns A function that stops.
   */
  readonly watchAccess: () => Promise<() => void>;
  readonly accessProblemCount: () => number;
  readonly accessFacts: () => AccessFacts | undefined;
  /** Undefined if the ports only speak plain text. */
  readonly tls: TlsFiles | undefined;
  /** Makes the credentials for a new connection to another node. */
  readonly credentials: () => ReturnType<typeof credentialsWith>;
  /** Checks that other nodes will accept the certificate. @throws StartError */
  readonly verify: () => Promise<void>;
  /** The certificate of this node or gateway, if it expires soon or has expired. */
  readonly expiring: () => ExpiringCertificate | undefined;
}

/** @throws UsageError that says what is wrong with a file. It never contains a secret. */
export function openSecurity(
  options: SecurityOptions,
  clock: Clock,
  logger = silentLogger,
): Security {
  const tls = openTls(options, clock);
  const requiresTls = options.tls === "require";
  const access = accessOf(options);
  const token = access?.nodeToken;
  const audit = new Audit(logger, clock);
  let watch: AccessWatch | undefined;
  return {
    guard: { access, audit },
    async watchAccess() {
      const path = options.accessFile;
      if (access !== undefined && path !== undefined) {
        const { AccessWatch } = await import("./access-watch.ts");
        watch ??= new AccessWatch({ access, path, clock, logger });
      }
      const stop = await watch?.start();
      return () => {
        stop?.();
        audit.flush();
      };
    },
    accessFacts: () => watch?.facts,
    accessProblemCount() {
      const { problem, issuers = [] } = watch?.facts ?? {};
      return issuers.length + (problem === undefined ? 0 : 1);
    },
    tls,
    credentials: () => credentialsWith({ token, tls, mayBePlain: !requiresTls }),
    verify: async () =>
      tls?.verify().catch((error: unknown) => {
        throw new StartError(ProglogError.from(error).message, { cause: error });
      }),
    expiring: () => (tls === undefined ? undefined : expiring(tls, clock.wallNow())),
  };
}

function openTls(
  { tls, tlsCert, tlsKey, tlsCa }: SecurityOptions,
  clock: Clock,
): TlsFiles | undefined {
  if (tls === "off" || tlsCert === undefined || tlsKey === undefined || tlsCa === undefined) {
    return undefined;
  }
  try {
    return new TlsFiles({ ca: tlsCa, cert: tlsCert, key: tlsKey }, clock, { isNode: true });
  } catch (error) {
    if (!(error instanceof ProglogError)) throw error;
    throw new UsageError(error.message, { cause: error });
  }
}

/**
 * A certificate counts as about to expire when it has less time left than this, and less than a
 * fifth of its lifetime.
 */
const noticeMs = 14 * 24 * 3600 * 1000;
const checkIntervalMs = 60_000;

/**
 * Logs a warning if the certificate is about to expire, or if new TLS files can't be used.
 *
 * @returns A function that stops the checks.
 */
export function watchCertificate(
  { tls, expiring: isExpiring }: Security,
  clock: Clock,
  logger: Pick<Logger, "warn">,
): () => void {
  if (tls === undefined) return () => undefined;
  let toldProblem: string | undefined;
  let toldExpiry = "";
  const report = (): void => {
    const { problem } = tls;
    if (problem !== undefined && problem !== toldProblem) {
      logger.warn({ reason: problem }, "certificate-not-replaced");
    }
    toldProblem = problem;
    const soon = isExpiring();
    const expiry = JSON.stringify(soon ?? {});
    if (soon !== undefined && expiry !== toldExpiry)
      logger.warn({ ...soon }, "certificate-expires");
    toldExpiry = expiry;
  };
  const check = (): void => {
    timer = clock.setTimer(checkIntervalMs, check);
    void tls.latest().then(report);
  };
  let timer = clock.setTimer(0, check);
  return () => timer.cancel();
}

/** Returns the certificate if it expires soon, or has expired. */
function expiring(tls: TlsFiles, nowMs: number): ExpiringCertificate | undefined {
  const { fromMs, toMs } = tls.validity;
  if (toMs - nowMs >= Math.min(noticeMs, (toMs - fromMs) / 5)) return undefined;
  return { expiresAt: new Date(toMs).toISOString(), hasExpired: toMs <= nowMs };
}
