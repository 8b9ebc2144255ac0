/**
 * Which members should vote: the rules by which the leader promotes learners that have caught up
 * (thesis §4.2.1), and removes dead members. This file only decides, one change at a time. The
 * autopilot carries the changes out, and the core refuses unsafe ones.
 *
 * Adding one voter to an odd number makes the quorum larger, but doesn't let the cluster survive
 * more failures. So an odd number of voters stays odd: the leader promotes two learners, removes
 * two dead voters, or replaces one voter.
 *
 * Voters are spread over zones, so that the cluster survives the loss of a zone if possible.
 */
import type {
  Configuration,
  ConfigurationChange,
  Member,
  NodeId,
  RaftStatus,
} from "../raft/index.ts";

/** Returns a member's zone, or undefined if it has no such tag. */
export type ZoneOf = (id: NodeId) => string | undefined;

/** What the leader knows about the members. */
export interface MembersView {
  readonly configuration: Configuration;
  /** Learners that have caught up and may become voters. */
  readonly caughtUp: readonly NodeId[];
  /** Members that count as dead, because they have been silent for too long. */
  readonly dead: ReadonlySet<NodeId>;
}

/** The changes that the leader makes by itself. It never adds a member. */
export type OwnChange = Exclude<ConfigurationChange, { readonly member: Member }>;

export interface VoterRules {
  readonly votersMax: number;
  readonly zoneOf: ZoneOf;
}

/** The changes to make now, in this order; none if the members should stay as they are. */
export function nextChanges(
  status: RaftStatus,
  dead: ReadonlySet<NodeId>,
  { votersMax, zoneOf }: VoterRules,
): readonly OwnChange[] {
  const { configuration } = status;
  const caughtUp = caughtUpLearners(status);
  const gone = nextToRemove({ configuration, caughtUp, dead });
  if (gone !== undefined) return [{ type: "remove", id: gone }];
  const promoted = nextToPromote(configuration, caughtUp, votersMax, zoneOf);
  return promoted === undefined ? nextSwap(status, zoneOf) : [{ type: "promote", id: promoted }];
}

/** Learners that have caught up according to the leader, except standbys, which stay learners. */
export function caughtUpLearners(status: RaftStatus): string[] {
  const eligible = status.configuration.learners.filter(({ isStandby }) => isStandby !== true);
  return eligible.map(({ id }) => id).filter((id) => hasCaughtUp(status, id));
}

function hasCaughtUp({ followers }: RaftStatus, id: NodeId): boolean {
  return followers.some((follower) => follower.id === id && !follower.isLagging);
}

/**
 * Why a learner isn't a voter, by the leader's rule for promotions; `soon` if nothing prevents it.
 */
export function promotionBlock(
  status: RaftStatus,
  learnerId: string,
  votersMax: number,
): "standby" | "enough-voters" | "not-caught-up" | "odd-number-kept" | "soon" {
  const { configuration } = status;
  const learner = configuration.learners.find(({ id }) => id === learnerId);
  if (learner?.isStandby === true) return "standby";
  if (configuration.voters.length >= votersMax) return "enough-voters";
  const caughtUp = caughtUpLearners(status);
  if (!caughtUp.includes(learnerId)) return "not-caught-up";
  return nextToPromote(configuration, caughtUp, votersMax) === undefined
    ? "odd-number-kept"
    : "soon";
}

/**
 * The learner to promote now; undefined if the voters should stay as they are. If several learners
 * qualify, it's the one whose zone has the fewest voters.
 */
export function nextToPromote(
  { voters }: Configuration,
  caughtUp: readonly string[],
  votersMax: number,
  zoneOf: ZoneOf = () => undefined,
): string | undefined {
  if (voters.length >= votersMax) return undefined;
  const isEven = voters.length % 2 === 0;
  const canReachOdd = caughtUp.length >= 2 && voters.length + 2 <= votersMax;
  if (!isEven && !canReachOdd) return undefined;
  const countOf = countVoters(voters, zoneOf);
  return [...caughtUp].sort((one, other) => countOf(one) - countOf(other))[0];
}

/** Returns a function that counts the voters in the zone of a member. */
function countVoters(voters: readonly Member[], zoneOf: ZoneOf): (id: NodeId) => number {
  return (id) => voters.filter((voter) => zoneOf(voter.id) === zoneOf(id)).length;
}

/**
 * If a zone has several voters, and a learner that has caught up is in a zone without a voter, the
 * learner replaces a voter of the crowded zone.
 *
 * The learner is promoted before the voter is demoted, so the cluster can always survive as many
 * failures as before. If the leader fails in between, the cluster keeps one extra voter, which does
 * no harm.
 *
 * Each swap gives one more zone a voter, so no swap undoes another. Nothing is swapped while a
 * voter lags (as during a restart), or before all voters have a zone.
 */
export function nextSwap(status: RaftStatus, zoneOf: ZoneOf): readonly OwnChange[] {
  const { id: leaderId, configuration } = status;
  const { voters } = configuration;
  const others = voters.map(({ id }) => id).filter((id) => id !== leaderId);
  const isSteady = others.every((id) => hasCaughtUp(status, id));
  if (!isSteady || voters.some(({ id }) => zoneOf(id) === undefined)) return [];
  const countOf = countVoters(voters, zoneOf);
  const [demoted] = others.sort((one, other) => countOf(other) - countOf(one));
  if (demoted === undefined || countOf(demoted) < 2) return [];
  const promoted = caughtUpLearners(status).find(
    (id) => zoneOf(id) !== undefined && countOf(id) === 0,
  );
  if (promoted === undefined) return [];
  return [
    { type: "promote", id: promoted },
    { type: "demote", id: demoted, isStandby: false },
  ];
}

/**
 * The dead member to remove now. Dead learners are always removed, except standbys, which must
 * outlast an outage of the link to their region. A dead voter is only removed if the live voters
 * are a majority, and if the number of voters can be odd afterwards. That is possible if the number
 * is even now, if a second dead voter can be removed too, or if a learner can take its place.
 */
export function nextToRemove({ configuration, caughtUp, dead }: MembersView): NodeId | undefined {
  const { voters, learners } = configuration;
  const learner = learners.find(({ id, isStandby }) => dead.has(id) && isStandby !== true);
  if (learner !== undefined) return learner.id;
  const lost = voters.filter(({ id }) => dead.has(id));
  const liveCount = voters.length - lost.length;
  if (2 * liveCount <= voters.length) return undefined;
  const isEven = voters.length % 2 === 0;
  const twoMayGo = lost.length >= 2;
  const isReplaced = caughtUp.some((id) => !dead.has(id));
  return isEven || twoMayGo || isReplaced ? lost[0]?.id : undefined;
}
