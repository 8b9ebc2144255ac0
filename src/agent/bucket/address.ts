/**
 * Reads the address of a bucket, `s3://name/prefix`, and checks the address of its server.
 *
 * No error shows either of them, because people put credentials into URLs.
 */
import { isIP } from "node:net";

import { UsageError } from "../../common/usage-error.ts";

/** A key has at most 1024 bytes, and the names of objects need up to half of that. */
const prefixBytesMax = 512;

export interface BucketAddress {
  readonly name: string;
  /** Empty, or folders with a slash at the end. */
  readonly root: string;
  /** The address without a slash at the end. */
  readonly text: string;
}

/** The allowed addresses, as the end of a sentence that starts with "Use". */
export const bucketAddressRule =
  "s3://name or s3://name/prefix, with the name of a general purpose bucket in lower case, and " +
  "without credentials or a query";

/** Undefined if the text isn't such an address. */
export function parseBucketAddress(given: unknown): BucketAddress | undefined {
  if (typeof given !== "string") return undefined;
  const text = given.replace(/\/$/, "");
  const [, name, path = ""] = /^s3:\/\/([a-z\d][a-z\d._-]{1,61}[a-z\d])(\/.*)?$/.exec(text) ?? [];
  if (name === undefined || Buffer.byteLength(path) > prefixBytesMax) return undefined;
  // AWS's directory buckets don't list their keys in order.
  if (name.endsWith("--x-s3")) return undefined;
  const folders = path.split("/").slice(1);
  if (!folders.every(isFolderName)) return undefined;
  return { name, root: folders.map((folder) => `${folder}/`).join(""), text };
}

/** Some servers drop empty folders and resolve dots, and would then use another prefix. */
function isFolderName(folder: string): boolean {
  return folder === folder.trim() && !/^\.{0,2}$|[\p{Cc}\p{Cs}\\?#@]/u.test(folder);
}

/** @throws UsageError unless the endpoint is a plain URL of a web server. */
export function checkBucketEndpoint(endpoint: string): void {
  if (URL.canParse(endpoint) && /^https?:\/\/[^\s@?#]+$/.test(endpoint)) return;
  throw new UsageError(
    "--bucket-endpoint must be a URL such as https://host:9000, without credentials or a query. " +
      "Credentials belong in AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY.",
  );
}

/**
 * AWS's library would silently put such a bucket into the path.
 *
 * @throws UsageError unless the bucket's name can go in front of the endpoint's host name.
 */
export function checkVirtualHost(address: string, endpoint: string): void {
  if (isIP(new URL(endpoint).hostname.replaceAll(/[[\]]/g, "")) !== 0) {
    throw new UsageError(
      "--bucket-virtual-hosted needs a host name in --bucket-endpoint, not an IP address.",
    );
  }
  if (/[._]/.test(parseBucketAddress(address)?.name ?? "")) {
    throw new UsageError(
      "--bucket-virtual-hosted needs a bucket whose name has no dots or underscores.",
    );
  }
}
