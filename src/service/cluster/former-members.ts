/**
 * Tracks calls from nodes whose cluster was replaced by a recovery (ADR-0057). It only reports
 * them, and stops no node, because the recovery itself may have been a mistake.
 */
import type { Clock } from "../../common/clock.ts";
import type { Member } from "../../raft/index.ts";
import { joined } from "../explain/types.ts";
import type { Finding, NamedMember } from "../explain/types.ts";

/** A running node calls far more often than this. */
const keptMs = 30_000;
const callersMax = 16;

export class FormerMembers {
  readonly #clock: Pick<Clock, "now">;
  readonly #recoveredFrom: () => readonly string[] | undefined;
  /** When each caller was last heard, by its description. The oldest comes first. */
  readonly #heardMs = new Map<string, number>();

  constructor(clock: Pick<Clock, "now">, recoveredFrom: () => readonly string[] | undefined) {
    this.#clock = clock;
    this.#recoveredFrom = recoveredFrom;
  }

  /** Notes a call from a node of any other cluster. */
  hear(clusterId: string, { name, rpcAddr }: Pick<Member, "name" | "rpcAddr">): void {
    if (this.#recoveredFrom()?.includes(clusterId) !== true) return;
    const caller = `${name} at ${rpcAddr} (cluster ${clusterId})`;
    this.#heardMs.delete(caller);
    this.#heardMs.set(caller, this.#clock.now());
    for (const old of [...this.#heardMs.keys()].slice(0, -callersMax)) this.#heardMs.delete(old);
  }

  /** The finding, if such a node has called this member recently. */
  explain(member: NamedMember): Finding[] {
    const recent = [...this.#heardMs].filter(([, atMs]) => this.#clock.now() - atMs < keptMs);
    if (recent.length === 0) return [];
    const callers = joined(recent.map(([caller]) => caller).sort());
    const detail = `Nodes from before the recovery are still running: ${callers}.`;
    const action =
      "They may accept writes that this cluster never sees. Stop them, and start them with empty " +
      "directories and --join. If the recovery was a mistake, stop this cluster instead.";
    return [{ code: "former-cluster-running", severity: "error", member, detail, action }];
  }
}
