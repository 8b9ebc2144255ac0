/**
 * Findings about options that should be equal on all members. Every reader sees them, so they
 * must never show the digest of an access file.
 */
import type { Tags } from "../../common/tags.ts";
import { joined } from "./types.ts";
import type { Finding, NamedMember } from "./types.ts";

export interface OptionFacts {
  /** Each member's values by their flags, as far as they are known. */
  readonly members: readonly { readonly member: NamedMember; readonly options: Tags }[];
  /** The voters whose unknown options keep the default log from being trimmed. */
  readonly awaited: readonly NamedMember[];
}

const deleteNow =
  "To delete records now, run proglog logs set default --retention-bytes SIZE --force, or use " +
  "--retention-ms TIME. That overrides the option on all nodes.";

export function explainOptions({ members, awaited }: OptionFacts): Finding[] {
  const flags = new Set(members.flatMap(({ options }) => Object.keys(options)));
  return [
    ...[...flags].flatMap((flag) => explainFlag(members, flag)),
    ...awaited.map((member): Finding => ({
      code: "retention-waits",
      severity: "warning",
      member,
      detail:
        "The retention options aren't deleting anything from the default log, because " +
        `${member.name} hasn't been in contact since the leader started, and might have a longer ` +
        "retention.",
      action: `Start ${member.name}, or remove it. ${deleteNow}`,
    })),
  ];
}

/** Names each member that doesn't have the most common value. */
function explainFlag(members: OptionFacts["members"], flag: string): Finding[] {
  const known = members.flatMap(({ member, options: { [flag]: value } }) =>
    value === undefined ? [] : { member, value },
  );
  const usual = known
    .map(({ value }) => known.filter((other) => other.value === value))
    .reduce((most, next) => (next.length > most.length ? next : most));
  const others = joined(usual.map(({ member }) => member.name));
  return known
    .filter((one) => !usual.includes(one))
    .map(({ member, value }): Finding => {
      const about = { code: "options-differ", severity: "warning", member } as const;
      if (flag === "access-file") {
        const detail = `The access file of ${member.name} differs from that of ${others}.`;
        return { ...about, detail, action: "Give every node and gateway the same file." };
      }
      const usually = `${usual[0]?.value ?? ""} on ${others}`;
      const detail = `--${flag} is ${value} on ${member.name}, but ${usually}.`;
      const action = "Correct the value, and restart that node.";
      if (!flag.startsWith("retention-")) return { ...about, severity: "info", detail, action };
      return {
        ...about,
        detail: `${detail} The cluster uses the value of the voter that keeps the most records.`,
        action: `${action} ${deleteNow}`,
      };
    });
}
