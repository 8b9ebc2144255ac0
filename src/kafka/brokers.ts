/**
 * The members of the cluster as Kafka's brokers. Each member announces its Kafka address when it
 * connects to the others, so the address is never stored, and may change with each start.
 */
import { crc32 } from "node:zlib";

import type { ClusterService } from "../service/api.js";
import { parseAddress } from "../wire/addresses.js";
import type { Broker, Leadership } from "./api.js";

export interface BrokerSources {
  readonly cluster: Pick<ClusterService, "localStatus">;
  readonly isLeader: () => boolean;
  readonly term: () => number;
  /** Empty or undefined if the member has no listener, or hasn't connected yet. */
  readonly kafkaAddrOf: (id: string) => string | undefined;
  /** True if the leader has lost contact with the member. */
  readonly hasFailed: (id: string) => boolean;
}

/** The cluster at one moment. */
export interface BrokerView {
  readonly clusterId: string | null;
  readonly selfId: number;
  /** Only members that work, because admin tools wait for an answer from each broker. */
  readonly brokers: readonly Broker[];
  readonly leader: Broker | undefined;
  /** The voters. */
  readonly replicas: readonly number[];
  /** The voters that haven't failed. */
  readonly inSync: readonly number[];
}

function nodeIdOf(memberId: string): number {
  return crc32(memberId) & 0x7fffffff;
}

export class Brokers implements Leadership {
  readonly #sources: BrokerSources;

  constructor(sources: BrokerSources) {
    this.#sources = sources;
  }

  isLeader(): boolean {
    return this.#sources.isLeader();
  }

  term(): number {
    return this.#sources.term();
  }

  leader(): Broker | undefined {
    return this.view().leader;
  }

  view(): BrokerView {
    const { cluster, kafkaAddrOf, hasFailed } = this.#sources;
    const { clusterId, node, leader, members } = cluster.localStatus();
    const working = members.filter(({ id, alive }) => alive || id === leader?.id || !hasFailed(id));
    const brokers = working.flatMap(({ id, tags }) => {
      const address = parseAddress(kafkaAddrOf(id) ?? "");
      const rack = tags?.["zone"] ?? null;
      return address === undefined ? [] : [{ nodeId: nodeIdOf(id), ...address, rack }];
    });
    const votersOf = (some: typeof members): number[] =>
      some.filter(({ voter }) => voter).map(({ id }) => nodeIdOf(id));
    return {
      clusterId,
      selfId: nodeIdOf(node.id),
      brokers,
      leader: brokers.find(({ nodeId }) => leader !== null && nodeId === nodeIdOf(leader.id)),
      replicas: votersOf(members),
      inSync: votersOf(working),
    };
  }
}
