/** What the built command loads for access control, and what it prints. */
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";

import { expect, onTestFinished, test } from "vitest";

import { TestCluster } from "../../support/cluster/harness.ts";
import { shopContent, shopToken } from "../../support/security/provider.ts";
import { accessContent, tokenOf } from "../../support/security/tokens.ts";

test("a node loads only what its access file needs, and no level hides the audit trail", async () => {
  const directory = mkdtempSync(join(tmpdir(), "proglog-access-"));
  const path = join(directory, "access.json");
  const cluster = new TestCluster();
  onTestFinished(async () => {
    await cluster.close();
    rmSync(directory, { recursive: true });
  });
  // Node.js then prints the name of each module that it loads.
  const node = await cluster.prepare(["--log-level", "error"], {
    launch: { env: { NODE_DEBUG: "esm" } },
  });
  const loaded = () =>
    ["/access-watch-", "/signed-tokens-", "/node_modules/jose/"].map((name) =>
      node.log(Infinity).includes(name),
    );
  const createAs = async (caller: string | null, token: string): Promise<void> => {
    const init = { method: "PUT", headers: { authorization: `Bearer ${token}` } };
    await expect
      .poll(async () => (await fetch(`http://${node.httpAddr}/logs/a`, init)).ok, {
        timeout: 60_000,
        interval: 200,
      })
      .toBe(true);
    await expect
      .poll(() => node.log(Infinity))
      .toMatch(new RegExp(`"caller":${JSON.stringify(caller)},.*"ok","msg":"audit"`));
  };
  node.start();
  await createAs(null, "none");
  expect(loaded()).toEqual([false, false, false]);
  await node.terminate();
  writeFileSync(path, JSON.stringify(accessContent));
  node.restart(["--access-file", path]);
  await createAs("admins", tokenOf("admin"));
  expect(loaded()).toEqual([true, false, false]);
  writeFileSync(path, JSON.stringify(shopContent));
  await createAs("pages", await shopToken());
  expect(loaded()).toEqual([true, true, true]);
});
