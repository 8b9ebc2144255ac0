/**
 * Wraps an async generator so that `return()` and `throw()` end it even while it waits for the next
 * record.
 *
 * `return()` of a generator waits until the previous `next()` has settled, which may never happen
 * at the end of a log. Without this wrapper, a stream that is made from such a loop
 * (`Readable.from`, or a `pipeline` whose other end has closed) would never end, and the node would
 * have to keep serving it.
 */
type Loop<T> = AsyncGenerator<T, void, undefined>;

/**
 * The items that a loop can yield without waiting. `next()` takes them from here first, because an
 * asynchronous generator costs several promises per item.
 */
export interface Ready<T> {
  /** An iterator that never throws. The loop itself yields from it too. */
  items?: Iterator<T, void, undefined>;
}

/**
 * @param begin Makes the loop. When the signal aborts, the loop must throw the signal's reason, and
 *   the items in `ready` must end. A loop that is slow anyway can leave `ready` empty.
 */
export function cancellableLoop<T>(
  begin: (left: AbortSignal, ready: Ready<T>) => Loop<T>,
): Loop<T> {
  const leaving = new AbortController();
  const { signal } = leaving;
  const ready: Ready<T> = {};
  const loop = begin(signal, ready);
  const next = loop.next.bind(loop);
  const end = loop.return.bind(loop);
  /** How many calls of `next` wait for the loop. Later calls must not overtake them. */
  let waiting = 0;
  const resume = async (): Promise<IteratorResult<T, void>> => {
    waiting += 1;
    try {
      return await next();
    } catch (error) {
      if (!signal.aborted || error !== signal.reason) throw error;
      return { done: true, value: undefined };
    } finally {
      waiting -= 1;
    }
  };
  return Object.assign(loop, {
    next: (): Promise<IteratorResult<T, void>> => {
      const item = waiting === 0 ? ready.items?.next() : undefined;
      return item === undefined || item.done === true ? resume() : Promise.resolve(item);
    },
    return: async (): Promise<IteratorResult<T, void>> => {
      leaving.abort();
      return end();
    },
    // The error is the program's own, so the loop must not take it for a failure of its read.
    throw: async (error: unknown): Promise<never> => {
      await loop.return();
      throw error;
    },
  });
}
