/** The cases of the paired benchmark, called rows. The files `*-calls.mjs` make their calls. */
import { floorMsOf, floors, roundTripsMs } from "../cloud/floors.ts";

export interface Shape {
  readonly clients: number;
  /** Calls in flight on each client. */
  readonly depth: number;
}

/** The kind of cluster that a row runs on. "gateway" is a single node with a gateway. */
export type Setup = "plain" | "compressed" | "zones" | "regions" | "single node" | "gateway";

export interface Row {
  /** For `--only`. */
  readonly name: string;
  readonly title: string;
  readonly call: string;
  readonly setup: Setup;
  readonly shape: Shape;
  /** What the peer calls, if it differs from `call`. */
  readonly peerCall?: string;
  /** Calls arrive at this rate, without waiting for earlier ones. */
  readonly perSecond?: number;
  /** Expensive calls get only this share of `--warm-calls`. */
  readonly warmShare?: number;
  /** The fewest calls in a slice. By default, those in flight. */
  readonly sliceCallsMin?: number;
}

type Kind = Pick<Row, "name" | "title"> & Partial<Row>;

const alone = { clients: 1, depth: 1 };

const cloudSetups = ["zones", "regions"] as const;

const cloudKinds = cloudSetups.flatMap((setup) =>
  [
    { call: "append", title: "appends", perSecond: 1000, floor: floors.append },
    { call: "append", title: "appends", perSecond: 50, floor: floors.append },
    { call: "history", title: "reads of a key", perSecond: 200, floor: floors.read },
    { call: "update", title: "`update(key)`", perSecond: 50, floor: floors.update },
    { call: "transaction", title: "transactions", perSecond: 50, floor: floors.update },
    { call: "consumer", title: "`produce()` to a consumer", perSecond: 20, floor: floors.consumer },
    { call: "result", title: "`add()` to `result()`", perSecond: 20, floor: floors.result },
  ].map(({ call, title, perSecond, floor }) => ({
    name: `${setup}-${call}-${perSecond}`,
    title: `${setup}: ${title}, ${perSecond} a second (floor ${floorMsOf(floor, roundTripsMs[setup])} ms)`,
    call,
    setup,
    perSecond,
    shape: alone,
    warmShare: 0.2,
  })),
);

const rateKinds = cloudSetups.flatMap((setup) =>
  Object.entries({
    append: "256 appends in flight",
    idempotent: "256 with `idempotencyKey`",
    alternating: "256, every second with `idempotencyKey`",
  }).map(([call, title]) => ({
    name: `rate-${setup}-${call}`,
    title: `${setup}: ${title}`,
    call,
    setup,
    shape: { clients: 1, depth: 256 },
  })),
);

// The reads come first, while their records are still in the node's cache.
const httpKinds = [
  { name: "http-get-node", title: "`GET /Data?offset=` at a node" },
  { name: "http-get-gateway", title: "`GET /Data?offset=` through a gateway" },
  { name: "http-post-node", title: "`POST /Data` at a node" },
  { name: "http-post-gateway", title: "`POST /Data` through a gateway" },
].map((kind): Kind => ({ ...kind, setup: "gateway", shape: { clients: 64, depth: 1 } }));

/** These rows repeat proglog's calls in another comparison, so they need a peer. */
const peerKinds: readonly Kind[] = [
  { name: "one-node", title: "jobs of 10 ms on one node", call: "jobs", setup: "single node" },
  { name: "etcd3-append", title: "an append (etcd3)", call: "append", peerCall: "etcd3-append" },
  { name: "etcd3-last", title: "`last(key)` (etcd3)", call: "last", peerCall: "etcd3-last" },
];

const kinds: readonly Kind[] = [
  { name: "append", title: "an append" },
  { name: "idempotent", title: "an append with an idempotency key" },
  { name: "last", title: "`last(key)`" },
  { name: "last-skewed", title: "`last(key)` with skewed keys" },
  { name: "commit", title: "a cursor's commit" },
  { name: "atomic", title: "an atomic pair" },
  { name: "update", title: "`update(key)`" },
  { name: "transaction", title: "transactions, one key each" },
  {
    name: "hot",
    title: "transactions of 10 clients on a hot key",
    shape: { clients: 10, depth: 1 },
    // In a short slice, most of the time would be the backoff of the last callers.
    sliceCallsMin: 200,
    warmShare: 0.1,
  },
  { name: "jobs", title: "jobs of 10 ms" },
  { name: "tenants", title: "jobs of 10 ms with keys of 100 tenants" },
  { name: "schedule", title: "add and remove a schedule", warmShare: 0.5 },
  { name: "record", title: "`read(offset)`" },
  { name: "offset", title: "a read at an offset" },
  { name: "compressed", title: "a compressed read", call: "offset", setup: "compressed" },
  { name: "single", title: "one append at a time", call: "append", shape: alone, warmShare: 0.5 },
  { name: "read", title: "reading 20 000 records", shape: alone, warmShare: 0.003 },
  {
    name: "batch",
    title: "1000 appends at once",
    shape: { clients: 1, depth: 4 },
    warmShare: 0.03,
  },
  {
    name: "batch-keyed",
    title: "1000 appends with keys at once",
    shape: { clients: 1, depth: 4 },
    warmShare: 0.015,
  },
  { name: "cancel", title: "add a delayed job, cancel it by key", shape: alone, warmShare: 0.1 },
  { name: "delete", title: "create, use and delete a log", shape: alone, warmShare: 0.01 },
  ...peerKinds,
  ...httpKinds,
  ...cloudKinds,
  ...rateKinds,
];

export const rowNames = kinds.filter((kind) => !peerKinds.includes(kind)).map(({ name }) => name);
export const smallCalls = ["append", "last", "record", "commit", "atomic", "update", "jobs"];
export const httpNames = httpKinds.map(({ name }) => name);
export const rateNames = rateKinds.map(({ name }) => name);
export const cloudNames = cloudKinds.map(({ name }) => name);

/**
 * The names in `--only`. A prefix such as "zones" stands for all "zones-…", unless it names a row.
 *
 * @throws Error if one isn't offered.
 */
export function namesIn(only: string, offered: readonly string[]): string[] {
  return only.split(",").flatMap((text) => {
    if (offered.includes(text.trim())) return [text.trim()];
    const names = offered.filter((name) => `${name}-`.startsWith(`${text.trim()}-`));
    if (names.length === 0) throw new Error(`--only must be some of ${offered.join(",")}`);
    return names;
  });
}

/** Each row comes in each shape, unless it has its own. */
export function rowsOf(names: readonly string[], shapes: readonly Shape[]): Row[] {
  return kinds
    .filter(({ name }) => names.includes(name))
    .flatMap((kind): Row[] => {
      const row = { call: kind.name, setup: "plain" as const, ...kind };
      if (kind.shape !== undefined) return [{ ...row, shape: kind.shape }];
      return shapes.map((shape, at) => ({
        ...row,
        shape,
        title: `${kind.title}, ${shape.clients} × ${shape.depth}`,
        // The first shape has warmed up most of the code.
        warmShare: (kind.warmShare ?? 1) / (at === 0 ? 1 : 4),
      }));
    });
}
