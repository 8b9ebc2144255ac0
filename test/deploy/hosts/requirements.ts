/**
 * What the tests in this directory need from the host.
 *
 * A test is skipped without root or without a tool that it needs, and says what is missing.
 */
import { accessSync, constants, existsSync, readdirSync } from "node:fs";
import { delimiter, join } from "node:path";

import { test } from "vitest";

import { skipWithout } from "../../support/needs.ts";
import { run } from "./namespace.ts";

/** Capabilities that a host may or may not have. */
export type Need = "network" | "mount" | "strace" | "faketime";

const tools: Readonly<Record<Need, readonly string[]>> = {
  network: ["unshare", "nsenter", "ip", "tc", "nft"],
  mount: ["unshare", "nsenter", "mount", "umount", "mkfs.ext4", "python3"],
  strace: ["strace"],
  faketime: [],
};

/** A trial command for each need, because a container can have the tool but not the permission. */
const tries: Readonly<Record<Need, readonly string[] | undefined>> = {
  network: ["unshare", "--net", "ip", "link", "set", "lo", "up"],
  mount: ["unshare", "--mount", "mount", "-t", "tmpfs", "none", "/mnt"],
  strace: ["strace", "-qq", "-o", "/dev/null", "-e", "trace=fdatasync", "true"],
  faketime: undefined,
};

function isInstalled(tool: string): boolean {
  const places = (process.env["PATH"] ?? "").split(delimiter);
  return [...places, "/usr/sbin", "/sbin"].some((place) => {
    try {
      accessSync(join(place, tool), constants.X_OK);
      return true;
    } catch {
      return false;
    }
  });
}

/** The library that shows a process a different wall clock, or undefined if it isn't installed. */
export function faketimeLibrary(): string | undefined {
  const places = ["/usr/lib", "/usr/local/lib"].filter((place) => existsSync(place));
  const directories = places.flatMap((place) => [
    place,
    ...readdirSync(place).map((name) => join(place, name)),
  ]);
  return directories
    .map((directory) => join(directory, "faketime", "libfaketimeMT.so.1"))
    .find((path) => existsSync(path));
}

async function lack(need: Need): Promise<string | undefined> {
  if (need === "faketime") {
    return faketimeLibrary() === undefined ? "libfaketimeMT.so.1 is not installed" : undefined;
  }
  const missing = tools[need].filter((tool) => !isInstalled(tool));
  if (missing.length > 0) return `${missing.join(", ")}: not installed`;
  if (process.getuid?.() !== 0) return "it needs root";
  try {
    await run(tries[need] ?? []);
    return undefined;
  } catch (error) {
    return error instanceof Error ? error.message.trim() : String(error);
  }
}

/** A test that is skipped, with the reason, on a host that lacks what it needs. */
export function hostTest(
  name: string,
  needs: readonly Need[],
  body: () => Promise<void>,
  timeoutMs = 300_000,
): void {
  test(name, { timeout: timeoutMs }, async (context) => {
    for (const need of needs) {
      const reason = await lack(need);
      skipWithout(context, "hosts", reason);
    }
    await body();
  });
}
