/**
 * All APIs that a listener offers. ApiVersions is made from this list, so it can't promise an API
 * that has no handler.
 */
import { adminApis } from "./admin/apis.js";
import type { AdminParts, AdminServices } from "./admin/parts.js";
import type { Api } from "./api.js";
import { groupApis } from "./groups/apis.js";
import type { GroupServices } from "./groups/apis.js";
import { consumerGroupHeartbeat } from "./groups/consumer-group-heartbeat.js";
import { recordApis } from "./records/apis.js";
import type { RecordServices } from "./records/apis.js";
import { withRetriedCodes } from "./retried-codes.js";
import { sessionApis } from "./session.js";
import type { ApiVersionRanges, SessionApi } from "./session.js";

/** The services of a node that the APIs use. */
export type KafkaServices = AdminServices & RecordServices & GroupServices;

/** The last version of each API that release 0.3.0 offers, by its name. */
const lastInRelease3: Readonly<Partial<Record<string, number>>> = {
  Produce: 7,
  Fetch: 12,
  ListOffsets: 5,
  Metadata: 9,
  OffsetCommit: 8,
  OffsetFetch: 8,
  FindCoordinator: 4,
  JoinGroup: 6,
  Heartbeat: 4,
  LeaveGroup: 4,
  SyncGroup: 4,
  DescribeGroups: 5,
  ListGroups: 4,
  SaslHandshake: 1,
  ApiVersions: 3,
  CreateTopics: 7,
  DeleteTopics: 6,
  DeleteRecords: 2,
  InitProducerId: 3,
  DescribeConfigs: 4,
  AlterConfigs: 2,
  DescribeLogDirs: 4,
  SaslAuthenticate: 2,
  CreatePartitions: 3,
  DeleteGroups: 2,
  IncrementalAlterConfigs: 1,
  OffsetDelete: 0,
};

/**
 * What ApiVersions promises. Some clients ask one broker for its versions and use them with all. So
 * while a member may run an older release, a node promises no more than that release, though it
 * still answers more.
 */
function promised(ranges: ApiVersionRanges, brokers: AdminParts["brokers"]): ApiVersionRanges {
  if (brokers.refusesNewerGroups) return ranges;
  if (brokers.isUpgraded) return ranges.filter(({ name }) => name !== consumerGroupHeartbeat.name);
  return ranges.flatMap((row) => {
    const last = lastInRelease3[row.name];
    return last === undefined ? [] : [{ ...row, last }];
  });
}

/** Makes the APIs, by their keys. */
export function supportedApis(
  parts: AdminParts & { readonly services: KafkaServices },
): ReadonlyMap<number, Api | SessionApi> {
  const apis = [
    ...adminApis(parts),
    ...recordApis(parts),
    ...groupApis(parts),
    consumerGroupHeartbeat,
  ].map(withRetriedCodes);
  const own = sessionApis(apis, (ranges) => promised(ranges, parts.brokers));
  return new Map([...apis, ...own].map((api) => [api.key, api]));
}
