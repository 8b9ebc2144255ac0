/**
 * Records what the HTML page of a run shows in addition to the trace: the state of each node over
 * time, cut links, lost messages, and when each message was sent.
 *
 * It only observes. It draws no random numbers, schedules nothing and adds nothing to the trace, so
 * recording doesn't change a run.
 */
import type { Message, NodeId } from "../../src/raft/index.ts";
import type { SimulatedNode } from "../../src/testing/simulated/node.ts";
import type { TraceEvent } from "./trace.ts";
import type { World } from "./world.ts";

/** The state of a node, as seen from outside. */
export interface NodeState {
  /** A Raft role, or `down`, `starting` or `paused` if the node can't have one. */
  readonly role: string;
  readonly term: number;
  readonly commitIndex: number;
  readonly lastIndex: number;
  /** The offset after the last applied record. */
  readonly endOffset: number;
}

export interface StateChange extends NodeState {
  readonly step: number;
  readonly atMs: number;
  readonly node: string;
}

/** All links that are cut from this moment on, each as `from>to`. */
export interface CutChange {
  readonly step: number;
  readonly atMs: number;
  readonly cuts: readonly string[];
}

/** When a message was sent. */
export interface Departure {
  readonly sentStep: number;
  readonly sentAtMs: number;
}

const down: NodeState = { role: "down", term: 0, commitIndex: 0, lastIndex: 0, endOffset: 0 };

export class Recording {
  readonly #world: World;
  readonly states: StateChange[] = [];
  readonly cuts: CutChange[] = [];
  readonly lost: TraceEvent[] = [];
  /** The time of each step, in order. Needed because clients know only times. */
  readonly steps: { readonly step: number; readonly atMs: number }[] = [];
  /** Names of nodes, by every id that they have had. */
  readonly names = new Map<NodeId, string>();
  readonly #last = new Map<SimulatedNode, NodeState>();
  readonly #departures = new WeakMap<object, Departure>();
  #lastCuts = "";

  constructor(world: World) {
    this.#world = world;
  }

  /** Records what has changed. Called after each step. */
  look(): void {
    const { nodes, simulation } = this.#world;
    const { stepCount: step, nowMs: atMs } = simulation;
    this.steps.push({ step, atMs });
    for (const node of nodes) {
      const last = this.#last.get(node) ?? down;
      const state = this.#stateOf(node, last);
      if (isEqual(state, last) && this.#last.has(node)) continue;
      this.#last.set(node, state);
      this.states.push({ step, atMs, node: node.name, ...state });
    }
    this.#lookAtLinks(step, atMs);
  }

  #stateOf(node: SimulatedNode, last: NodeState): NodeState {
    const { life } = node;
    if (!node.isRunning) return { ...last, role: "down" };
    if (node.isPaused) return { ...last, role: "paused" };
    if (life === undefined) return { ...last, role: "starting" };
    this.names.set(life.self.id, node.name);
    const { replica } = life.core;
    const { role, term, commitIndex, lastIndex } = replica.status();
    return { role, term, commitIndex, lastIndex, endOffset: replica.logs.default.endOffset };
  }

  #lookAtLinks(step: number, atMs: number): void {
    const { nodes, network } = this.#world;
    const cuts: string[] = [];
    for (const { host: from } of nodes) {
      for (const { host: to } of nodes) {
        if (from !== to && network.isCut(from, to)) cuts.push(`${from}>${to}`);
      }
    }
    const text = cuts.join(" ");
    if (text === this.#lastCuts) return;
    this.#lastCuts = text;
    this.cuts.push({ step, atMs, cuts });
  }

  sent(message: Message): void {
    const { stepCount: sentStep, nowMs: sentAtMs } = this.#world.simulation;
    this.#departures.set(message, { sentStep, sentAtMs });
  }

  /** Returns when a message was sent. */
  departureOf(message: object): Departure | undefined {
    return this.#departures.get(message);
  }

  /** @param event The event that the message would have caused on arrival. */
  noteLost(message: Message, why: string, event: TraceEvent): void {
    const text = `${event.text}; lost: ${why}`;
    this.lost.push({ ...event, ...this.departureOf(message), kind: "lost", text });
  }
}

function isEqual(one: NodeState, other: NodeState): boolean {
  return (
    one.role === other.role &&
    one.term === other.term &&
    one.commitIndex === other.commitIndex &&
    one.lastIndex === other.lastIndex &&
    one.endOffset === other.endOffset
  );
}
