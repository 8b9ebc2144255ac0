/**
 * Runs independent calls with limited concurrency. With hundreds of calls at once, each would wait
 * so long that the node seems to be down.
 */

/** Does some work for each item, a few at a time. Starts no more after a failure. */
export async function mapConcurrent<Item, Result>(
  items: readonly Item[],
  work: (item: Item, at: number) => Promise<Result>,
  callsMax = 32,
): Promise<Result[]> {
  const results: Result[] = [];
  // The workers share this generator, and a loop that fails closes it for all of them.
  const left = (function* () {
    yield* items.entries();
  })();
  const worker = async (): Promise<void> => {
    for (const [at, item] of left) results[at] = await work(item, at);
  };
  await Promise.all(Array.from({ length: callsMax }, worker));
  return results;
}
