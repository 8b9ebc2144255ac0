/** Consumers of the cursor `trips` on a simulated cluster, each with a client of its own. */
import { onTestFinished } from "vitest";

import type { CursorRecord } from "../../../../src/client/grpc/cursors/cursor-record.ts";
import type { BatchesOptions, LogSettings, ProglogError } from "../../../../src/index.ts";
import { TestCluster } from "../../../../src/testing/index.ts";
import type { TestClient } from "../../../../src/testing/index.ts";

export interface Member {
  readonly client: TestClient;
  readonly got: CursorRecord[];
  readonly warnings: string[];
  /** The codes of its failed commits. */
  readonly refusals: string[];
  /** Its handler waits for this. */
  gate?: Promise<void> | undefined;
  failure?: ProglogError;
  readonly ended: Promise<void>;
  leave(): void;
}

interface MemberOptions extends BatchesOptions {
  readonly finish?: (batch: CursorRecord[]) => Promise<unknown> | undefined;
}

export async function groupWorld(settings: LogSettings = {}, nodes = 1, options = {}) {
  const cluster = await TestCluster.start({ nodes, seed: 1, options });
  const members: Member[] = [];
  onTestFinished(async () => cluster.close());
  const admin = cluster.client();
  await admin.createLog("positions", settings);
  const log = admin.log("positions");
  let count = 0;
  const produce = async (length: number) =>
    log.produceBatch(
      Array.from({ length }, () => ({ key: `car-${count % 50}`, value: `${count++}` })),
    );

  function join(given: MemberOptions = {}): Member {
    const { finish = async (batch) => batch.at(-1)?.commit(), ...options } = given;
    const warnings: string[] = [];
    const client = cluster.client({ onWarning: (text) => warnings.push(text) });
    const stopping = new AbortController();
    const all = {
      shared: true,
      follow: true,
      signal: stopping.signal,
      ...options,
      cursor: "trips",
    };
    const run = async (): Promise<void> => {
      for await (const batch of client.log("positions").batches(all)) {
        member.got.push(...batch);
        await member.gate;
        await finish(batch)?.catch((error: unknown) => {
          member.refusals.push((error as ProglogError).code);
        });
      }
    };
    const ended = run().catch((error: unknown) => {
      if (error !== stopping.signal.reason) member.failure = error as ProglogError;
    });
    const member: Member = {
      client,
      got: [],
      warnings,
      refusals: [],
      ended,
      leave: () => stopping.abort(),
    };
    members.push(member);
    return member;
  }

  /** Lets a member's handler hang from its next batch on. @returns A function that ends that. */
  function hang(member: Member): () => void {
    let thaw = (): void => undefined;
    member.gate = new Promise((resolve) => (thaw = resolve));
    return thaw;
  }

  const cursor = async () => log.cursor("trips");
  return {
    ...{ cluster, admin, log, produce, join, hang, cursor },
    sizes: async () => (await cursor()).consumers?.map(({ shardCount }) => shardCount),
    /** The offsets that all members have got since the last call, sorted. */
    offsets: () =>
      members
        .flatMap(({ got }) => got.splice(0).map(({ offset }) => offset))
        .sort((one, other) => one - other),
  };
}

export function range(from: number, to: number): number[] {
  return Array.from({ length: to - from }, (_, nth) => from + nth);
}
