/**
 * The TLS certificates of a local cluster: one that all nodes share, and one for the user. They are
 * in a directory beside the data of the nodes.
 */
import { join, resolve } from "node:path";

import { sleep } from "../../../common/clock.ts";
import type { Clock } from "../../../common/clock.ts";
import { systemRandom } from "../../../common/system.ts";
import type { ProcessContext } from "../../process-context.ts";
import { messageOf } from "../../usage.ts";
import type { CertificatePaths } from "./certificate-files.ts";
import { clientRequest, nodeRequest } from "./certificate-names.ts";

/** Absolute paths, because people copy commands that contain them. */
export interface ClusterCertificates {
  readonly node: CertificatePaths;
  readonly client: CertificatePaths;
}

const dayMs = 86_400_000;
/**
 * Certificates with less time left than this are renewed. The renewal comes before a node's
 * warning, which starts when less than 14 days are left.
 */
const leftMsMin = 30 * dayMs;

/**
 * Makes the certificates, and renews those that expire soon.
 *
 * @throws Error that names the file and the remedy.
 */
export async function ensureCertificates(
  dataDir: string,
  clock: Pick<Clock, "wallNow">,
): Promise<ClusterCertificates> {
  const { issueIfDue, makeDirectory, pathsIn } = await import("./certificate-files.ts");
  const directory = resolve(join(dataDir, "certs"));
  makeDirectory(directory, { recursive: true, mode: 0o700 });
  const location = {
    directory,
    nowMs: clock.wallNow(),
    random: systemRandom,
    isSelfRenewing: true,
  };
  const [node, client] = [nodeRequest(["localhost", "127.0.0.1", "::1"]), clientRequest(["local"])];
  const sources = async (request: typeof node): Promise<CertificatePaths> => {
    await issueIfDue(location, request, leftMsMin);
    return pathsIn(directory, request.file);
  };
  return { node: await sources(node), client: await sources(client) };
}

/** Renews the certificates while the cluster runs. The nodes reload the files by themselves. */
export async function keepCertificates(
  dataDir: string,
  { clock, complain }: Pick<ProcessContext, "clock" | "complain">,
  signal: AbortSignal,
): Promise<never> {
  for (;;) {
    await sleep(clock, dayMs, signal);
    // If this fails, it's enough to try again the next day.
    await ensureCertificates(dataDir, clock).catch((error: unknown) => complain(messageOf(error)));
  }
}
