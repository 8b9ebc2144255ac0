/** The clients of other systems, which are installed when a comparison first needs them. */
import { join } from "node:path";

import { installOnDemand } from "../../../test/support/on-demand.ts";

/**
 * Installs the clients, and tells the programs that this process starts where they are.
 *
 * @returns The path from which `createRequire` finds them. BENCH_PEER_MANIFEST has it too.
 */
export async function usePeerPackages(): Promise<string> {
  const place = await installOnDemand(join(import.meta.dirname, "../../on-demand/peers"));
  const manifest = join(place, "package.json");
  process.env["BENCH_PEER_MANIFEST"] = manifest;
  return manifest;
}
