/**
 * The APIs with which members find the coordinator, join a group, stay in it and leave it. The
 * coordinator answers a member only once its group is saved (coordinator.ts).
 */
import { api } from "../api.ts";
import type { Api, Leadership } from "../api.ts";
import { codes, noFailure } from "../wire/codes.ts";
import type { CodeName, Failure } from "../wire/codes.ts";
import {
  between,
  boolean,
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
} from "../wire/types.ts";
import type { ValueOf } from "../wire/types.ts";
import { codeAfter, codeOf } from "./answers.ts";
import type { Coordinator } from "./coordinator.ts";
import type { Joined } from "./group.ts";

const nowhere = { nodeId: -1, host: "", port: -1 };

const keyTypes = { group: 0, transaction: 1 };

/** InitProducerId refuses a transaction. If we did it here, kafkajs would hide the reason. */
function locate(brokers: Leadership, keyType: number): typeof nowhere & Failure {
  if (keyType !== keyTypes.group && keyType !== keyTypes.transaction) {
    const errorMessage = "proglog doesn't support share groups.";
    return { ...nowhere, errorCode: codes.invalidRequest, errorMessage };
  }
  const leader = brokers.leader();
  if (leader !== undefined) return { ...leader, ...noFailure };
  const errorMessage = "The cluster has no leader at the moment.";
  return { ...nowhere, errorCode: codes.coordinatorNotAvailable, errorMessage };
}

/**
 * Version 1 adds the type of the key, and a message. 2 adds nothing. 3 is flexible. 4 asks for
 * several keys at once.
 */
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

/** Why a member joins or leaves, which Kafka only logs. */
const reason = fixed(nullableString);

/**
 * Version 1 adds the rebalance timeout, and 2 the throttle time. 3 adds nothing. From 4 on, a new
 * member gets its id first. 5 adds static members. 6 is flexible. 7 answers with the protocol type.
 * 8 adds a reason. 9 can tell a restarted leader not to assign.
 */
export function joinGroup(coordinator: Coordinator): Api {
  return api({
    key: 11,
    name: "JoinGroup",
    versions: [0, 9],
    flexibleFrom: 6,
    request: struct({
      groupId: string,
      sessionTimeoutMs: int32,
      rebalanceTimeoutMs: since(1, int32),
      memberId: string,
      instanceId: since(5, nullableString),
      protocolType: string,
      protocols: list(struct({ name: string, metadata: bytes })),
      reason: since(8, reason),
    }),
    response: joinResponse,
    async handle(request, call) {
      const { version, clientId, clientHost } = call;
      const refusal = (errorCode: number, memberId: string): ValueOf<typeof joinResponse> => {
        const protocol = version < 7 ? "" : null;
        return { ...notJoined, protocol, errorCode, memberId };
      };
      try {
        const joining = {
          ...request,
          // Otherwise all members whose setting is empty would fence each other.
          instanceId: request.instanceId === "" ? null : request.instanceId,
          ...{ clientId, clientHost, needsId: version >= 4 },
        };
        const joined = await coordinator.answer(request.groupId, async () =>
          coordinator.join(joining, call),
        );
        if ("offeredId" in joined) return refusal(codes.memberIdRequired, joined.offeredId);
        return joinAnswer(joined, version);
      } catch (error) {
        const errorCode = codeOf(error);
        // Some clients take the id from every answer.
        return refusal(errorCode, errorCode === codes.unknownMemberId ? "" : request.memberId);
      }
    },
  });
}

const joinResponse = struct({
  throttleTimeMs: fixed(since(2, int32)),
  errorCode: int16,
  generation: int32,
  protocolType: since(7, nullableString),
  protocol: nullableString,
  leaderId: string,
  skipsAssignment: since(9, boolean),
  memberId: string,
  members: list(
    struct({ memberId: string, instanceId: since(5, nullableString), metadata: bytes }),
  ),
});

const notJoined = {
  generation: -1,
  protocolType: null,
  leaderId: "",
  skipsAssignment: false,
  members: [],
};

function joinAnswer(joined: Joined, version: number): ValueOf<typeof joinResponse> {
  const { formerLeaderId, ...rest } = joined;
  const answer = { ...rest, errorCode: codes.none, skipsAssignment: formerLeaderId !== undefined };
  if (formerLeaderId === undefined || version >= 9) return answer;
  // Before version 9, a client skips the assignment only if it believes that somebody else leads.
  return { ...answer, leaderId: formerLeaderId, members: [] };
}

const membership = {
  groupId: string,
  generation: int32,
  memberId: string,
  instanceId: since(3, nullableString),
};
const outcome = { throttleTimeMs: fixed(since(1, int32)), errorCode: int16 };

/**
 * Version 1 adds the throttle time. 2 adds nothing. 3 adds static members. 4 is flexible. In 5,
 * both sides name the protocol.
 */
export function syncGroup(coordinator: Coordinator): Api {
  const protocol = { protocolType: since(5, nullableString), protocol: since(5, nullableString) };
  const notSynced = { protocolType: null, protocol: null, assignment: Buffer.alloc(0) };
  return api({
    key: 14,
    name: "SyncGroup",
    versions: [0, 5],
    flexibleFrom: 4,
    request: struct({
      ...membership,
      ...protocol,
      assignments: list(struct({ memberId: string, assignment: bytes })),
    }),
    response: struct({ ...outcome, ...protocol, assignment: bytes }),
    async handle(request, { signal }) {
      try {
        const synced = await coordinator.answerOwner(request, async (group) =>
          group.sync(request, signal),
        );
        return { ...synced, errorCode: codes.none };
      } catch (error) {
        return { ...notSynced, errorCode: codeOf(error) };
      }
    },
  });
}

/** Version 1 adds the throttle time. 2 adds nothing. 3 adds static members. 4 is flexible. */
export function heartbeat(coordinator: Coordinator): Api {
  return api({
    key: 12,
    name: "Heartbeat",
    versions: [0, 4],
    flexibleFrom: 4,
    request: struct(membership),
    response: struct(outcome),
    handle: async (request) => ({
      errorCode: await codeAfter(async () =>
        coordinator.answerOwner(request, (group) => group.heartbeat(request)),
      ),
    }),
  });
}

/**
 * Version 1 adds the throttle time. 2 adds nothing. 3 removes several members, by their ids or
 * their instance ids. 4 is flexible. 5 adds a reason.
 */
export function leaveGroup(coordinator: Coordinator): Api {
  const member = { memberId: string, instanceId: nullableString };
  return api({
    key: 13,
    name: "LeaveGroup",
    versions: [0, 5],
    flexibleFrom: 4,
    request: struct({
      groupId: string,
      memberId: until(2, string),
      members: since(3, list(struct({ ...member, reason: since(5, reason) }))),
    }),
    response: struct({
      ...outcome,
      members: since(3, list(struct({ ...member, errorCode: int16 }))),
    }),
    async handle({ groupId, memberId, members }, call) {
      const leaving = call.version < 3 ? [{ memberId, instanceId: null }] : members;
      // Unlike a member's id, an instance id is easy to guess.
      const isByInstance = leaving.some((one) => one.memberId === "");
      const leave = (): CodeName[] => {
        const group = isByInstance ? coordinator.findFor(call, groupId) : coordinator.find(groupId);
        return group?.leave(leaving) ?? [];
      };
      try {
        const left = await coordinator.answer(groupId, leave);
        const answers = leaving.map((one, at) => ({
          ...one,
          errorCode: codes[left[at] ?? "unknownMemberId"],
        }));
        const own = call.version < 3 ? answers[0] : undefined;
        return { errorCode: own?.errorCode ?? codes.none, members: answers };
      } catch (error) {
        return { errorCode: codeOf(error), members: [] };
      }
    },
  });
}
