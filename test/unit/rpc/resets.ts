/** Cancels many gRPC calls on one connection, as a client of another library may do. */
import { once } from "node:events";
import type { ClientHttp2Session } from "node:http2";
import { connect, constants } from "node:http2";

import { LogService } from "../../../src/gen/log/v1/log.ts";

export async function ping(session: ClientHttp2Session): Promise<void> {
  return new Promise((resolve, reject) => {
    session.ping((error) => {
      if (error === null) resolve();
      else reject(error);
    });
  });
}

/** True if a connection survives this many streams that the client resets. */
export async function survivesResets(
  address: string,
  count: number,
  path: string = LogService.produceBatch.path,
): Promise<boolean> {
  const session = connect(`http://${address}`);
  session.on("error", () => undefined);
  const headers = { ":method": "POST", ":path": path, "content-type": "application/grpc" };
  try {
    await once(session, "remoteSettings");
    for (let left = count; left > 0; left -= 100) {
      const streams = Array.from({ length: 100 }, () => session.request(headers));
      for (const stream of streams) stream.on("error", () => undefined);
      await ping(session);
      for (const stream of streams) stream.close(constants.NGHTTP2_CANCEL);
      await ping(session);
    }
    return true;
  } catch {
    return false;
  } finally {
    session.destroy();
  }
}
