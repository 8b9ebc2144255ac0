/** `last()` is served from memory, over both clients, and stays exact when records are removed. */
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, onTestFinished, test, vi } from "vitest";

import { HttpClient } from "../../../../src/client/http.ts";
import { startNode } from "../../../../src/index.ts";
import type { Client, EmbeddedNode } from "../../../../src/index.ts";
import { CommitLog } from "../../../../src/storage/commit-log/commit-log.ts";

let dataDir: string;
let node: EmbeddedNode;

beforeAll(async () => {
  dataDir = mkdtempSync(join(tmpdir(), "proglog-newest-"));
  node = await startNode({ dataDir, httpAddr: "127.0.0.1:0", rpcAddr: "127.0.0.1:0" });
}, 60_000);

afterAll(async () => {
  await node.close();
  rmSync(dataDir, { recursive: true, force: true });
});

describe.each(["grpc", "http"])("over %s", (kind) => {
  async function start(name: string) {
    const logName = `${kind}-${name}`;
    const log = node.client.log(logName, { create: { keys: true } });
    await log.produceBatch(["a", "b", "a"].map((key, nth) => ({ key, value: `${key}${nth}` })));
    const http = new HttpClient({ servers: [`http://${node.httpAddr}`] });
    onTestFinished(async () => http.close());
    const reader = (kind === "grpc" ? node.client : (http as unknown as Client)).log(logName);
    const last = async (key: string) => (await reader.stream(key).last())?.text();
    expect([await last("a"), await last("b")]).toEqual(["a2", "b1"]);
    return { log, last };
  }

  test("a record that was just appended needs no read", async () => {
    const { log, last } = await start("fresh");
    await log.produce("a3", { key: "a" });
    const read = vi.spyOn(CommitLog.prototype, "read");
    onTestFinished(() => read.mockRestore());
    expect([await last("a"), await last("b")]).toEqual(["a3", "b1"]);
    expect(read).not.toHaveBeenCalled();
  });

  test("an erased key is gone at once", async () => {
    const { log, last } = await start("erased");
    await log.erase("a");
    expect([await last("a"), await last("b")]).toEqual([undefined, "b1"]);
  });

  test("a trimmed key is gone at once", async () => {
    const { log, last } = await start("trimmed");
    await log.trim(2);
    expect([await last("a"), await last("b")]).toEqual(["a2", undefined]);
  });
});
