/**
 * Opens a bucket in S3, or in a store like it.
 *
 * The S3 library is loaded only here, so a program without a bucket never loads it (ADR-0055).
 */
import { systemBudget, systemClock } from "../../common/system.ts";
import type { Bucket } from "../../storage/bucket/bucket.ts";
import {
  bucketAddressRule,
  checkBucketEndpoint,
  checkVirtualHost,
  parseBucketAddress,
} from "./address.ts";
import { UsageError } from "../../common/usage-error.ts";

export interface BucketLocation {
  /** `s3://name/prefix`. */
  readonly address: string;
  /** Undefined for AWS. */
  readonly endpoint?: string | undefined;
  readonly region?: string | undefined;
  /** Puts the bucket's name in front of the endpoint's host name, instead of into the path. */
  readonly isVirtualHosted?: boolean | undefined;
}

export interface OpenBucket extends Bucket {
  /** Ends all connections. Idle ones don't keep a process alive, so a command needn't call it. */
  close(): void;
}

/**
 * Makes no request, and doesn't look for credentials yet: the first call does.
 *
 * @param copiesFrom Another address in the same store, at which `copy` finds its objects.
 * @throws UsageError for a bad address or endpoint.
 */
export async function openBucket(
  location: BucketLocation,
  copiesFrom = location.address,
): Promise<OpenBucket> {
  const { endpoint, region, isVirtualHosted = false } = location;
  const [address, source] = [parseBucketAddress(location.address), parseBucketAddress(copiesFrom)];
  if (address === undefined || source === undefined) {
    throw new UsageError(`That isn't the address of a bucket. Use ${bucketAddressRule}.`);
  }
  if (endpoint !== undefined) {
    checkBucketEndpoint(endpoint);
    if (isVirtualHosted) checkVirtualHost(address.text, endpoint);
  }
  const { S3Bucket } = await import("./s3-bucket.ts");
  const place = { address, source, endpoint, region, isVirtualHosted };
  return new S3Bucket({ ...place, clock: systemClock, lane: systemBudget.lane("bucket") });
}
