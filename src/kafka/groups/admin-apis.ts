/**
 * The APIs with which tools list, describe and delete groups.
 *
 * A group exists while the coordinator remembers members, or while it has committed offsets. A
 * caller that may only use some logs sees only groups that work on those logs.
 */
import { topicOf } from "../../common/api/log-description.ts";
import type { Right } from "../../security/access.ts";
import type { StoredOffset } from "../../service/kafka/group-offsets.ts";
import { api, fullScanWork } from "../api.ts";
import type { Api, KafkaCall, Leadership } from "../api.ts";
import { waitForLeader } from "../leader-wait.ts";
import type { LeaderWaitParts } from "../leader-wait.ts";
import { KafkaError, codes } from "../wire/codes.ts";
import { allowedOperations, operationsNotAsked } from "../wire/operations.ts";
import {
  boolean,
  bytes,
  fixed,
  int16,
  int32,
  list,
  nullableString,
  since,
  string,
  struct,
} from "../wire/types.ts";
import { codeAfter, codeOf, reserveFor } from "./answers.ts";
import type { GroupsParts } from "./answers.ts";
import type { Group } from "./group.ts";

/** The offsets of the wanted groups; empty if the leader couldn't confirm them. */
interface OffsetScan {
  readonly errorCode: number;
  readonly stored: ReadonlyMap<string, readonly StoredOffset[]>;
}

/** @param groupIds Default: all groups. */
async function scanOffsets(
  { coordinator, offsets }: GroupsParts,
  call: KafkaCall,
  groupIds?: readonly string[],
): Promise<OffsetScan> {
  const errorCode = await codeAfter(async () => {
    await coordinator.open();
    await offsets.confirm();
    await call.turn(fullScanWork);
    coordinator.checkOpen();
  });
  const names = new Set(errorCode === codes.none ? (groupIds ?? offsets.names()) : []);
  return { errorCode, stored: new Map(Array.from(names, (name) => [name, offsets.of(name)])) };
}

/** Undefined if there is no such group, as far as this caller can see. */
function summaryOf(
  call: KafkaCall,
  group: Group | undefined,
  stored: readonly StoredOffset[] = [],
): { readonly state: string; readonly protocolType: string } | undefined {
  const isLive = group !== undefined && group.state !== "Empty";
  const isVisible = isLive
    ? group.isOpenTo(call)
    : (group !== undefined && call.may("read")) ||
      stored.some(({ log, isCommitted }) => isCommitted && call.may("read", topicOf(log)));
  if (!isVisible) return undefined;
  return { state: group?.state ?? "Empty", protocolType: group?.protocolType ?? "consumer" };
}

/**
 * Version 1 adds the throttle time. 2 adds nothing. 3 is flexible. 4 adds the state of a group, and
 * 5 its type, each with a filter.
 */
export function listGroups(
  parts: GroupsParts,
  node: LeaderWaitParts & { readonly brokers: Leadership },
): Api {
  const { coordinator } = parts;
  const { brokers } = node;
  const later = { errorCode: codes.coordinatorNotAvailable, groups: [] };
  const none = { errorCode: codes.none, groups: [] };
  return api({
    key: 16,
    name: "ListGroups",
    versions: [0, 5],
    flexibleFrom: 3,
    request: struct({ states: since(4, list(string)), types: since(5, list(string)) }),
    response: struct({
      throttleTimeMs: fixed(since(1, int32)),
      errorCode: int16,
      groups: list(
        struct({
          groupId: string,
          protocolType: string,
          state: since(4, string),
          type: fixed(since(5, string), groupType),
        }),
      ),
    }),
    async handle({ states, types }, call) {
      // Clients add up the lists of all brokers. Unless a working leader adds the groups, the sum
      // would be an empty list.
      if (!(await waitForLeader(node, call.signal))) return later;
      if (!brokers.isLeader()) return brokers.leader() === undefined ? later : none;
      if (!filterOf(types)(groupType)) return none;
      const { errorCode, stored } = await scanOffsets(parts, call);
      if (errorCode !== codes.none || !coordinator.isOpen) return later;
      const isWanted = filterOf(states);
      const live = coordinator.groups();
      const groups = [...new Set([...live.keys(), ...stored.keys()])].flatMap((groupId) => {
        const summary = summaryOf(call, live.get(groupId), stored.get(groupId));
        return summary !== undefined && isWanted(summary.state) ? [{ groupId, ...summary }] : [];
      });
      return { errorCode, groups };
    },
  });
}

/** All groups use Kafka's classic protocol. */
const groupType = "classic";

/** An empty list lets everything pass. */
function filterOf(names: readonly string[]): (name: string) => boolean {
  const wanted = new Set(names.map((name) => name.toLowerCase()));
  return (name) => wanted.size === 0 || wanted.has(name.toLowerCase());
}

/** Deleting a group needs the `write` permission for all logs in which it has offsets. */
function mayDelete(call: KafkaCall, stored: readonly StoredOffset[]): boolean {
  const topics = stored.length === 0 ? [undefined] : stored.map(({ log }) => topicOf(log));
  return topics.every((topic) => call.may("write", topic));
}

const described = struct({
  errorCode: int16,
  groupId: string,
  state: string,
  protocolType: string,
  protocol: string,
  members: list(
    struct({
      memberId: string,
      instanceId: since(4, nullableString),
      clientId: string,
      clientHost: string,
      metadata: bytes,
      assignment: bytes,
    }),
  ),
  operations: since(3, int32),
});

/**
 * Version 1 adds the throttle time. 2 adds nothing. 3 adds the operations that the caller is
 * allowed, and 4 the instance ids of static members. 5 is flexible.
 */
export function describeGroups(parts: GroupsParts): Api {
  return api({
    key: 15,
    name: "DescribeGroups",
    versions: [0, 5],
    flexibleFrom: 5,
    request: struct({ groupIds: list(string), hasOperations: since(3, boolean) }),
    response: struct({ throttleTimeMs: fixed(since(1, int32)), groups: list(described) }),
    async handle({ groupIds, hasOperations }, call) {
      const { errorCode, stored } = await scanOffsets(parts, call, groupIds);
      const describing = Array.from(new Set(groupIds), async (groupId) => {
        await call.turn(1);
        const has = (right: Right): boolean =>
          right === "read" || mayDelete(call, stored.get(groupId) ?? []);
        // Clients decode this value even beside an error.
        const operations = hasOperations ? allowedOperations("group", has) : operationsNotAsked;
        const blank = { state: "", protocolType: "", protocol: "", members: [], operations };
        if (errorCode !== codes.none) return { ...blank, groupId, errorCode };
        try {
          const group = parts.coordinator.findFor(call, groupId);
          const summary = summaryOf(call, group, stored.get(groupId)) ?? { state: "Dead" };
          const work = { protocol: group?.protocol ?? "", members: group?.members() ?? [] };
          return { ...blank, ...summary, ...work, groupId, errorCode };
        } catch (error) {
          return { ...blank, groupId, errorCode: codeOf(error) };
        }
      });
      const groups = await Promise.all(describing);
      const members = groups.flatMap((group) => group.members);
      await reserveFor(
        call,
        members.map((one) => one.metadata.length + one.assignment.length + one.clientId.length),
      );
      return { groups };
    },
  });
}

/** Version 1 adds nothing. 2 is flexible. */
export function deleteGroups(parts: GroupsParts): Api {
  const { coordinator, offsets } = parts;
  const remove = async (call: KafkaCall, groupId: string, all: OffsetScan): Promise<void> => {
    const group = coordinator.findFor(call, groupId);
    const stored = all.stored.get(groupId) ?? [];
    if (summaryOf(call, group, stored) === undefined) throw new KafkaError("groupIdNotFound");
    if (!mayDelete(call, stored)) throw new KafkaError("groupAuthorizationFailed");
    if ((group?.state ?? "Empty") !== "Empty" || stored.some(({ isClaimed }) => isClaimed)) {
      throw new KafkaError("nonEmptyGroup");
    }
    await offsets.delete(stored);
    coordinator.drop(groupId);
  };
  return api({
    key: 42,
    name: "DeleteGroups",
    versions: [0, 2],
    flexibleFrom: 2,
    request: struct({ groupIds: list(string) }),
    response: struct({
      throttleTimeMs: fixed(int32),
      groups: list(struct({ groupId: string, errorCode: int16 })),
    }),
    async handle({ groupIds }, call) {
      const all = await scanOffsets(parts, call, groupIds);
      const answers = Array.from(new Set(groupIds), async (groupId) => {
        await call.turn(2);
        if (all.errorCode !== codes.none) return { groupId, errorCode: all.errorCode };
        const errorCode = await codeAfter(async () => remove(call, groupId, all));
        call.noteChange?.({ name: groupId }, errorCode);
        return { groupId, errorCode };
      });
      return { groups: await Promise.all(answers) };
    },
  });
}
