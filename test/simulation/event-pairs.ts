/**
 * The pairs of a host's event and a core's role that a long run must reach (late-answers.ts).
 *
 * Requests, such as `propose`, aren't among them, because they are answered in the step that makes
 * them, and so can't be late. Neither is `ioFailed`, after which a core does nothing.
 */

export const roles = ["follower", "preCandidate", "candidate", "leader"] as const;

/** The events that seldom meet another role unless they are held. */
export const heldEvents: readonly string[] = [
  "applied",
  "compact",
  "loaded",
  "loadFailed",
  "peerDown",
  "persisted",
  "snapshotFailed",
  "snapshotFetched",
  "unreachable",
];

export const pairName = (event: string, role: string): string => `event ${event} as ${role}`;
export const isPairName = (name: string): boolean => /^event \w+ as \w+$/.test(name);

export const requiredPairs = [...heldEvents, "tick"].flatMap((event) =>
  roles.map((role) => pairName(event, role)),
);
