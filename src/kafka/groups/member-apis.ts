/**
 * The APIs with which members find the coordinator, join a group, stay in it and leave it. None of
 * them makes an entry.
 */
import { api } from "../api.js";
import type { Api, Leadership } from "../api.js";
import { codes, noFailure } from "../wire/codes.js";
import type { Failure } from "../wire/codes.js";
import {
  between,
  bytes,
  fixed,
  int16,
  int32,
  int8,
  list,
  nullableString,
  since,
  string,
  struct,
  until,
} from "../wire/types.js";
import { codeAfter, codeOf } from "./answers.js";
import type { Coordinator } from "./coordinator.js";

const nowhere = { nodeId: -1, host: "", port: -1 };

const keyTypes = { group: 0, transaction: 1 };

/** InitProducerId refuses a transaction. If we did it here, kafkajs would hide the reason. */
function locate(brokers: Leadership, keyType: number): typeof nowhere & Failure {
  if (keyType !== keyTypes.group && keyType !== keyTypes.transaction) {
    const errorMessage = "proglog has no share groups.";
    return { ...nowhere, errorCode: codes.invalidRequest, errorMessage };
  }
  const leader = brokers.leader();
  if (leader !== undefined) return { ...leader, ...noFailure };
  const errorMessage = "The cluster has no leader at the moment.";
  return { ...nowhere, errorCode: codes.coordinatorNotAvailable, errorMessage };
}

export function findCoordinator(brokers: Leadership): Api {
  const place = { nodeId: int32, host: string, port: int32 };
  const failure = { errorCode: int16, errorMessage: nullableString };
  return api({
    key: 10,
    name: "FindCoordinator",
    versions: [0, 4],
    flexibleFrom: 3,
    request: struct({
      key: fixed(until(3, string)),
      keyType: since(1, int8),
      keys: since(4, list(string)),
    }),
    response: struct({
      throttleTimeMs: fixed(since(1, int32)),
      errorCode: until(3, int16),
      errorMessage: between([1, 3], nullableString),
      nodeId: until(3, int32),
      host: until(3, string),
      port: until(3, int32),
      coordinators: since(4, list(struct({ key: string, ...place, ...failure }))),
    }),
    handle({ keyType, keys }) {
      const found = locate(brokers, keyType);
      return { ...found, coordinators: keys.map((key) => ({ key, ...found })) };
    },
  });
}

export function joinGroup(coordinator: Coordinator): Api {
  const instanceId = since(5, nullableString);
  const notJoined = { generation: -1, protocol: "", leaderId: "", members: [] };
  return api({
    key: 11,
    name: "JoinGroup",
    versions: [0, 6],
    flexibleFrom: 6,
    request: struct({
      groupId: string,
      sessionTimeoutMs: int32,
      rebalanceTimeoutMs: since(1, int32),
      memberId: string,
      instanceId,
      protocolType: string,
      protocols: list(struct({ name: string, metadata: bytes })),
    }),
    response: struct({
      throttleTimeMs: fixed(since(2, int32)),
      errorCode: int16,
      generation: int32,
      protocol: string,
      leaderId: string,
      memberId: string,
      members: list(struct({ memberId: string, instanceId, metadata: bytes })),
    }),
    async handle(request, call) {
      const { version, clientId, clientHost } = call;
      try {
        const joining = { ...request, clientId, clientHost, needsId: version >= 4 };
        const joined = await coordinator.join(joining, call);
        if (!("offeredId" in joined)) return { ...joined, errorCode: codes.none };
        return { ...notJoined, memberId: joined.offeredId, errorCode: codes.memberIdRequired };
      } catch (error) {
        const errorCode = codeOf(error);
        // Some clients take the id from every answer.
        const memberId = errorCode === codes.unknownMemberId ? "" : request.memberId;
        return { ...notJoined, memberId, errorCode };
      }
    },
  });
}

const membership = {
  groupId: string,
  generation: int32,
  memberId: string,
  instanceId: fixed(since(3, nullableString)),
};
const outcome = { throttleTimeMs: fixed(since(1, int32)), errorCode: int16 };

export function syncGroup(coordinator: Coordinator): Api {
  return api({
    key: 14,
    name: "SyncGroup",
    versions: [0, 4],
    flexibleFrom: 4,
    request: struct({
      ...membership,
      assignments: list(struct({ memberId: string, assignment: bytes })),
    }),
    response: struct({ ...outcome, assignment: bytes }),
    async handle(request, { signal }) {
      try {
        const group = coordinator.groupOf(request.groupId);
        const assignment = await group.sync(request, request.assignments, signal);
        return { errorCode: codes.none, assignment };
      } catch (error) {
        return { errorCode: codeOf(error), assignment: Buffer.alloc(0) };
      }
    },
  });
}

export function heartbeat(coordinator: Coordinator): Api {
  return api({
    key: 12,
    name: "Heartbeat",
    versions: [0, 4],
    flexibleFrom: 4,
    request: struct(membership),
    response: struct(outcome),
    handle: async (request) => ({
      errorCode: await codeAfter(() => coordinator.groupOf(request.groupId).heartbeat(request)),
    }),
  });
}

export function leaveGroup(coordinator: Coordinator): Api {
  const member = { memberId: string, instanceId: nullableString };
  return api({
    key: 13,
    name: "LeaveGroup",
    versions: [0, 4],
    flexibleFrom: 4,
    request: struct({
      groupId: string,
      memberId: until(2, string),
      members: since(3, list(struct(member))),
    }),
    response: struct({
      ...outcome,
      members: since(3, list(struct({ ...member, errorCode: int16 }))),
    }),
    handle({ groupId, memberId, members }, call) {
      const leaving = call.version < 3 ? [{ memberId, instanceId: null }] : members;
      try {
        // Unlike a member's id, an instance id is easy to guess.
        const isByInstance = leaving.some((one) => one.memberId === "");
        const group = isByInstance ? coordinator.findFor(call, groupId) : coordinator.find(groupId);
        const left = group?.leave(leaving) ?? [];
        const answers = leaving.map((one, at) => ({
          ...one,
          errorCode: left[at] === true ? codes.none : codes.unknownMemberId,
        }));
        const own = call.version < 3 ? answers[0] : undefined;
        return { errorCode: own?.errorCode ?? codes.none, members: answers };
      } catch (error) {
        return { errorCode: codeOf(error), members: [] };
      }
    },
  });
}
