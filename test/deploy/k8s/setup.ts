/**
 * Lets all files of test/deploy/k8s share one API server. Vitest runs this before any suite, so the
 * server only starts when the first file asks for it.
 */
import { once } from "node:events";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";

import { ApiServer } from "./api-server.ts";
import type { Access } from "./api-server.ts";

/** The variable with the URL that answers with the `Access` to the API server, once that runs. */
export const starterVariable = "API_SERVER_STARTER";

/** @returns The function that ends the server. */
export async function setup(): Promise<() => void> {
  let server: ApiServer | undefined;
  let access: Promise<Access> | undefined;
  const starter = createServer((_, response) => {
    access ??= (server = new ApiServer()).start();
    access.then(
      (found) => response.end(JSON.stringify(found)),
      (error: unknown) => response.writeHead(500).end(String(error)),
    );
  });
  await once(starter.listen(0, "127.0.0.1"), "listening");
  const { port } = starter.address() as AddressInfo;
  process.env[starterVariable] = `http://127.0.0.1:${port}`;
  const close = (): void => {
    starter.close();
    server?.close();
  };
  process.once("exit", close);
  return close;
}
