/**
 * Says in a sentence how the cluster is doing, and where the dashboards of its members are.
 * It doesn't touch the page.
 */
import type { ClusterStatus, NamedMember } from "../../common/api/cluster-status.ts";
import { memberLabel } from "../../common/api/member-label.ts";

/** How serious something is. It decides the colour. */
export type Tone = "good" | "warn" | "bad" | "plain";

/** The state of the cluster. */
export interface ClusterHealth {
  readonly tone: Tone;
  readonly title: string;
  readonly text: string;
}

/** Names the most serious thing that is wrong. */
export function healthOf(status: ClusterStatus): ClusterHealth {
  const { leader, members, node, quorum, readOnly } = status;
  const label = (member: NamedMember): string => memberLabel(member, members);
  const away = members.filter(({ alive }) => !alive);
  if (leader === null) {
    const text = "Writes are refused until a leader is elected. Reads from this node still work.";
    return { tone: "bad", title: quorum ? "No leader" : "No leader, no quorum", text };
  }
  if (!quorum) {
    const text = "Too few voters can be reached. Writes are refused, and reads still work.";
    return { tone: "bad", title: "No quorum", text };
  }
  if (readOnly) {
    const text = `${label(leader)} leads, but refuses writes because its disk is almost full.`;
    return { tone: "bad", title: "Read-only", text };
  }
  if (status.source === "local" && leader.id !== node.id) {
    const text = `${label(node)} gets no answer from ${label(leader)}, and shows its own view.`;
    return { tone: "warn", title: "The leader doesn't answer", text };
  }
  const leads = `${label(leader)} leads`;
  if (away.length > 0) {
    const names = away.map(label).join(", ");
    const text = `${leads}. The others form a quorum, but these can't be reached: ${names}.`;
    return { tone: "warn", title: `${away.length} of ${members.length} unreachable`, text };
  }
  const unfit = members.filter(({ fitness = "fit" }) => fitness !== "fit");
  if (unfit.length > 0) {
    const text = `${leads}. Not fit to lead: ${unfit.map(label).join(", ")}.`;
    return { tone: "warn", title: `${unfit.length} of ${members.length} unfit`, text };
  }
  const others = `, and all ${members.length} members are reachable`;
  const text = `${leads}${members.length === 1 ? " and is the only member" : others}.`;
  return { tone: "good", title: "Healthy", text };
}

/**
 * A member's dashboard. Members report their addresses themselves, so only a host with a port
 * becomes a link. If this node requires TLS, the other members do too.
 */
export function dashboardOf(httpAddr: string, page: { protocol: string }): string | undefined {
  const isAddress = /^(?:[A-Za-z0-9._-]{1,253}|\[[0-9A-Fa-f:.]{2,45}\]):\d{1,5}$/.test(httpAddr);
  return isAddress ? `${page.protocol}//${httpAddr}/#/cluster` : undefined;
}
