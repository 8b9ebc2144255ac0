/**
 * The stored members of consumer groups, as the leader reads and writes them. The caller decides
 * who is a member (kafka/groups/).
 */
import type { GroupChange, StoredGroup } from "../../machine/group-table.js";
import { tableEntries } from "../../machine/table.js";
import type { LeaderWork } from "../../replica/leading.js";
import type { Replica } from "../../replica/replica.js";
import type { ReplicatedLogs } from "../logs/replicated-logs.js";

/** This many bytes weigh as much in an entry as one more row. */
export const bytesPerWeight = 512;

export class GroupMembers {
  readonly #replica: Replica;
  readonly #logs: ReplicatedLogs;

  constructor(parts: { readonly replica: Replica; readonly logs: ReplicatedLogs }) {
    this.#replica = parts.replica;
    this.#logs = parts.logs;
  }

  /** False until the cluster has the disk format for members. Until then, nothing is saved. */
  get canSave(): boolean {
    return this.#replica.formats.applied >= tableEntries.groups.format;
  }

  /** A new group's first generation is higher than this. */
  get generationFloor(): number {
    return this.#replica.groups.generationFloor;
  }

  /** As `Replica.whileLeading`. */
  whileLeading(work: LeaderWork): () => void {
    return this.#replica.whileLeading(work);
  }

  /** If this node is a new leader, waits until its work has started. @throws ProglogError */
  async catchUp(): Promise<void> {
    if (this.#replica.isLeader) await this.#logs.catchUp();
  }

  /** Makes `canSave` true, if all members of the cluster allow it. @throws ProglogError */
  async raiseFormat(): Promise<void> {
    if (!this.canSave) await this.#replica.formats.raise();
  }

  /** Confirms that this node still leads. @throws ProglogError */
  async confirmLead(): Promise<void> {
    await this.#logs.confirmLead();
  }

  all(): StoredGroup[] {
    return this.#replica.groups.all();
  }

  /**
   * Proposes a change in this term or never. Resolves when it's applied.
   *
   * @param bytes About the size of the change.
   * @throws ProglogError
   */
  async save(change: GroupChange, bytes: number): Promise<void> {
    await this.#replica.change("groups", change, 1 + bytes / bytesPerWeight);
  }
}
