/**
 * The admin calls of Kafka 2.8 for unsupported features. Some clients send them without checking
 * ApiVersions, and would take a closed connection for a broken broker. So a list is answered as
 * empty, and a change is refused with its reason.
 *
 * | API                                     | what its versions add                         |
 * | --------------------------------------- | --------------------------------------------- |
 * | DescribeAcls, CreateAcls, DeleteAcls    | 1 patterns, 2 the flexible layout             |
 * | DescribeClientQuotas, AlterClientQuotas | 1 the flexible layout                         |
 * | ElectLeaders                            | 1 the kind of election, 2 the flexible layout |
 */
import { api } from "../api.ts";
import type { Api } from "../api.ts";
import { codes, noFailure } from "../wire/codes.ts";
import type { CodeName, Failure } from "../wire/codes.ts";
import {
  boolean,
  bytes,
  fixed,
  int16,
  int32,
  int64,
  int8,
  list,
  nullableString,
  since,
  string,
  struct,
} from "../wire/types.ts";

const throttleTimeMs = fixed(int32);
const timeoutMs = fixed(int32);
const failure = { errorCode: int16, errorMessage: nullableString };
/** A list that is always empty, so the layout of its items doesn't matter. */
const none = fixed(list(int8));

function refusal(code: CodeName, errorMessage: string): Failure {
  return { errorCode: codes[code], errorMessage };
}

const noAcls = refusal(
  "securityDisabled",
  "ACLs aren't supported. Set permissions in the nodes' access file.",
);
const noQuotas = refusal("policyViolation", "Quotas aren't supported.");
const noScram = refusal(
  "unsupportedSaslMechanism",
  "The only SASL mechanisms are PLAIN and OAUTHBEARER.",
);
const noUser = refusal("resourceNotFound", "No user has credentials for SCRAM.");
const noMoves = refusal(
  "invalidReplicaAssignment",
  "Partitions can't be reassigned, because every node has every partition.",
);
const noElection = refusal(
  "electionNotNeeded",
  "One node leads all partitions. To move them, transfer the leadership.",
);

/** An ACL, or a filter for ACLs. */
const acl = struct({
  resourceType: int8,
  resourceName: nullableString,
  patternType: since(1, int8),
  principal: nullableString,
  host: nullableString,
  operation: int8,
  permission: int8,
});
const aclVersions = { versions: [0, 3], flexibleFrom: 2 } as const;

const aclApis = [
  api({
    key: 29,
    name: "DescribeAcls",
    ...aclVersions,
    request: acl,
    response: struct({ throttleTimeMs, ...failure, resources: none }),
    handle: () => noAcls,
  }),
  api({
    key: 30,
    name: "CreateAcls",
    ...aclVersions,
    request: struct({ acls: list(acl) }),
    response: struct({ throttleTimeMs, results: list(struct(failure)) }),
    handle: ({ acls }) => ({ results: acls.map(() => noAcls) }),
  }),
  api({
    key: 31,
    name: "DeleteAcls",
    ...aclVersions,
    request: struct({ filters: list(acl) }),
    response: struct({ throttleTimeMs, results: list(struct({ ...failure, matches: none })) }),
    handle: ({ filters }) => ({ results: filters.map(() => noAcls) }),
  }),
];

const partitionsOfTopics = list(struct({ name: string, partitions: list(int32) }));
const resultsOfTopics = list(
  struct({ name: string, partitions: list(struct({ index: int32, ...failure })) }),
);
const move = struct({ index: int32, replicas: fixed(list(int32)) });

const placementApis = [
  api({
    key: 43,
    name: "ElectLeaders",
    versions: [0, 2],
    flexibleFrom: 2,
    request: struct({ kind: fixed(since(1, int8)), topics: partitionsOfTopics, timeoutMs }),
    response: struct({
      throttleTimeMs,
      errorCode: fixed(since(1, int16)),
      topics: resultsOfTopics,
    }),
    handle: ({ topics }) => ({
      topics: topics.map(({ name, partitions }) => ({
        name,
        partitions: partitions.map((index) => ({ index, ...noElection })),
      })),
    }),
  }),
  api({
    key: 45,
    name: "AlterPartitionReassignments",
    versions: [0, 0],
    flexibleFrom: 0,
    request: struct({ timeoutMs, topics: list(struct({ name: string, partitions: list(move) })) }),
    response: struct({ throttleTimeMs, ...failure, topics: resultsOfTopics }),
    handle: ({ topics }) => ({
      ...noFailure,
      topics: topics.map(({ name, partitions }) => ({
        name,
        partitions: partitions.map(({ index }) => ({ index, ...noMoves })),
      })),
    }),
  }),
  api({
    key: 46,
    name: "ListPartitionReassignments",
    versions: [0, 0],
    flexibleFrom: 0,
    request: struct({ timeoutMs, topics: fixed(partitionsOfTopics) }),
    response: struct({ throttleTimeMs, ...failure, topics: none }),
    handle: () => noFailure,
  }),
];

const entity = list(struct({ type: string, name: nullableString }));
/** The value is a float of eight bytes, which is never looked at. */
const quota = struct({ name: string, value: int64, isRemoved: boolean });

const quotaApis = [
  api({
    key: 48,
    name: "DescribeClientQuotas",
    versions: [0, 1],
    flexibleFrom: 1,
    request: struct({
      filters: list(struct({ type: string, matchType: int8, name: nullableString })),
      isStrict: boolean,
    }),
    response: struct({ throttleTimeMs, ...failure, entries: none }),
    handle: () => noFailure,
  }),
  api({
    key: 49,
    name: "AlterClientQuotas",
    versions: [0, 1],
    flexibleFrom: 1,
    request: struct({
      entries: list(struct({ entity, quotas: fixed(list(quota)) })),
      isTrial: boolean,
    }),
    response: struct({ throttleTimeMs, entries: list(struct({ ...failure, entity })) }),
    handle: ({ entries }) => ({ entries: entries.map((entry) => ({ ...entry, ...noQuotas })) }),
  }),
];

const credential = { name: string, mechanism: int8 };
const secret = { iterations: int32, salt: fixed(bytes), password: fixed(bytes) };

const scramApis = [
  api({
    key: 50,
    name: "DescribeUserScramCredentials",
    versions: [0, 0],
    flexibleFrom: 0,
    request: struct({ users: list(struct({ name: string })) }),
    response: struct({
      throttleTimeMs,
      ...failure,
      users: list(struct({ name: string, ...failure, credentials: none })),
    }),
    handle: ({ users }) => ({
      ...noFailure,
      users: users.map(({ name }) => ({ name, ...noUser })),
    }),
  }),
  api({
    key: 51,
    name: "AlterUserScramCredentials",
    versions: [0, 0],
    flexibleFrom: 0,
    request: struct({
      removed: list(struct(credential)),
      added: list(struct({ ...credential, ...secret })),
    }),
    response: struct({ throttleTimeMs, users: list(struct({ name: string, ...failure })) }),
    handle({ removed, added }) {
      const names = new Set([...removed, ...added].map(({ name }) => name));
      return { users: [...names].map((name) => ({ name, ...noScram })) };
    },
  }),
];

export const unsupportedApis: readonly Api[] = [
  ...aclApis,
  ...placementApis,
  ...quotaApis,
  ...scramApis,
];
