/**
 * Decides, on the leader, when a cluster starts to use a newer disk format (ADR-0029).
 *
 * Invariants:
 * - An entry of a newer format is proposed only if every member can read it.
 * - Once a format is in use, the members aren't checked again, so only a majority has to be up.
 */
import { ProglogError } from "../common/errors.js";
import { formatFor } from "../common/formats.js";
import type { Member } from "../raft/index.js";
import { formatVersionMax } from "../storage/checkpoint/checkpoint.js";
import type { ReplicaLoop } from "./loop.js";

export class Formats {
  readonly #loop: ReplicaLoop;
  readonly #propose: (format: number) => Promise<void>;
  #raising: Promise<void> | undefined;
  /** The format that this node has decided to use as the leader of a term. */
  #expected = { term: 0, format: 1 };

  /** @param propose Resolves when an entry that raises the format is applied. */
  constructor(loop: ReplicaLoop, propose: (format: number) => Promise<void>) {
    this.#loop = loop;
    this.#propose = propose;
  }

  /** The disk format of the entries that are applied here. */
  get applied(): number {
    return this.#loop.applier.machine.format;
  }

  /** The disk format that a member has to know, including what this leader is about to write. */
  get needed(): number {
    const { term, format } = this.#expected;
    return Math.max(this.applied, term === this.#loop.raft.term ? format : 1);
  }

  #expect(format: number): void {
    this.#expected = { term: this.#loop.raft.term, format: Math.max(format, this.needed) };
  }

  /**
   * Raises the format to the highest one that all members know, provided that all of them are up. A
   * member that is down may be in the middle of a rollback to an older release.
   *
   * @throws ProglogError `unavailable`. The caller hasn't proposed its own change yet.
   */
  async raise(): Promise<void> {
    if (this.applied >= formatVersionMax) return;
    if (this.#raising === undefined) {
      let format = formatVersionMax;
      while (format > formatFor.logs && this.#refusal(format) !== undefined) format -= 1;
      if (format <= Math.max(this.applied, formatFor.logs)) return;
      this.#expect(format);
      this.#raising = this.#propose(format).finally(() => {
        this.#raising = undefined;
      });
    }
    try {
      await this.#raising;
    } catch (cause) {
      const detail = "The cluster couldn't upgrade its disk format in time. Retry.";
      throw new ProglogError("unavailable", detail, { cause });
    }
  }

  /**
   * Checks that an entry of this format may be proposed. Call `raise` first.
   *
   * @throws ProglogError `unsafe-change` if a member might not know such entries.
   */
  require(format: number): void {
    // The first entry that uses format 2 activates it. Later formats need the entry from `raise`.
    if ((format === formatFor.logs ? this.needed : this.applied) >= format) return;
    const refusal = this.#refusal(format);
    if (refusal !== undefined) throw refusal;
    if (format > formatFor.logs)
      throw new ProglogError(
        "unavailable",
        "The cluster hasn't upgraded its disk format yet. Retry.",
      );
    this.#expect(format);
  }

  /** Calls `raise`, and then `require`. @throws ProglogError as they do. */
  async ensure(format: number): Promise<void> {
    await this.raise();
    this.require(format);
  }

  /** Returns an error that names a member that might not support the format, if there is one. */
  #refusal(wanted: number): ProglogError | undefined {
    const { raft, addresses } = this.#loop;
    const { id: own, configuration } = raft.status();
    const formatOf = ({ id }: Member): number | undefined =>
      wanted === formatFor.logs || this.#loop.isHeard(id) ? addresses.heard(id)?.format : undefined;
    const members = [...configuration.voters, ...configuration.learners];
    const other = members.find((member) => member.id !== own && (formatOf(member) ?? 0) < wanted);
    if (other === undefined) return undefined;
    const isSilent = formatOf(other) === undefined;
    const detail = isSilent
      ? `The leader hasn't heard from member ${other.name} yet. Start it, or retry.`
      : `Member ${other.name} runs a release that is too old for this. Upgrade it first.`;
    return new ProglogError("unsafe-change", detail, { retryable: isSilent });
  }
}
