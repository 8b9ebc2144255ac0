/**
 * Which members a leader promotes, demotes and removes by itself. A member's silence counts only
 * from the time when the leader has started to lead and the member has joined.
 */
import { expect, test } from "vitest";

import { ProglogError } from "../../../src/common/errors.ts";
import { Autopilot } from "../../../src/membership/autopilot.ts";
import type { ConfigurationChange, Member, NodeId, RaftStatus } from "../../../src/raft/index.ts";
import { Background } from "../../../src/replica/background.ts";
import { manualClock, settled } from "../storage/simulated.ts";

const patienceMs = 3000;
const lookMs = 200;

function members(...ids: readonly string[]): Member[] {
  return ids.map((id) => ({ id, name: id, rpcAddr: id, httpAddr: id }));
}

/** A leader's status that the test changes, and the changes that the autopilot made. */
class World {
  readonly clock = manualClock();
  readonly background = new Background({ clock: this.clock, logger: { error: () => undefined } });
  readonly contacts = new Map<NodeId, number>();
  readonly changes: ConfigurationChange[] = [];
  voters = ["a", "b", "c"];
  learners = ["d"];
  /** The zones of the members that have one. */
  zones: Readonly<Record<NodeId, string>> = {};
  role: RaftStatus["role"] = "leader";
  term = 1;
  /** The pending change waits for this. */
  committed = Promise.resolve();
  readonly autopilot: Autopilot;

  constructor(deadServerAfterMs = patienceMs) {
    this.autopilot = new Autopilot({
      replica: {
        background: this.background,
        status: () => this.#status(),
        changeConfiguration: async (change) => {
          this.changes.push(change);
          await this.committed;
        },
      },
      transport: { lastContact: (id) => this.contacts.get(id) },
      clock: this.clock,
      rules: { votersMax: 5, zoneOf: (id) => this.zones[id] },
      deadServerAfterMs,
      intervalMs: lookMs,
      logger: { info: () => undefined },
    });
    this.autopilot.start();
  }

  #status(): RaftStatus {
    const all = [...this.voters, ...this.learners];
    return {
      id: "a",
      role: this.role,
      term: this.term,
      vote: null,
      leaderId: "a",
      commitIndex: 9,
      appliedIndex: 9,
      durableIndex: 9,
      lastIndex: 9,
      snapshotIndex: 0,
      configuration: { voters: members(...this.voters), learners: members(...this.learners) },
      configurationIndex: 1,
      isReady: this.role === "leader",
      followers: all.map((id) => ({ id, state: "replicate", matchIndex: 9, nextIndex: 10 })),
    } as unknown as RaftStatus;
  }

  /** Lets time pass, during which these members are heard. */
  async pass(ms: number, heard: readonly NodeId[]): Promise<void> {
    for (let at = 0; at < ms; at += lookMs) {
      this.clock.advance(lookMs);
      for (const id of heard) this.contacts.set(id, this.clock.now());
      await settled(1);
    }
  }
}

test("removes a voter that was silent for the configured time, if a learner can replace it", async () => {
  const world = new World();
  await world.pass(patienceMs, ["b", "d"]);
  expect(world.changes).toEqual([]);
  await world.pass(2 * lookMs, ["b", "d"]);
  expect(world.changes[0]).toEqual({ type: "remove", id: "c" });
});

test("promotes the learner of a zone without a voter before it demotes a voter", async () => {
  const world = new World();
  world.zones = { a: "x", b: "x", c: "y", d: "z" };
  await world.pass(lookMs, ["b", "c", "d"]);
  expect(world.changes).toEqual([
    { type: "promote", id: "d" },
    { type: "demote", id: "b", isStandby: false },
  ]);
});

test("promotes the learner whose zone has the fewest voters first", async () => {
  const world = new World();
  Object.assign(world, { voters: ["a", "b"], learners: ["c", "d"] });
  world.zones = { a: "x", b: "y", c: "x", d: "z" };
  await world.pass(lookMs, ["b", "c", "d"]);
  expect(world.changes).toEqual([{ type: "promote", id: "d" }]);
});

test("counts silence from the start of leadership, not of the term", async () => {
  const world = new World();
  world.role = "candidate";
  world.term = 2;
  await world.pass(2 * patienceMs, ["b", "d"]);
  world.role = "leader";
  await world.pass(patienceMs, ["b", "d"]);
  expect(world.changes).toEqual([]);
  await world.pass(2 * lookMs, ["b", "d"]);
  expect(world.changes[0]).toEqual({ type: "remove", id: "c" });
});

test("a leader that leads again in a later term starts counting again", async () => {
  const world = new World();
  await world.pass(patienceMs - 2 * lookMs, ["b", "d"]);
  world.term = 3;
  await world.pass(patienceMs - 2 * lookMs, ["b", "d"]);
  expect(world.changes).toEqual([]);
});

test("a member that has just joined has time to be heard for the first time", async () => {
  const world = new World();
  await world.pass(2 * patienceMs, ["b", "c", "d"]);
  world.learners = ["d", "e"];
  await world.pass(patienceMs - 2 * lookMs, ["b", "c", "d"]);
  expect(world.changes.filter(({ type }) => type === "remove")).toEqual([]);
  await world.pass(4 * lookMs, ["b", "c", "d"]);
  expect(world.changes).toContainEqual({ type: "remove", id: "e" });
});

test("a leader that was paused together with all other members removes nobody", async () => {
  const world = new World();
  await world.pass(2 * patienceMs, ["b", "c", "d"]);
  world.clock.advance(10 * patienceMs);
  await settled(1);
  await world.pass(2 * lookMs, ["b", "c", "d"]);
  expect(world.changes.filter(({ type }) => type === "remove")).toEqual([]);
});

test("a leader that was paused during a change removes nobody", async () => {
  const world = new World();
  await world.pass(2 * patienceMs, ["b", "c", "d"]);
  let commit = (): void => undefined;
  world.committed = new Promise((resolve) => {
    commit = resolve;
  });
  world.learners = ["d", "e"];
  await world.pass(lookMs, ["b", "c", "d", "e"]);
  expect(world.changes).toEqual([{ type: "promote", id: "d" }]);
  world.clock.advance(10 * patienceMs);
  commit();
  await settled(1);
  await world.pass(2 * lookMs, ["b", "c", "d", "e"]);
  expect(world.changes.filter(({ type }) => type === "remove")).toEqual([]);
});

test("removes nobody if the configured time is 0", async () => {
  const world = new World(0);
  world.voters = ["a", "b", "c", "e"];
  await world.pass(10 * patienceMs, ["b"]);
  expect(world.changes.filter(({ type }) => type === "remove")).toEqual([]);
});

test("tries again after a refusal", async () => {
  const world = new World();
  world.voters = ["a", "b"];
  world.committed = Promise.reject(new ProglogError("unsafe-change", "Not now."));
  await world.pass(2 * lookMs, ["b", "d"]);
  const change = { type: "promote", id: "d" };
  expect(world.changes).toEqual([change, change]);
});

test("reports a change that is refused again and again, until the node stops leading", async () => {
  const world = new World();
  world.zones = { a: "x", b: "x", c: "y", d: "z" };
  world.committed = Promise.reject(new ProglogError("unsafe-change", "Not now."));
  await world.pass(31_000, ["b", "c", "d"]);
  expect(world.background.failing.map(({ error }) => error.message)).toEqual(["Not now."]);
  world.role = "follower";
  await world.pass(lookMs, []);
  expect(world.background.failing).toEqual([]);
});

test("changes nothing after it has been stopped, even during a change", async () => {
  const world = new World();
  world.voters = ["a", "b"];
  let commit = (): void => undefined;
  world.committed = new Promise((resolve) => {
    commit = resolve;
  });
  await world.pass(lookMs, []);
  expect(world.changes).toEqual([{ type: "promote", id: "d" }]);
  world.autopilot.stop();
  commit();
  await settled();
  expect(world.clock.pendingCount).toBe(0);
  const idle = new World();
  idle.autopilot.stop();
  expect(idle.clock.pendingCount).toBe(0);
});
