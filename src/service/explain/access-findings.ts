/**
 * Findings about the access file of a node or a gateway, and about the issuers in it. Every reader
 * sees them, so they must never contain a token or a secret.
 */
import type { Finding, NamedMember } from "./types.ts";

export interface AccessFacts {
  /** The digest of the active rules. Members compare it, and no finding may show it. */
  readonly digest: string;
  /** Why the file that is on the disk now isn't used. */
  readonly problem: string | undefined;
  /** The issuers whose keys couldn't be read at the last try. */
  readonly issuers: readonly {
    readonly name: string;
    readonly failure: string;
    readonly hasKeys: boolean;
  }[];
}

export function explainAccess(member: NamedMember, facts: AccessFacts | undefined): Finding[] {
  const findings = (facts?.issuers ?? []).map(({ name, failure, hasKeys }): Finding => ({
    code: "issuer-failing",
    severity: hasKeys ? "warning" : "error",
    member,
    detail:
      `${member.name} can't read the keys of the issuer ${name}: ${failure}. ` +
      (hasKeys
        ? "It continues with the keys that it already has."
        : "It rejects all tokens from that issuer."),
    action: 'Check the identity provider, and "jwks" in the access file. The server keeps trying.',
  }));
  if (facts?.problem === undefined) return findings;
  const detail = `${member.name} is still using its previous access file. ${facts.problem}`;
  const action = "Fix the file in --access-file before the server restarts.";
  return [
    { code: "access-not-replaced", severity: "warning", member, detail, action },
    ...findings,
  ];
}
