/** A connection on which a test sends single requests, or any bytes. It never retries. */
import { once } from "node:events";
import { connect } from "node:net";
import type { Socket } from "node:net";

import { Input } from "../../../src/kafka/input.ts";
import { apiVersionsKey } from "../../../src/kafka/wire/messages.ts";
import type { Tables } from "../../../src/kafka/wire/messages.ts";
import { Reader } from "../../../src/kafka/wire/reader.ts";
import { Writer } from "../../../src/kafka/wire/writer.ts";
import { requireAddress } from "../../../src/wire/addresses.ts";

type Messages<Request, Response> = Omit<Tables<Request, Response>, "name" | "versions">;

/** The bytes with their size in front. */
export function framed(bytes: Buffer): Buffer {
  const size = Buffer.alloc(4);
  size.writeInt32BE(bytes.length);
  return Buffer.concat([size, bytes]);
}

/** A request without its size, and without a client id. */
export function encodeRequest<Request>(
  api: Messages<Request, unknown>,
  version: number,
  request: NoInfer<Request>,
  correlationId = 0,
): Buffer {
  const writer = new Writer({ version, isFlexible: version >= (api.flexibleFrom ?? Infinity) });
  writer.int16(api.key);
  writer.int16(version);
  writer.int32(correlationId);
  writer.int16(-1);
  writer.endTags();
  api.request.write(writer, request);
  return Buffer.concat(writer.finish());
}

export function decodeResponse<Response>(
  api: Messages<unknown, Response>,
  version: number,
  bytes: Buffer,
): Response {
  const isFlexible = version >= (api.flexibleFrom ?? Infinity);
  const reader = new Reader(bytes, { version, isFlexible }, 4);
  if (api.key !== apiVersionsKey) reader.skipTags();
  const response = api.response.read(reader);
  if (reader.at !== bytes.length) throw new Error("the response has bytes after its end");
  return response;
}

export class RawClient {
  readonly socket: Socket;
  readonly #input: Input;

  private constructor(socket: Socket) {
    this.socket = socket;
    this.#input = new Input(socket);
    socket.on("error", () => undefined).once("close", () => this.#input.end());
  }

  static async connect(address: string): Promise<RawClient> {
    const socket = connect({ ...requireAddress(address, "the broker"), noDelay: true });
    await once(socket, "connect");
    return new RawClient(socket);
  }

  /** The next response without its size; undefined if the node closes the connection first. */
  async receive(): Promise<Buffer | undefined> {
    const size = await this.#input.read(4);
    return size && this.#input.read(size.readInt32BE());
  }

  async ask<Request, Response>(
    api: Messages<Request, Response>,
    version: number,
    request: NoInfer<Request>,
  ): Promise<Response> {
    this.socket.write(framed(encodeRequest(api, version, request)));
    const bytes = await this.receive();
    if (bytes === undefined) throw new Error("the node has closed the connection");
    return decodeResponse(api, version, bytes);
  }

  close(): void {
    this.socket.destroy();
  }
}
