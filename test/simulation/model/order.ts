/**
 * Checks the table in "Order" of docs/reference/appends.md: which calls may not overtake the
 * earlier ordered calls to their log, and that a call with `after` fails if one of those is lost.
 */
import type { AppendOptions } from "../../../src/client/grpc/produce/producer.ts";
import type { Call } from "./call.ts";
import type { Handle } from "./handle.ts";
import type { Write, Writes } from "./writes.ts";

interface Made {
  readonly write: Write;
  readonly options: AppendOptions;
}

export class Order {
  /** For each log's object, the ordered calls without `after` that may still be open. */
  readonly #open = new Map<Handle, readonly Made[]>();
  readonly #followers: (Made & { readonly earlier: readonly Made[] })[] = [];
  /** The calls that keep their order even if they have failed, in the order of the calls. */
  readonly #line = new Set<Write>();

  /** Notes that a call has become an atomic append, which later calls may pass. */
  setApart(write: Write): void {
    this.#line.delete(write);
  }

  /** Notes a call just before the program makes it. */
  note(write: Write, options: AppendOptions): void {
    const { after, w = "majority" } = options;
    const known = this.#open.get(write.handle) ?? [];
    const earlier = known.filter((made) => made.write.calls[0]?.endedAt === Infinity);
    const isOrdered = (after ?? write.ifUnchanged) === undefined && w === "majority";
    const isPlain = (options.idempotencyKey ?? write.ifUnchanged) === undefined && w === "majority";
    const hasCursor = after instanceof Object && "commit" in after;
    const isInLine = isPlain && (after === undefined || hasCursor);
    if (isInLine) this.#line.add(write);
    if (isOrdered) this.#open.set(write.handle, [...earlier, { write, options }]);
    const follows = after !== undefined || isOrdered;
    if (follows && earlier.length > 0) this.#followers.push({ write, options, earlier });
  }

  /** Returns an append that is in the log, with one that it must not have passed. */
  findOvertaking(writes: Writes): readonly [Write, Write] | undefined {
    for (const { write, options, earlier } of this.#followers) {
      const [copy] = writes.copiesOf(write);
      const [call] = write.calls;
      if (copy === undefined || call === undefined) continue;
      const passed = earlier.find((made) => {
        const offset = made.write.calls[0]?.answer?.value?.offset;
        if (offset === undefined) return options.after !== undefined && isLostDuring(made, call);
        return offset > copy.offset && !writes.mayBeForgotten(made.write);
      });
      if (passed !== undefined) return [write, passed.write];
    }
    const newest = new Map<Handle, { write: Write; offset: number }>();
    for (const write of this.#line) {
      const offset = writes.copiesOf(write)[0]?.offset;
      if (offset === undefined || writes.mayBeForgotten(write)) continue;
      const before = newest.get(write.handle);
      if (before !== undefined && before.offset > offset) return [write, before.write];
      newest.set(write.handle, { write, offset });
    }
    return undefined;
  }
}

function isLostDuring({ write, options }: Made, later: Call): boolean {
  const { error, endedAt = 0 } = write.calls[0] ?? {};
  if (error === undefined || (options.timeoutMs ?? options.signal) !== undefined) return false;
  return endedAt > later.beganAt && (error.retryable || error.outcome === "unknown");
}
