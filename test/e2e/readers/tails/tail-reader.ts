/**
 * A reader of one surface that records all it gets, and moves to the next node when a stream
 * breaks.
 */
import type { NodeProcess } from "../../../support/cluster/harness.ts";
import { briefly } from "../../../support/cluster/poll.ts";
import { clients, surfaces } from "./surfaces.ts";
import type { Follow, Following, Seen } from "./surfaces.ts";

export interface TailReader {
  readonly name: string;
  readonly seen: readonly Seen[];
  /** Number of streams that broke. 0 for the clients, which reconnect by themselves. */
  readonly breaks: number;
  /** Ends the reader. Rejects if it had already failed with anything but a broken stream. */
  end(): Promise<void>;
}

/** Makes one reader for each client and `perSurface` for each surface, spread over the nodes. */
export function readersOf(
  nodes: readonly NodeProcess[],
  from: number,
  perSurface: number,
): TailReader[] {
  const readers: TailReader[] = [];
  for (const [name, follow] of Object.entries(surfaces)) {
    for (let at = 0; at < perSurface; at += 1) {
      readers.push(new RawReader(`${name} ${at}`, follow, { nodes, from, at }));
    }
  }
  for (const [name, make] of Object.entries(clients)) {
    readers.push(new ClientReader(name, make(nodes), from));
  }
  return readers;
}

interface StartPosition {
  readonly nodes: readonly NodeProcess[];
  readonly from: number;
  /** The index of the first node. */
  readonly at: number;
}

class RawReader implements TailReader {
  readonly name: string;
  readonly seen: Seen[] = [];
  breaks = 0;
  readonly #over = new AbortController();
  readonly #loop: Promise<void>;

  constructor(name: string, follow: Follow, place: StartPosition) {
    this.name = name;
    this.#loop = this.#run(follow, place);
    // `end()` reports an error. Until then, missing records show that a reader has stopped.
    this.#loop.catch(() => undefined);
  }

  async end(): Promise<void> {
    this.#over.abort();
    await this.#loop;
  }

  async #run(follow: Follow, { nodes, from, at }: StartPosition): Promise<void> {
    const { signal } = this.#over;
    for (let visit = at; !signal.aborted; visit += 1) {
      const node = nodes[visit % nodes.length];
      if (node === undefined) throw new Error("there are no nodes");
      const last = this.seen.at(-1);
      const next = last === undefined ? from : last.offset + 1;
      const take = (record: Seen): void => {
        this.seen.push(record);
      };
      // A node may be down. The loop continues at the next one.
      await follow({ node, next, from, signal, take }).catch(() => undefined);
      if (signal.aborted) return;
      this.breaks += 1;
      await briefly(20);
    }
  }
}

class ClientReader implements TailReader {
  readonly name: string;
  readonly seen: Seen[] = [];
  readonly breaks = 0;
  readonly #following: Following;
  readonly #failure: Promise<unknown>;
  #isOver = false;

  constructor(name: string, following: Following, from: number) {
    this.name = name;
    this.#following = following;
    const loop = following.run(from, (record) => {
      this.seen.push(record);
    });
    this.#failure = loop.then(
      () => new Error("the loop ended"),
      (error: unknown) => (this.#isOver ? undefined : error),
    );
  }

  async end(): Promise<void> {
    this.#isOver = true;
    await this.#following.end();
    const failure = await this.#failure;
    if (failure !== undefined) throw new Error(`${this.name} failed`, { cause: failure });
  }
}
