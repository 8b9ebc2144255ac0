/** A client of fake servers, and consumers and appends that a test watches. */
import { onTestFinished } from "vitest";

import { HttpClient } from "../../../../src/client/http.ts";
import type {
  HttpClientOptions,
  HttpConsumeOptions,
  HttpProduceOptions,
} from "../../../../src/client/http.ts";
import type { ProglogError } from "../../../../src/common/errors.ts";
import { ManualClock } from "../manual-clock.ts";
import { FakeWeb } from "./fake-web.ts";
import type { FakeServer } from "./fake-web.ts";

export interface Fixture {
  readonly web: FakeWeb;
  readonly clock: ManualClock;
  readonly client: HttpClient;
  readonly servers: readonly [FakeServer, FakeServer, FakeServer];
}

export function fixtureOf(count = 3, options: Partial<HttpClientOptions> = {}): Fixture {
  const web = new FakeWeb(count);
  const clock = new ManualClock();
  const client = new HttpClient({
    servers: web.servers.map(({ url }) => url),
    fetch: web.fetch,
    clock,
    ...options,
  });
  onTestFinished(() => client.close());
  return { web, clock, client, servers: web.servers as unknown as Fixture["servers"] };
}

/** The answer of a node that knows no leader. */
export function refusal(): Response {
  const problem = { code: "no-leader", detail: "", outcome: "not_applied", retryable: true };
  return Response.json(problem, { status: 503 });
}

/** A loop over the log, with what it has read so far. */
export class Reading {
  readonly values: string[] = [];
  readonly ended: Promise<unknown>;

  constructor(client: HttpClient, options: HttpConsumeOptions) {
    this.ended = this.#run(client, options).catch((error: unknown) => error);
  }

  async #run(client: HttpClient, options: HttpConsumeOptions): Promise<void> {
    for await (const { offset, message } of client.consume(options)) {
      this.values.push(`${String(offset)} ${String(message)}`);
    }
  }
}

/** An append, and how it ended. */
export class Writing {
  receipt: unknown;
  error: ProglogError | undefined;

  constructor(client: HttpClient, value: string, options?: HttpProduceOptions) {
    client.produce(value, options).then(
      (receipt) => {
        this.receipt = receipt;
      },
      (error: unknown) => {
        this.error = error as ProglogError;
      },
    );
  }
}
