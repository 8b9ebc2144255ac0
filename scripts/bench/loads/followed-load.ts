/**
 * Appends one record at a time, while readers in another process follow the log on the same node.
 * It ends only when every reader has got the last record.
 */
import { Consistency, ConsumeBatchesRequest } from "../../../src/gen/log/v1/log.js";
import type { NodeProcess } from "../../../test/support/cluster/harness.js";
import { ask } from "../../../test/support/cluster/http-client.js";
import { Program } from "./client-process.js";
import type { Meter } from "./load.js";
import { RpcLoad } from "./rpc-load.js";

export interface Readers {
  readonly protocol: "gRPC" | "SSE" | "NDJSON";
  readonly count: number;
}

const lastValue = "the last record";

export class FollowedLoad extends RpcLoad {
  readonly #node: NodeProcess;
  readonly #readers: Readers;
  #program: Program | undefined;

  constructor(node: NodeProcess, readers: Readers) {
    super({ rpcAddr: node.rpcAddr, inFlight: 1, valueBytes: 128 });
    this.#node = node;
    this.#readers = readers;
  }

  override async start(meter: Meter): Promise<void> {
    const { httpUrl, httpAddr, rpcAddr } = this.#node;
    const { endOffset } = (await ask(`${httpUrl}/Data?from=latest`)).body as { endOffset: number };
    const request = {
      offset: BigInt(endOffset),
      follow: true,
      consistency: Consistency.LINEARIZABLE,
    };
    this.#program = new Program("readers-program.mjs", {
      ...this.#readers,
      address: this.#readers.protocol === "gRPC" ? rpcAddr : httpAddr,
      request: [...ConsumeBatchesRequest.encode(request).finish()],
      lastValue,
    });
    await this.#program.nextMessage();
    await super.start(meter);
  }

  override async end(): Promise<void> {
    await super.end();
    const { status, text } = await ask(`${this.#node.httpUrl}/Data`, {
      method: "POST",
      headers: { "content-type": "application/json" },
      body: JSON.stringify({ message: lastValue }),
    });
    if (status !== 201) throw new Error(text);
    await this.#program?.nextMessage();
    await this.#program?.close();
  }
}
