/** Generates one benchmark case's load. A failed call ends the program, so it's never counted. */
import { EventEmitter, on } from "node:events";
import { performance } from "node:perf_hooks";
import { setTimeout as pause } from "node:timers/promises";

import { times } from "./workload.mjs";

const jobMs = 10;
const warmUpPerSecond = 1000;

export class Load {
  /** The calls that have started. */
  count = 0;
  /** A row whose calls use something up replaces this. */
  supply = () => {};
  #perSecond;
  #callers = [];
  #opened = [];
  #seed = 1;
  #handlers = new EventEmitter();
  #startedJobs = on(this.#handlers, "job");
  /** The functions that let waiting handlers continue. */
  #heldJobs = new Set();
  #isOver = false;

  /** Takes a `Row` of rows.ts. */
  constructor({ shape, perSecond }) {
    this.clients = shape.clients;
    this.depth = shape.depth;
    this.inFlight = shape.clients * shape.depth;
    this.#perSecond = perSecond;
  }

  /** Opens things, a few at a time. `end` closes them. */
  async open(make, count = this.clients) {
    const made = [];
    while (made.length < count) {
      const length = Math.min(20, count - made.length);
      made.push(...(await Promise.all(times(length, (at) => make(made.length + at)))));
    }
    this.#opened.unshift(made);
    return made;
  }

  /** Spreads the calls in flight over the clients. `call` also gets the number of its caller. */
  repeat(clients, call) {
    this.#callers = times(this.inFlight, (at) => () => call(clients[at % clients.length], at));
  }

  /** The handler of every job. It waits for a caller, so workers rest between two slices. */
  job = async () => {
    if (this.#isOver) return;
    await new Promise((release) => {
      this.#heldJobs.add(release);
      this.#handlers.emit("job", release);
    });
    await pause(jobMs);
  };

  /** A call lets one job run, and ends when a worker has started another. */
  async repeatJobs(addNext) {
    const next = async () => (await this.#startedJobs.next()).value[0];
    const places = await Promise.all(times(this.inFlight, async () => ({ release: await next() })));
    this.repeat(places, async (place) => {
      this.#heldJobs.delete(place.release);
      place.release();
      await addNext?.();
      place.release = await next();
    });
  }

  async run(calls, isWarmUp) {
    const latenciesMs = [];
    const time = async (call) => {
      const sentMs = performance.now();
      this.count += 1;
      await call();
      if (!isWarmUp) latenciesMs.push(Math.round(1000 * (performance.now() - sentMs)) / 1000);
    };
    const startMs = performance.now();
    if (this.#perSecond === undefined) {
      const endCount = this.count + calls;
      const loop = async (call) => {
        while (this.count < endCount) await time(call);
      };
      await Promise.all(this.#callers.map(loop));
    } else {
      const perSecond = isWarmUp ? warmUpPerSecond : this.#perSecond;
      await this.#arrive(calls, perSecond, () => time(this.#callers[0]));
    }
    return { ms: performance.now() - startMs, latenciesMs };
  }

  /** Starts calls at random times, which are the same on both sides. */
  async #arrive(calls, perSecond, call) {
    const modulus = 2 ** 31 - 1;
    const random = () => (this.#seed = (this.#seed * 48_271) % modulus) / modulus;
    const startMs = performance.now();
    const dueTimes = times(calls, () => startMs + (1000 * random() * calls) / perSecond);
    const started = [];
    for (const dueMs of dueTimes.sort((one, other) => one - other)) {
      const leftMs = dueMs - performance.now();
      if (leftMs > 0) await pause(leftMs);
      started.push(call());
    }
    await Promise.all(started);
  }

  async end() {
    this.#isOver = true;
    for (const release of this.#heldJobs) release();
    for (const made of this.#opened) await Promise.all(made.map((one) => one.close()));
  }
}
