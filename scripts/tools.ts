/** buf and knip, which are installed when they are first needed. */
import { delimiter, join } from "node:path";

import { installOnDemand } from "../test/support/on-demand.ts";

/**
 * Puts the tools and those of package.json first in the path of the programs that this one starts.
 *
 * @returns Their `node_modules`.
 */
export async function useTools(): Promise<string> {
  const place = await installOnDemand(join(import.meta.dirname, "on-demand", "tools"));
  const modules = join(place, "node_modules");
  const own = join(import.meta.dirname, "..", "node_modules", ".bin");
  process.env["PATH"] = [join(modules, ".bin"), own, process.env["PATH"]].join(delimiter);
  return modules;
}
