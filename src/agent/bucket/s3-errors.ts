/**
 * Turns what the S3 library throws into a BucketError.
 *
 * The message never quotes the server or the library. Their texts can have an access key, a
 * session token or the output of a program that provides credentials. Only codes are shown.
 */
import { BucketError, BusyStore, StaleCredentials } from "../../storage/bucket/bucket.ts";
import type { BucketFault } from "../../storage/bucket/bucket.ts";

/** The members that an error of the library, or of Node.js, may have. */
interface S3Failure {
  readonly name?: string | undefined;
  readonly message?: string;
  readonly code?: unknown;
  readonly syscall?: unknown;
  readonly Region?: unknown;
  readonly $metadata?: { readonly httpStatusCode?: number };
  readonly $response?: { readonly headers?: Readonly<Record<string, string>> };
}

type Verdict = readonly [fault: BucketFault | "busy" | "stale", advice: string];

const credentialNames = "AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY";
const untrusted = /CERT|SELF_SIGNED|UNABLE_TO_VERIFY/;
const noObject: Verdict = ["not-found", "The bucket has no such object."];
const noRange: Verdict = ["not-found", "The object ends before the requested range."];
const noRoom: Verdict = ["full", "The store is full, or its quota is used up."];
const noRight: Verdict = [
  "refused",
  "Check the credentials, and their permissions to put, get, list and delete objects.",
];
const noKeyRight: Verdict = [
  "refused",
  "The bucket is encrypted with KMS. Allow kms:GenerateDataKey and kms:Decrypt on its key.",
];
const throttled: Verdict = ["busy", "The store is throttling requests."];
const passing: Verdict = ["unavailable", "The store or the network failed."];
const wrongRegion: Verdict = ["refused", "Check --bucket-region and --bucket-endpoint."];
const notS3: Verdict = ["refused", "Check that --bucket-endpoint is the address of an S3 API."];

/** By the code of S3's error. The first match counts. */
const byCode: readonly (readonly [RegExp, Verdict])[] = [
  [/^NoSuchKey$/, noObject],
  [/^InvalidRange$/, noRange],
  [
    /^(?:NoSuchBucket|InvalidBucketName)$/,
    ["refused", "The bucket doesn't exist. Create it, or correct --bucket."],
  ],
  [
    /^(?:InvalidAccessKeyId|SignatureDoesNotMatch|InvalidToken|InvalidSecurity)$/,
    ["refused", `The credentials are wrong. Check ${credentialNames}.`],
  ],
  [
    /^(?:ExpiredToken|TokenRefreshRequired)/,
    ["stale", "The credentials have expired. Renew them."],
  ],
  [
    /^(?:VirtualHostDomainRequired|SecondLevelDomainForbidden|PathStyle)/,
    ["refused", "It needs the bucket's name in the host name. Add --bucket-virtual-hosted."],
  ],
  [/^RequestTimeTooSkewed$/, ["refused", "This machine's clock is wrong. Set it."]],
  [/^(?:AuthorizationHeaderMalformed|PermanentRedirect|IllegalLocation)/, wrongRegion],
  [
    /^InvalidObjectState$/,
    ["refused", "The object is archived. Restore it, and remove the rule that archives objects."],
  ],
  [/^AccessDenied$/, noRight],
  [/Quota|StorageFull|InsufficientStorage|CapacityExceeded/, noRoom],
  [/^(?:SlowDown|Throttl|TooManyRequests|RequestLimitExceeded|KMS\.Throttl)/, throttled],
  [/^KMS\.(?:KMSInternal|DependencyTimeout|KeyUnavailable)/, ["busy", "KMS is unavailable."]],
  [/^KMS\.AccessDenied/, noKeyRight],
  [/^KMS\./, ["refused", "Check that the bucket's key in KMS exists and is enabled."]],
  // These have a status below 500, but another try may succeed.
  [/^(?:RequestTimeout|BadDigest|IncompleteBody|OperationAborted|ConditionalRequest)/, passing],
  [/^TemporaryRedirect/, passing],
];

/** By the code of STS's error. */
const byStsCode: readonly (readonly [RegExp, Verdict])[] = [
  [/^(?:Throttl|IDPCommunicationError|RequestLimitExceeded)/, ["busy", "This may be temporary."]],
  [/^ExpiredToken/, ["stale", "The token used to assume the role has expired. Renew it."]],
  [
    /^(?:InvalidIdentityToken|IDPRejectedClaim)/,
    ["stale", "The token of the service account isn't accepted. Check its issuer and audience."],
  ],
  [/^RegionDisabled/, ["refused", "Enable STS in this region."]],
  [
    /^(?:InvalidClientTokenId|SignatureDoesNotMatch)/,
    ["stale", "The credentials used to assume the role are wrong."],
  ],
];

function byStatus(status: number): Verdict {
  if (status === 416) return noRange;
  if (status === 507) return noRoom;
  if (status === 429) return throttled;
  if (status === 503 || status === 504) return ["busy", passing[1]];
  if (status === 401 || status === 403) return noRight;
  if (status < 300 || status === 408 || (status >= 500 && status !== 501)) return passing;
  // A 404 without S3's code comes from another server, and doesn't show that an object is gone.
  return status < 400 ? wrongRegion : notS3;
}

/** A word from outside, if it's too plain to hold a secret or to break a line of a log. */
function plain(word: unknown, pattern: RegExp): string | undefined {
  return typeof word === "string" && pattern.test(word) ? word : undefined;
}

function codeOf(failure: S3Failure): string {
  const name = plain(failure.name, /^[A-Z][A-Za-z.]{2,39}$/) ?? "";
  // The library gives these names if the answer has no code.
  return /^(?:Unknown|Error|TypeError|NotFound)/.test(name) ? "" : name;
}

function causeOf({ code, name }: S3Failure): string {
  return plain(code, /^[A-Z][A-Z\d_]{2,59}$/) ?? plain(name, /^[A-Za-z]{1,40}$/) ?? "error";
}

/** Garage has no code of its own for a quota, and AWS has none for the permissions on a key. */
function byMessage({ message = "" }: S3Failure): Verdict | undefined {
  if (/\bkms:[A-Z]/.test(message)) return noKeyRight;
  return /\bquota\b/i.test(message) ? noRoom : undefined;
}

function answered(failure: S3Failure, status: number): Verdict {
  const code = codeOf(failure);
  const told = status === 403 ? byMessage(failure) : undefined;
  const verdict = told ?? byCode.find(([pattern]) => pattern.test(code))?.[1];
  const [fault, advice] = verdict ?? byStatus(status);
  const answer = `The store answered ${`${String(status)} ${code}`.trim()}.`;
  const named = failure.$response?.headers?.["x-amz-bucket-region"] ?? failure.Region;
  const region = advice === wrongRegion[1] ? plain(named, /^[a-z][a-z\d-]{0,30}$/) : undefined;
  return [fault, `${answer} ${region === undefined ? advice : `Use --bucket-region ${region}.`}`];
}

function unanswered({ name = "", message = "", code }: S3Failure): Verdict {
  if (name.endsWith("ProviderError")) {
    return ["stale", `No credentials were found. Set ${credentialNames}, or use a role.`];
  }
  if (message.startsWith("Region ")) {
    return ["refused", "The region is missing or invalid. Set --bucket-region."];
  }
  const cause = causeOf({ code, name });
  if (cause === "ERR_INVALID_CHAR") {
    return ["refused", "The credentials contain a line break or another invalid character."];
  }
  if (untrusted.test(cause)) {
    const advice =
      "Check --bucket-endpoint, or put its CA certificate in AWS_CA_BUNDLE or NODE_EXTRA_CA_CERTS.";
    return ["refused", `The store's certificate isn't trusted (${cause}). ${advice}`];
  }
  const advice = "Check --bucket-endpoint, the store and the network.";
  return ["unavailable", `The connection to the store failed (${cause}). ${advice}`];
}

/** Says why a call failed, and what a person should look at. */
export function bucketErrorOf(thrown: unknown): BucketError {
  if (thrown instanceof BucketError) return thrown;
  const failure = (thrown ?? {}) as S3Failure;
  const status = failure.$metadata?.httpStatusCode;
  return errorOf(status === undefined ? unanswered(failure) : answered(failure, status));
}

function errorOf([fault, message]: Verdict): BucketError {
  if (fault === "busy") return new BusyStore(message);
  return fault === "stale" ? new StaleCredentials(message) : new BucketError(fault, message);
}

/** Says why no credentials could be loaded. The store wasn't asked, so it isn't the cause. */
export function credentialsErrorOf(thrown: unknown): BucketError {
  if (thrown instanceof BucketError) return thrown;
  const failure = (thrown ?? {}) as S3Failure;
  const status = failure.$metadata?.httpStatusCode;
  if (status === undefined) return errorOf(unloaded(failure));
  const code = codeOf(failure);
  const usual: Verdict =
    status >= 500 || status === 429
      ? ["busy", "This may be temporary."]
      : ["refused", "Check the role in AWS_ROLE_ARN or in the profile, and its trust policy."];
  const [fault, advice] = byStsCode.find(([pattern]) => pattern.test(code))?.[1] ?? usual;
  const answer = `${status} ${code}`.trim();
  return errorOf([fault, `STS answered ${answer} to the request for credentials. ${advice}`]);
}

function unloaded(failure: S3Failure): Verdict {
  const { name = "", message = "", syscall } = failure;
  const cause = causeOf(failure);
  if (syscall === "open" || cause === "EISDIR") {
    const names = "AWS_WEB_IDENTITY_TOKEN_FILE or AWS_CONTAINER_AUTHORIZATION_TOKEN_FILE";
    return ["stale", `The token file can't be read (${cause}). Check ${names}.`];
  }
  if (name.endsWith("ProviderError") || message.startsWith("Region ")) return unanswered(failure);
  if (untrusted.test(cause)) {
    const advice = "Set AWS_CA_BUNDLE to its CA certificate.";
    return ["refused", `The certificate of STS isn't trusted (${cause}). ${advice}`];
  }
  const advice = "Check that this machine can reach STS, or set HTTPS_PROXY.";
  return ["busy", `The request for credentials failed (${cause}). ${advice}`];
}

/** True if the store may have refused the credentials themselves. Garage says `AccessDenied`. */
export function mayNeedNewCredentials(thrown: unknown): boolean {
  const { name = "" } = (thrown ?? {}) as S3Failure;
  return /Token|^(?:InvalidAccessKeyId|SignatureDoesNotMatch|AccessDenied)$/.test(name);
}

/** True if the store doesn't offer the call. */
export function isUnknownCall(thrown: unknown): boolean {
  const { name, $metadata } = (thrown ?? {}) as S3Failure;
  return name === "NotImplemented" || [405, 501].includes($metadata?.httpStatusCode ?? 0);
}

/** Rethrows the failure of a request that names no object, and so can't miss one. */
export function throwAboutBucket(thrown: unknown): never {
  if (bucketErrorOf(thrown).fault !== "not-found") throw thrown;
  throw new BucketError(
    "refused",
    "The store treats the bucket's name as an object key. Remove the bucket's name from the " +
      "host or the path of --bucket-endpoint. If the host needs it, add --bucket-virtual-hosted.",
  );
}

/** The error for an answer that has a good status, but isn't what S3 would send. */
export function unexpectedResponse(what: string): BucketError {
  return new BucketError("unavailable", `The store's answer ${what}. ${notS3[1]}`);
}
