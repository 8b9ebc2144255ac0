/**
 * Decides, on the leader, when a cluster starts to use a newer disk format (ADR-0029).
 *
 * Invariants:
 * - An entry of a newer format is proposed only if every member can read it.
 * - From then on, nobody has to be asked again, so a majority is enough.
 */
import { ProglogError } from "../../common/errors.js";
import type { Member } from "../../raft/index.js";
import type { Replica } from "../../replica/replica.js";
import { formatVersionMax, formatWithLogs } from "../../storage/checkpoint/checkpoint.js";

export class Formats {
  readonly #replica: Replica;
  #raising: Promise<void> | undefined;

  constructor(replica: Replica) {
    this.#replica = replica;
  }

  /**
   * Raises the format to the newest one, if every member runs now and knows it. A member that is
   * down may be on its way back to an older release.
   *
   * @throws ProglogError `unavailable`. The caller hasn't proposed its own change yet.
   */
  async raise(): Promise<void> {
    const replica = this.#replica;
    if (replica.appliedFormat >= formatVersionMax) return;
    const knows = ({ id }: Member): boolean =>
      replica.isHeard(id) && (replica.addresses.heard(id)?.format ?? 1) >= formatVersionMax;
    if (this.#raising === undefined && !this.#others().every(knows)) return;
    this.#raising ??= replica.raiseFormat(formatVersionMax).finally(() => {
      this.#raising = undefined;
    });
    try {
      await this.#raising;
    } catch (cause) {
      const detail = "The cluster couldn't raise its disk format in time. Retry.";
      throw new ProglogError("unavailable", detail, { cause });
    }
  }

  /**
   * Call this before the first entry about a named log or a cursor is proposed.
   *
   * @throws ProglogError `unsafe-change` if a member might not know such entries. The error names
   *   that member.
   */
  requireLogs(): void {
    const replica = this.#replica;
    if (replica.format >= formatWithLogs) return;
    for (const { id, name } of this.#others()) {
      const format = replica.addresses.heard(id)?.format;
      if (format !== undefined && format >= formatWithLogs) continue;
      const detail =
        format === undefined
          ? `The leader hasn't heard from member ${name} yet. Start it, or retry.`
          : `Member ${name} runs a release without named logs. Upgrade it first.`;
      throw new ProglogError("unsafe-change", detail, { retryable: format === undefined });
    }
    replica.expectFormat(formatWithLogs);
  }

  #others(): Member[] {
    const { id, configuration } = this.#replica.status();
    return [...configuration.voters, ...configuration.learners].filter((one) => one.id !== id);
  }
}
