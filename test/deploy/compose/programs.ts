/** The two programs that read docker-compose.yml: Docker's plugin, and the older standalone one. */
import { existsSync } from "node:fs";
import { homedir } from "node:os";
import { join } from "node:path";

import type { TestContext } from "vitest";

import { skipWithout } from "../../support/needs.ts";
import { findTool } from "./engine.ts";

export interface Compose {
  readonly name: string;
  readonly command: readonly string[];
  readonly env: Readonly<Record<string, string>>;
  /** The reason why this host can't run the program, or undefined if it can. */
  readonly whyNot: string | undefined;
  skipIfMissing(context: TestContext): void;
}

const cache = process.env["XDG_CACHE_HOME"] ?? join(homedir(), ".cache");
const pluginDirectory = join(cache, "proglog", "compose");

/** The current Compose, where get-plugin.sh installs it. */
export const plugin: Compose = {
  name: "docker compose",
  command: ["docker", "compose"],
  env: { DOCKER_CONFIG: pluginDirectory },
  whyNot: existsSync(join(pluginDirectory, "installed"))
    ? undefined
    : "not installed; run test/deploy/compose/get-plugin.sh, which needs micromamba",
  skipIfMissing(context) {
    skipWithout(context, "docker", findTool("docker") ? undefined : "docker: not installed");
    skipWithout(context, "compose", this.whyNot);
  },
};

/** The distribution's program. */
export const standalone: Compose = {
  name: "docker-compose",
  command: ["docker-compose"],
  env: {},
  whyNot: findTool("docker-compose") ? undefined : "docker-compose: not installed",
  skipIfMissing(context) {
    skipWithout(context, "docker", this.whyNot);
  },
};

/** The program that a `Project` runs. */
export const chosen = process.env["PROGLOG_COMPOSE"] === "plugin" ? plugin : standalone;
