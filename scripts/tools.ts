/** buf, its plugin ts-proto and knip, which are installed when they are first needed. */
import { delimiter, join } from "node:path";

import { installOnDemand } from "../test/support/on-demand.js";

/**
 * Puts the tools first in the path of the programs that this process starts.
 *
 * @returns Their `node_modules`.
 */
export async function useTools(): Promise<string> {
  const place = await installOnDemand(join(import.meta.dirname, "on-demand", "tools"));
  const modules = join(place, "node_modules");
  process.env["PATH"] = [join(modules, ".bin"), process.env["PATH"]].join(delimiter);
  return modules;
}
