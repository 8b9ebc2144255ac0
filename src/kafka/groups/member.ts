/**
 * What a group knows about a member, and how much memory that takes.
 *
 * Invariant: a member keeps no view of a request, so the counted bytes are all that it holds.
 */
import { KafkaError } from "../wire/codes.ts";

/** Who asks. */
export interface Caller {
  /** True if the caller has this right for the topic, or without a topic, for all topics. */
  may(right: "read" | "write", topic?: string): boolean;
}

/** A member describes itself like this each time that it joins. */
export interface JoinMetadata {
  /** Names a static member, which keeps its place if it restarts. */
  readonly instanceId: string | null;
  readonly clientId: string;
  readonly clientHost: string;
  readonly sessionTimeoutMs: number;
  readonly rebalanceTimeoutMs: number;
  /** `consumer` for consumers. Other programs use groups too, such as Kafka Connect. */
  readonly protocolType: string;
  /** The ways to assign work that the member knows, best first. */
  readonly protocols: readonly { readonly name: string; readonly metadata: Buffer }[];
}

export interface MemberMetadata extends Omit<JoinMetadata, "protocols"> {
  /** The metadata for each protocol, best first. */
  readonly protocols: ReadonlyMap<string, Buffer>;
  /** The topics that it subscribes to and may read; undefined if it isn't a consumer. */
  readonly topics: readonly string[] | undefined;
  /** True if it may read all topics. */
  readonly isUnlimited: boolean;
  readonly bytes: number;
}

const protocolsMax = 32;
const metadataBytesMax = 1024 * 1024;
/** Keeps a member's row small enough for an entry. */
const textBytesMax = 2 * 1024 * 1024;
/** Estimates of the memory for the objects around a member's texts and bytes. */
const memberBytes = 1024;
const itemBytes = 128;

/** @throws KafkaError if the application has no protocols, or is too large. */
export function memberMetadataOf(join: JoinMetadata, caller: Caller): MemberMetadata {
  const { instanceId, clientId, clientHost, protocolType, protocols } = join;
  if (protocolType === "" || protocols.length === 0 || protocols.length > protocolsMax) {
    throw new KafkaError("inconsistentGroupProtocol");
  }
  const metadataBytes = protocols.reduce((sum, { metadata }) => sum + metadata.length, 0);
  if (metadataBytes > metadataBytesMax) throw new KafkaError("groupMaxSizeReached");
  const subscribed = protocolType === "consumer" ? topicsIn(protocols[0]?.metadata) : undefined;
  const topics = subscribed?.filter((topic) => caller.may("read", topic));
  const profile = {
    instanceId,
    clientId,
    clientHost,
    protocolType,
    sessionTimeoutMs: join.sessionTimeoutMs,
    rebalanceTimeoutMs: join.rebalanceTimeoutMs,
    protocols: new Map(protocols.map(({ name, metadata }) => [name, copyOf(metadata)])),
    topics,
    isUnlimited: caller.may("read"),
  };
  if (storedBytesOf(textsOf(profile)) > textBytesMax) throw new KafkaError("groupMaxSizeReached");
  return withBytes(profile);
}

/** Adds the memory that a member's metadata takes. */
export function withBytes(profile: Omit<MemberMetadata, "bytes">): MemberMetadata {
  const texts = textsOf(profile);
  const metadataBytes = [...profile.protocols.values()].reduce((sum, one) => sum + one.length, 0);
  const bytes = memberBytes + metadataBytes + texts.length * itemBytes + storedBytesOf(texts);
  return { ...profile, bytes };
}

function textsOf(profile: Omit<MemberMetadata, "bytes">): string[] {
  const { instanceId, clientId, protocolType, protocols, topics = [] } = profile;
  return [instanceId ?? "", clientId, protocolType, ...protocols.keys()].concat(topics);
}

/** A control character takes six bytes in a row. */
function storedBytesOf(texts: readonly string[]): number {
  return Buffer.byteLength(JSON.stringify(texts));
}

/** A copy that doesn't keep a block of Node's shared pool in memory. */
export function copyOf(bytes: Buffer): Buffer {
  return Buffer.alloc(bytes.length, bytes);
}

/** A consumer's metadata starts with an i16 version and a list of topics, in the plain form. */
function topicsIn(metadata: Buffer | undefined): string[] | undefined {
  if (metadata === undefined || metadata.length < 6) return undefined;
  const topics = new Set<string>();
  for (let left = metadata.readInt32BE(2), at = 6; left > 0; left -= 1) {
    const end = at + 2 > metadata.length ? Infinity : at + 2 + metadata.readUInt16BE(at);
    if (end > metadata.length) return undefined;
    topics.add(metadata.toString("utf8", at + 2, end));
    at = end;
  }
  return [...topics];
}

/** True if both ask for the same, so the group needs no new assignment. */
export function isSame(one: MemberMetadata, other: MemberMetadata): boolean {
  const others = [...other.protocols];
  return (
    one.protocols.size === others.length &&
    [...one.protocols].every(
      ([name, metadata], at) => others[at]?.[0] === name && others[at][1].equals(metadata),
    )
  );
}

/** True unless the two are consumers of different topics. */
export function hasSameTopics(one: MemberMetadata, other: MemberMetadata): boolean {
  const topics = new Set(one.topics);
  const others = other.topics ?? [];
  return topics.size === others.length && others.every((topic) => topics.has(topic));
}

/** The protocols that all of these members know. */
export function sharedProtocols(profiles: readonly MemberMetadata[]): string[] {
  const names = [...(profiles[0]?.protocols.keys() ?? [])];
  return names.filter((name) => profiles.every(({ protocols }) => protocols.has(name)));
}

/** The shared protocol that most members like best. */
export function chosenProtocol(profiles: readonly MemberMetadata[]): string {
  const votes = new Map(sharedProtocols(profiles).map((name) => [name, 0]));
  for (const { protocols } of profiles) {
    const best = [...protocols.keys()].find((name) => votes.has(name)) ?? "";
    votes.set(best, (votes.get(best) ?? 0) + 1);
  }
  return [...votes].reduce((best, next) => (next[1] > best[1] ? next : best))[0];
}
