/** Runs the programs in clients/ with the packages of that folder's lockfile. */
import { readFileSync } from "node:fs";
import { join } from "node:path";

import { installIfOnline } from "../../support/on-demand.ts";

const source = join(import.meta.dirname, "clients");

/** The directory with the packages; undefined if no package registry can be reached. */
export async function installedClients(): Promise<string | undefined> {
  return installIfOnline(source);
}

export function clientProgram(name: string): string {
  return readFileSync(join(source, name), "utf8");
}
