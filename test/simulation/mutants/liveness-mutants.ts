/** Planted bugs that keep a healthy majority from serving. */
import type { Mutant } from "./mutant.ts";

const fitness = {
  rule: "R-E9",
  file: "src/raft/fitness.ts",
  needs: ({ troublesMinority }) => troublesMinority === true,
} satisfies Partial<Mutant>;

export const livenessMutants: readonly Mutant[] = [
  {
    name: "client-sends-all-calls",
    rule: "R-Q7",
    family: "burst",
    why: "the nodes spend their time on calls that time out",
    file: "src/client/core/overload/throttle.ts",
    find: "if (nowMs - this.#parts.health.busyAtMs >= busyMemoryMs) this.#limit = Infinity;",
    replace: "this.#limit = Infinity;",
  },
  {
    name: "client-takes-slow-answers-for-overload",
    rule: "R-Q8",
    family: "burst",
    why: "calls fail as overloaded on a long link, or after an outage",
    file: "src/client/core/servers/retries.ts",
    find: "route.note(server, undefined, nowMs - sentMs);",
    replace:
      "route.note(server, undefined, nowMs - sentMs); " +
      "if (isQuick(rules) && nowMs - sentMs > 200) route.health?.noteBusy(server);",
  },
  {
    name: "worker-ignores-tenants",
    rule: "R-L21",
    family: "fairness",
    why: "a slot is refilled before its job is settled, so a slow tenant gets it",
    file: "src/client/core/queues/prefetch.ts",
    find: "this.#hasTenants = hasTenants;",
    replace: "this.#hasTenants = hasTenants && false;",
  },
  {
    name: "leader-with-thin-links-stays",
    rule: "R-E14",
    why: "no append commits in time, although the others have a good link",
    file: "src/raft/election.ts",
    find: 'if (state.role === "leader") checkCommits(state);',
    replace: 'if (state.role === "leader" && isDiskStalled(state)) checkCommits(state);',
    needs: ({ fillsDisks, troublesMinority }) => fillsDisks !== true && troublesMinority !== true,
  },
  {
    ...fitness,
    name: "leader-with-hung-disk-stays",
    why: "a leader that can't serve never says so",
    find: 'return state.fitness === "fit" && hasQuorum',
    replace: "return hasQuorum",
  },
  {
    ...fitness,
    name: "hung-reads-are-no-trouble",
    why: "conditional appends wait for the leader's index, and nothing else is written",
    find: 'return "reads-stuck";',
    replace: 'return "fit";',
  },
  {
    ...fitness,
    name: "unfit-followers-support-the-leader",
    why: "a full follower keeps a leader in place that is cut off from the healthy majority",
    find: "(isFitPeer(state, id) && !isUnserved(id))",
    replace: "(state.isHeard(id) && !isUnserved(id))",
    needs: ({ troublesMinority, nodeCount }) => troublesMinority === true && nodeCount === 5,
  },
  {
    ...fitness,
    name: "crashed-leader-gets-a-whole-timeout",
    rule: "R-E17",
    why: "appends pause for an election timeout after a crash",
    file: "src/raft/crashed-leader.ts",
    find: "state.leaderId !== peer",
    replace: "state.leaderId === peer",
  },
  {
    ...fitness,
    name: "heartbeat-leaves-a-false-alarm-standing",
    rule: "R-E17",
    why: "one refused connection deposes a healthy leader",
    find: "state.earlyCampaignTick = undefined;",
    replace: "if (state.earlyCampaignTick !== undefined) return void (state.leaderTick = 0);",
  },
  {
    name: "only-the-leaders-disk-is-checked",
    rule: "R-E15",
    why: "appends use up the reserve of the followers, so no deletion can commit",
    file: "src/replica/replica-disk.ts",
    find: "if (fullVoters.length === 0) return undefined;",
    replace: "return undefined;",
    needs: ({ fillsDisks }) => fillsDisks === true,
  },
  {
    name: "one-full-voter-stops-appends",
    rule: "R-E15",
    why: "appends are refused although a majority has room",
    file: "src/raft/disk-space.ts",
    find: "if (hasQuorum(configuration.voters, stores)) return [];",
    replace: "",
    needs: ({ fillsDisks }) => fillsDisks === true,
  },
];
