/** Who owns the files that root writes, and the error message when access to a file is denied. */
import * as fs from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";

import { describe, expect, onTestFinished, test } from "vitest";

import { explainDeniedFile, preservingOwner } from "../../../src/agent/file-ownership.ts";
import { issue } from "../../../src/cli/proglog-node/certs/certificate-files.ts";
import { nodeRequest } from "../../../src/cli/proglog-node/certs/certificate-names.ts";
import { ensureCertificates } from "../../../src/cli/proglog-node/certs/cluster-certificates.ts";
import { ownerAdvice } from "../../../src/common/denied-file.ts";
import { systemRandom } from "../../../src/common/system.ts";

const user = 4321;

function scratch(uid: number): string {
  const directory = fs.mkdtempSync(join(tmpdir(), "proglog-owners-"));
  onTestFinished(() => fs.rmSync(directory, { recursive: true }));
  fs.chownSync(directory, uid, uid);
  return directory;
}

function ownedByRoot(directory: string): string[] {
  const names = fs.readdirSync(directory, { recursive: true, encoding: "utf8" });
  return names.filter((name) => fs.lstatSync(join(directory, name)).uid === 0).sort();
}

function write(directory: string, ...names: string[]): void {
  for (const name of names) {
    fs.mkdirSync(join(directory, name, ".."), { recursive: true });
    fs.writeFileSync(join(directory, name), "");
  }
}

describe.runIf(process.geteuid?.() === 0)("as root", () => {
  test("a new directory gets the owner of the one that it's in", async () => {
    const top = scratch(user);
    await preservingOwner(join(top, "a/b"), async () =>
      write(top, "a/b/identity.json", "a/b/raft/1"),
    );
    expect(ownedByRoot(top)).toEqual([]);
  });

  test("work that fails hands over the node's files, and nothing else", async () => {
    const top = scratch(0);
    write(top, "identity.json", "notes/a", "other");
    fs.chownSync(join(top, "identity.json"), user, user);
    const failing = preservingOwner(top, async () => {
      write(top, "checkpoint/LOG");
      fs.symlinkSync(join(top, "notes/a"), join(top, "checkpoint/soft"));
      fs.linkSync(join(top, "other"), join(top, "checkpoint/hard"));
      throw new Error("full");
    });
    await expect(failing).rejects.toThrow("full");
    expect(ownedByRoot(top)).toEqual(["checkpoint/hard", "notes", "notes/a", "other"]);
  });

  test("a directory without an identity hands over only its lock", async () => {
    const top = scratch(user);
    await preservingOwner(top, async () => write(top, "log", "lock/LOCK"));
    expect(ownedByRoot(top)).toEqual(["log"]);
  });

  test("the authority's key stays with root", async () => {
    const place = { directory: scratch(user), nowMs: Date.UTC(2030, 0), random: systemRandom };
    await issue(place, nodeRequest(["a.example"]));
    expect(ownedByRoot(place.directory)).toEqual(["ca-key.pem"]);
  });

  test("certificates get their directory's owner, and a renewal keeps owner and mode", async () => {
    const top = scratch(user);
    const { node } = await ensureCertificates(top, { wallNow: () => Date.UTC(2030, 0) });
    fs.chownSync(node.cert, 7, 8);
    fs.chmodSync(node.cert, 0o640);
    const before = fs.readFileSync(node.cert, "utf8");
    await ensureCertificates(top, { wallNow: () => Date.UTC(2045, 0) });
    expect(fs.readFileSync(node.cert, "utf8")).not.toBe(before);
    expect(fs.statSync(node.cert)).toMatchObject({ uid: 7, gid: 8, mode: 0o100640 });
    expect(ownedByRoot(top)).toEqual([]);
  });
});

test("advice names the owner of what hides a file, and changes only the node's directory", () => {
  const stat = (path: string) => {
    if (path !== "/data/raft") throw new Error("denied");
    return { uid: user, mode: 0o40700 };
  };
  const inside = /raft is owned by user 4321 with mode 700.* sudo chown -R \d+:\d+ '\/data'$/;
  expect(ownerAdvice("/data/raft/1", stat, "/data")).toMatch(inside);
  expect(ownerAdvice("/data/raft/1", stat, "/data/raft/1")).toContain("Give that user access");
  expect(ownerAdvice("/other", stat)).toBe("");
  expect(explainDeniedFile("/data", new Error("listen EACCES: permission denied"))).toBeUndefined();
});
