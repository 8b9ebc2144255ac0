/**
 * The options that all members should agree on (ADR-0017). Nodes announce theirs when they connect.
 *
 * Invariant: no limit of retention is lower than that of a voter whose options this node knows.
 */
import { withTimeout } from "../../common/abort.ts";
import type { Clock } from "../../common/clock.ts";
import type { Tags } from "../../common/tags.ts";
import type { Member } from "../../raft/index.ts";
import type { Replica } from "../../replica/replica.ts";
import type { RetentionLimits } from "../../replica/retention/log-trims.ts";
import type { OptionFacts } from "../explain/option-findings.ts";
import type { PeerCalls } from "../peer-calls.ts";

/**
 * The bucket's address and `--backup-keep-ms` are left out, because they are checked separately.
 */
interface Compared extends RetentionLimits {
  readonly maxRecordBytes: number;
  readonly leaderZone?: string | undefined;
  readonly kafkaAddr?: string | undefined;
  readonly kafkaPartitions: number;
  readonly kafkaAutoCreate: boolean;
  readonly bucketEndpoint?: string | undefined;
  readonly bucketRegion?: string | undefined;
  readonly backupIntervalMs: number;
}

/** Encodes a node's options as tags, keyed by flag. Any reader may see them. */
export function announcedOptions(options: Compared): Tags {
  const values = {
    "retention-bytes": options.retentionBytes,
    "retention-ms": options.retentionMs,
    "max-record-bytes": options.maxRecordBytes,
    "leader-zone": options.leaderZone,
    "kafka-addr": options.kafkaAddr === undefined ? undefined : "set",
    "kafka-partitions": options.kafkaPartitions,
    "kafka-auto-create": options.kafkaAutoCreate,
    "bucket-endpoint": URL.parse(options.bucketEndpoint ?? "")?.host,
    "bucket-region": options.bucketRegion,
    "backup-interval-ms": options.backupIntervalMs,
  };
  return Object.fromEntries(
    Object.entries(values).map(([flag, value = ""]) => {
      const text = String(value).replaceAll(/[^\w.:-]/g, "_");
      return [flag, text === "" ? "unset" : text.slice(0, 63)];
    }),
  );
}

export interface SharedOptionsParts {
  readonly replica: Replica;
  readonly self: Member;
  readonly options: Compared;
  readonly access?: () => { readonly digest: string } | undefined;
  readonly peers: Pick<PeerCalls, "call">;
  readonly clock: Clock;
}

/** How long an explanation waits for the digest of a member's access file. */
const askMsMax = 1000;

export class SharedOptions {
  readonly #parts: SharedOptionsParts;
  readonly #own: Tags;

  constructor(parts: SharedOptionsParts) {
    this.#parts = parts;
    this.#own = announcedOptions(parts.options);
  }

  /** The highest retention limits among this node and the known voters. 0 means unlimited. */
  readonly retention = (): RetentionLimits => {
    const { options, replica } = this.#parts;
    const highest = (flag: string, own: number): number => {
      if (own === 0) return 0;
      const { voters } = replica.status().configuration;
      const limits = voters.map((voter) => Number(this.#of(voter)?.[flag] ?? own));
      return limits.every((limit) => limit > 0) ? Math.max(own, ...limits) : 0;
    };
    return {
      retentionBytes: highest("retention-bytes", options.retentionBytes),
      retentionMs: highest("retention-ms", options.retentionMs),
    };
  };

  /** The retention to enforce now. It's unlimited until every voter has connected to this node. */
  readonly agreedRetention = (): RetentionLimits =>
    this.#unknownVoters().length > 0 ? { retentionBytes: 0, retentionMs: 0 } : this.retention();

  /** Only nodes may see this, because it would let others guess at a weak token. */
  get accessDigest(): string {
    return this.#parts.access?.()?.digest ?? "";
  }

  async facts(): Promise<OptionFacts> {
    const { replica } = this.#parts;
    const { voters, learners } = replica.status().configuration;
    const members = [...voters, ...learners].map(async (member) => ({
      member: { id: member.id, name: member.name },
      options: { ...this.#of(member), ...(await this.#accessOf(member)) },
    }));
    const stored = replica.state.logTable.settingsOf(0);
    const isWanted = (["retentionBytes", "retentionMs"] as const).some(
      (limit) => stored?.[limit] === undefined && this.retention()[limit] > 0,
    );
    const awaited = isWanted ? this.#unknownVoters().map(({ id, name }) => ({ id, name })) : [];
    return { members: await Promise.all(members), awaited };
  }

  /** The access file can change while a node runs, so it isn't announced. */
  async #accessOf(member: Member): Promise<Tags> {
    const { replica, peers, clock, self } = this.#parts;
    if (this.accessDigest === "") return {};
    if (member.id === self.id) return { "access-file": this.accessDigest };
    if (!replica.isHeard(member.id)) return {};
    const { rpcAddr } = replica.addresses.current(member);
    const limit = { clock, timeoutMs: askMsMax, timeoutError: () => new Error("no answer") };
    return withTimeout(limit, async () => peers.call(rpcAddr, "accessDigest", {})).then(
      ({ digest }) => ({ "access-file": digest }),
      // Another finding says that it can't be reached.
      () => ({}),
    );
  }

  /** The voters that haven't connected since this node started. */
  #unknownVoters(): Member[] {
    const { voters } = this.#parts.replica.status().configuration;
    return voters.filter((voter) => this.#of(voter) === undefined);
  }

  #of({ id }: Member): Tags | undefined {
    const { replica, self } = this.#parts;
    return id === self.id ? this.#own : replica.addresses.heard(id)?.options;
  }
}
