/** Runs the programs in clients/ with the packages of that folder's lockfile. */
import { readFileSync } from "node:fs";
import { join } from "node:path";

import { installOnDemand } from "../../support/on-demand.js";

const source = join(import.meta.dirname, "clients");
const noRegistry = /\b(ENOTFOUND|EAI_AGAIN|ECONNREFUSED|ETIMEDOUT)\b/;

/** The directory with the packages; undefined if no package registry can be reached. */
export async function installedClients(): Promise<string | undefined> {
  try {
    return await installOnDemand(source);
  } catch (error) {
    if (!noRegistry.test(String(error))) throw error;
    return undefined;
  }
}

export function clientProgram(name: string): string {
  return readFileSync(join(source, name), "utf8");
}
