/**
 * A fresh `npm init` project with the package in it, as a user gets it.
 *
 * npm packs the package from a git repository, exactly as it does to install from one. The
 * repository holds the files of this directory as they are, committed or not.
 */
import { execFile } from "node:child_process";
import { cpSync, mkdirSync } from "node:fs";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { promisify } from "node:util";

import { filesUnder, root } from "../../repo/tidy/tree.ts";

const run = promisify(execFile);
/** Jest isn't a development dependency: it has 300 packages, which each install would fetch. */
const jestVersion = "30.5.2";
/** It ends an install that hangs. A slow, busy machine needs four minutes. */
export const installTimeoutMs = 600_000;

export interface Project {
  readonly directory: string;
  /** The path of the file that `npm pack` has written. */
  readonly tarball: string;
  /** The path of Jest's program, which is installed outside the project. */
  readonly jest: string;
}

async function npm(directory: string, ...words: readonly string[]): Promise<string> {
  mkdirSync(directory, { recursive: true });
  const flags = ["--prefer-offline", "--no-audit", "--no-fund", "--loglevel=error"];
  const options = { cwd: directory, timeout: installTimeoutMs };
  return (await run("npm", [...words, ...flags], options)).stdout.trim();
}

/** Commits this directory's files to a new repository, and returns its address. */
async function commitFiles(repository: string): Promise<string> {
  for (const path of filesUnder(".")) cpSync(join(root, path), join(repository, path));
  const settings = ["user.name=test", "user.email=test@localhost", "commit.gpgsign=false"];
  const git = async (...words: readonly string[]): Promise<unknown> =>
    run("git", [...settings.flatMap((setting) => ["-c", setting]), ...words], { cwd: repository });
  await git("init", "--quiet");
  await git("add", "--all");
  await git("commit", "--quiet", "--no-verify", "--message", "All files");
  return `git+${pathToFileURL(repository).href}`;
}

async function installPackage(place: string): Promise<Omit<Project, "jest">> {
  const printed = await npm(place, "pack", await commitFiles(join(place, "repository")));
  const tarball = join(place, printed.slice(printed.lastIndexOf("\n") + 1));
  const directory = join(place, "app");
  await npm(directory, "init", "-y");
  await npm(directory, "install", tarball);
  return { directory, tarball };
}

async function installJest(place: string): Promise<string> {
  await npm(place, "install", "--prefix", place, "--ignore-scripts", `jest@${jestVersion}`);
  return join(place, "node_modules", "jest", "bin", "jest.js");
}

/** Makes the project in an empty directory. */
export async function makeProject(place: string): Promise<Project> {
  const installs = [installPackage(place), installJest(join(place, "jest"))] as const;
  // After a failure the caller removes the directory, so both must have ended.
  await Promise.allSettled(installs);
  const [installed, jest] = await Promise.all(installs);
  return { ...installed, jest };
}
