/**
 * Processes several objects concurrently, and yields the results in order. A day's journal can have
 * 86 400 small objects, and sequential requests would take an hour.
 */
const countMax = 16;
/** An item above this size is processed alone. */
const bytesMax = 128 * 1024 * 1024;

interface Started<Result> {
  readonly bytes: number;
  readonly result: Promise<Result>;
}

/**
 * Yields the result for each item. If the caller stops early, the work that has started continues.
 *
 * @param items Each says how much memory its work takes.
 */
export async function* prefetch<Item extends { readonly bytes: number }, Result>(
  items: AsyncIterable<Item> | Iterable<Item>,
  work: (item: Item) => Promise<Result>,
): AsyncGenerator<Result, void, undefined> {
  const started: Started<Result>[] = [];
  let bytes = 0;
  for await (const item of items) {
    for (let first = started[0]; first !== undefined; first = started[0]) {
      if (started.length < countMax && bytes + item.bytes <= bytesMax) break;
      yield await first.result;
      started.shift();
      bytes -= first.bytes;
    }
    const result = work(item);
    // The error is thrown when it's this item's turn.
    result.catch(() => undefined);
    started.push({ bytes: item.bytes, result });
    bytes += item.bytes;
  }
  for (let first = started.shift(); first !== undefined; first = started.shift()) {
    yield await first.result;
  }
}
