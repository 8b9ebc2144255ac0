/** Planted bugs in `HttpClient`. */
import type { Mutant } from "./mutant.ts";

export const httpMutants: readonly Mutant[] = [
  {
    name: "http-retry-gets-a-new-name",
    rule: "R-C6",
    why: "an append whose answer was lost is stored twice",
    file: "src/client/fetch/appends.ts",
    find: "if (!this.#stop.signal.aborted) this.#listener.answered(batch, answer);",
    replace:
      "if (answer instanceof Error) batch.name = { ...batch.name, id: `${batch.name.id}x` }; " +
      "if (!this.#stop.signal.aborted) this.#listener.answered(batch, answer);",
  },
  {
    name: "http-series-takes-silence-for-a-refusal",
    rule: "R-C6",
    why: "a call is told not_applied, although its series was applied",
    family: "pipelines",
    file: "src/client/fetch/appends.ts",
    find: 'blockedError(thrown) : asError(thrown, "unknown");',
    replace: 'blockedError(thrown) : asError(thrown, "not_applied");',
    needs: ({ model, link }) => model?.httpRate === 1 && link.lossRate > 0,
  },
  {
    name: "http-joined-calls-count-as-one-record",
    rule: "R-C6",
    why: "a call that shares its request with a batch is told the offset of another record",
    family: "pipelines",
    file: "src/client/core/appends/batches.ts",
    find: "offset += count;",
    replace: "offset += 1;",
  },
  {
    name: "http-path-lacks-the-id-of-its-log",
    rule: "R-L2",
    why: "the object of a deleted log uses a new log of the same name",
    file: "src/client/fetch/bindings.ts",
    find: "/data?id=${String(id)}",
    replace: "/data?",
  },
];
