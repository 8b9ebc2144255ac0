/**
 * Erasures, and what their states promise: at `values-removed`, no member's disk has a value of the
 * key's earlier records, or of a log that was deleted before. At `done`, none has the key either,
 * and no object in the bucket has any of it.
 */
import type { Erasure } from "../../../../src/common/api/cleaning/removal.ts";
import { resultHeader } from "../../../../src/common/api/queues/job-results.ts";
import type { Checkpoint } from "../../../../src/storage/checkpoint/checkpoint.ts";
import type { SimulatedNode } from "../../../../src/testing/simulated/node.ts";
import { mayActAt } from "../call.ts";
import type { Scene } from "../feature.ts";
import type { Handle } from "../handle.ts";
import type { TrueLog, TrueRecord } from "../ledger.ts";
import type { Program } from "../program.ts";
import { eventLogOf, isEventLog } from "../queues/plan.ts";
import type { DiskResidue } from "./disk-residue.ts";

type State = Erasure["state"];
const states: readonly State[] = ["pending", "values-removed", "done"];

/** How far an erasure has come, and since which step. */
interface Progress {
  readonly state: State;
  readonly at: number;
}

export class Erasures {
  readonly #scene: Scene;
  readonly #traces: DiskResidue;
  /** By tombstone. */
  readonly #progress = new Map<TrueRecord, Progress>();

  constructor(scene: Scene, traces: DiskResidue) {
    this.#scene = scene;
    this.#traces = traces;
  }

  async erase(program: Program, handle: Handle, key: string): Promise<void> {
    if (program.random.chance(0.25)) return this.#erasePrefix(program, handle, key);
    const what = `erasure of ${key} through ${String(handle)}`;
    const call = program.begin(what, handle.api.erase(key));
    this.#scene.erasures.calls.push({ handle, key, call });
    await call.ended;
    handle.checkError(call);
    if (call.answer === undefined) return;
    const { offset } = call.answer.value;
    const tombstone = this.#tombstones().find(
      (each) => each.offset === offset && each.key === key && handle.mayUse(each.log),
    );
    if (tombstone === undefined || tombstone.at < call.beganAt)
      return this.#scene.world.violate("lost", `the ${what} has no new tombstone at ${offset}`);
    if (program.random.chance(0.7)) await this.list(program, handle);
  }

  /** Each record with the prefix from before the call must be below a tombstone afterwards. */
  async #erasePrefix(program: Program, handle: Handle, key: string): Promise<void> {
    const { world, erasures } = this.#scene;
    const keyPrefix = program.random.chance(0.3) ? key.slice(0, 2) : key;
    const what = `erasure of ${keyPrefix}* through ${String(handle)}`;
    const log = handle.likelyLog;
    const call = program.begin(what, handle.api.erase({ keyPrefix }));
    erasures.calls.push({ handle, key: keyPrefix, isPrefix: true, call });
    await call.ended;
    handle.checkError(call);
    if (call.answer === undefined || log?.deletedAt !== Infinity) return;
    world.count("keys erased by prefix", call.answer.value.keys);
    const tombstones = new Map(this.#tombstones([log]).map((one) => [one.key, one.offset]));
    const missed = log.records.find(
      ({ key: own, offset, at, removed }) =>
        own?.startsWith(keyPrefix) === true &&
        at < call.beganAt &&
        offset >= log.startOffset &&
        !removed &&
        offset > (tombstones.get(own) ?? -1),
    );
    if (missed !== undefined)
      return world.violate("erasure", `the ${what} has missed the record at ${missed.offset}`);
    if (program.random.chance(0.7)) await this.list(program, handle);
  }

  /** The names of the logs in which an erasure may continue, because they have had its results. */
  #resultLogsOf(name: string): Set<string> {
    const names = new Set<string>();
    const add = (from: string): void => {
      for (const queue of this.#scene.ledger.queues.all.values()) {
        if (queue.log.name !== from) continue;
        for (const { results } of queue.settings) if (results != null) names.add(results);
      }
    };
    add(name);
    for (const one of names) add(one);
    return names;
  }

  /** Asking also makes the leader hurry. */
  async list(program: Program, handle: Handle): Promise<void> {
    const { ledger, world } = this.#scene;
    const log = handle.likelyLog;
    const call = await program.call(`erasures through ${String(handle)}`, handle.api.erasures());
    handle.checkError(call);
    if (call.answer === undefined || log?.deletedAt !== Infinity) return;
    const listed = new Map(call.answer.value.map(({ offset, state }) => [offset, state]));
    for (const tombstone of this.#tombstones([log])) {
      const state = listed.get(tombstone.offset);
      const known = this.#progress.get(tombstone) ?? { state: "pending", at: tombstone.at };
      listed.delete(tombstone.offset);
      if (state !== undefined && isAfter(state, known.state)) this.#reach(tombstone, state);
      // A queue that names another log of results brings along that log's earlier erasures.
      else if (state !== undefined && this.#resultLogsOf(log.name).size > 0) continue;
      else if (state !== known.state && known.at < call.beganAt) {
        const what = `is ${state ?? "missing"}, but was ${known.state} at step ${known.at}`;
        world.violate("stale-read", `${nameOf(tombstone)} ${what}`);
      }
    }
    const [stranger] = listed.keys();
    if (stranger !== undefined)
      world.violate("stranger", `${String(log)} has no erasure at ${stranger}, step ${ledger.now}`);
  }

  /** Checks the disks at the first moment at which a program could hear of a new state. */
  noteWipe({ erasures, wipes, bucket }: Checkpoint): void {
    const isWiped = (step?: { index: number }): boolean =>
      step !== undefined && step.index < (wipes?.doneIndex ?? 0);
    const { logs } = this.#scene.ledger;
    for (const row of erasures) {
      const tombstone = logs.get(row.log)?.records[row.offset];
      // An erasure waits for those in the events of its log's queues.
      const events = eventLogOf(tombstone?.log.name ?? "");
      const rows = erasures.filter(
        (one) => one === row || (logs.get(one.log)?.name === events && one.index <= row.index),
      );
      const isDone = rows.every(
        ({ purged }) => isWiped(purged) && (purged?.index ?? 0) <= (bucket?.cleanIndex ?? Infinity),
      );
      const isRemoved = rows.every(({ removed }) => isWiped(removed));
      const state = isDone ? "done" : isRemoved ? "values-removed" : "pending";
      if (tombstone !== undefined && isAfter(state, this.#stateOf(tombstone)))
        this.#reach(tombstone, state);
    }
  }

  #stateOf(tombstone: TrueRecord): State {
    return this.#progress.get(tombstone)?.state ?? "pending";
  }

  /** Checks the promises of a state. */
  #reach(tombstone: TrueRecord, state: State): void {
    const { ledger, world } = this.#scene;
    const { log, key = "", offset } = tombstone;
    this.#progress.set(tombstone, { state, at: ledger.now });
    world.count(`erasures ${state}`);
    const ofKey = log.records.filter((record) => record.key === key);
    const gone = ofKey.filter((record) =>
      state === "done"
        ? record.offset <= offset
        : record.offset < offset && record.kind !== "erasure",
    );
    const left = gone.find((record) => record.offset >= log.startOffset && !record.removed);
    if (left !== undefined)
      world.fail("erasure", `${nameOf(tombstone)} is ${state}, but ${left.offset} is there`);
    const deleted = [...ledger.logs.values()].filter(({ deletedAt }) => deletedAt < tombstone.at);
    const records = [...gone, ...deleted.flatMap((each) => each.records)];
    const values = records.map(({ value }) => value);
    // The jobs' log has an event's key too, until its own erasure is done. That waits for this one.
    // It also keeps the key of a result, if the call has failed between the two logs.
    const isCopy = isEventLog(log) || hasKeyEarlier(ledger.liveLogs(), ofKey[0] ?? tombstone);
    const isKeyGone = state === "done" && ofKey.at(-1) === tombstone && !isCopy;
    this.#traces.forbid(isKeyGone ? [...values, key] : values, tombstone);
    for (const node of world.nodes) {
      const trace = this.#traces.find(node, (each) => ledger.removals.isMemberSince(node.id, each));
      if (trace !== undefined) world.fail("erasure", trace);
    }
    // An upload that is late can't be prevented. The next sweep deletes its object.
    const trace = state === "done" ? this.#findInBucket(world.bucket?.faults.strays) : undefined;
    if (trace !== undefined) world.fail("erasure", trace);
  }

  /** Describes an object that has something of an erasure that is done. */
  #findInBucket(excused?: ReadonlySet<string>): string | undefined {
    const { bucket } = this.#scene.world;
    if (bucket === undefined) return undefined;
    const { store } = bucket.site;
    for (const key of store.keys(`${bucket.objects.clusterId}/`)) {
      if (excused?.has(key) === true) continue;
      const isDone = (tombstone: TrueRecord): boolean => this.#stateOf(tombstone) === "done";
      const trace = this.#traces.findInObject(store.read(key), isDone);
      if (trace !== undefined) return `the object ${key} has ${trace}`;
    }
    return undefined;
  }

  /** Does what an operator would do to end all erasures. @returns What is still missing. */
  async finish(program: Program): Promise<string | undefined> {
    const { ledger, world } = this.#scene;
    // With wrong clocks, a tombstone may stay for hours.
    const goal = world.wallClocks.areTrusted ? "done" : "values-removed";
    const open = (): TrueRecord[] =>
      this.#tombstones(ledger.liveLogs()).filter((tombstone) =>
        isAfter(goal, this.#stateOf(tombstone)),
      );
    // A node that is starting may still be moving its files there.
    for (const node of world.nodes.filter(({ life }) => life !== undefined)) {
      if (open().length > 0 || world.unwiped.has(node.name)) removeDamaged(node);
    }
    for (const log of new Set(open().map((tombstone) => tombstone.log))) {
      if ((log.settings.at(-1)?.tombstoneMs ?? 0) > 1000) await this.#hurry(program, log);
      await this.list(program, program.handle(log.name));
    }
    const [first] = open();
    if (first !== undefined) return `${nameOf(first)} isn't ${goal}`;
    // A node that has come back with its old disk must clear it too.
    return world.nodes.flatMap((node) => this.#traces.find(node, () => true) ?? [])[0];
  }

  async #hurry(program: Program, log: TrueLog): Promise<void> {
    const values = { tombstoneMs: 100 };
    const changing = program.client.createLog(log.name, { ...values, force: true });
    const call = program.begin(`change of ${log.name}`, changing);
    this.#scene.logSettings.calls.push({ values, call, mayBeFor: (each) => each === log });
    await call.ended;
  }

  /** A copy of a request that comes after the answer would erase what was appended since. */
  judge(): void {
    const trace = this.#findInBucket();
    if (trace !== undefined) this.#scene.world.violate("erasure", trace);
    for (const tombstone of this.#tombstones()) {
      const { log, key, at } = tombstone;
      const handles = this.#scene.erasures.calls
        .filter((each) => (each.isPrefix ? key?.startsWith(each.key) : each.key === key))
        .filter(({ call }) => mayActAt(call, at))
        .map(({ handle }) => handle);
      if (handles.some((one) => one.mayUse(log) || log.name === eventLogOf(one.name))) continue;
      const names = handles.flatMap(({ name }) => [...this.#resultLogsOf(name)]);
      if (names.includes(log.name)) this.#judgeResults(tombstone, handles);
      else if (!names.some((name) => log.name === eventLogOf(name)))
        this.#scene.world.violate("unasked", `no call explains ${nameOf(tombstone)} at step ${at}`);
    }
  }

  /** In a log of results, an erasure takes only results, apart from records that race with it. */
  #judgeResults(tombstone: TrueRecord, handles: readonly Handle[]): void {
    const { world, erasures } = this.#scene;
    const { log, key, offset, at } = tombstone;
    world.count("results erased");
    const calls = erasures.calls.filter((one) => handles.includes(one.handle));
    const beganAt = Math.min(
      ...calls.filter(({ call }) => mayActAt(call, at)).map(({ call }) => call.beganAt),
    );
    const earlier = log.records.slice(log.startOffset, offset).filter((one) => one.key === key);
    const other = earlier
      .slice(earlier.findLastIndex(({ kind }) => kind === "erasure") + 1)
      .find(
        (one) =>
          one.at < beganAt &&
          (one.removed?.at ?? Infinity) > at &&
          !one.bytes.includes(resultHeader),
      );
    if (other !== undefined)
      world.violate("unasked", `${nameOf(tombstone)} takes ${other.offset}, which isn't a result`);
  }

  #tombstones(logs = [...this.#scene.ledger.logs.values()]): TrueRecord[] {
    return logs.flatMap(({ records }) => records.filter(({ kind }) => kind === "erasure"));
  }
}

function isAfter(state: State, other: State): boolean {
  return states.indexOf(state) > states.indexOf(other);
}

function nameOf({ key = "", offset, log }: TrueRecord): string {
  return `the erasure of ${key} at ${offset} of ${String(log)}`;
}

/** A node never deletes the data that it has set aside as damaged. */
function removeDamaged({ disk }: SimulatedNode): void {
  const { root } = disk.fileSystem;
  root.current.delete("damaged");
  root.durable.delete("damaged");
  root.pending = root.pending.filter(({ name }) => name !== "damaged");
}

/** True if another log has had the key of a record since before that record. */
function hasKeyEarlier(logs: readonly TrueLog[], { log, key, index }: TrueRecord): boolean {
  return logs.some(
    (other) => other !== log && other.records.some((one) => one.key === key && one.index < index),
  );
}
