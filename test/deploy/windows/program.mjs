/**
 * Uses the built package on Windows, while a local cluster runs. windows.test.ts starts it in the
 * package's directory. It exits with 0 if everything works.
 */
import assert from "node:assert/strict";
import { execSync } from "node:child_process";
import { readFileSync, writeFileSync } from "node:fs";
import { Socket } from "node:net";
import { pathToFileURL } from "node:url";

import { Client } from "proglog";
import { HttpClient } from "proglog/http";
import { TestCluster } from "proglog/testing";

assert.equal(process.platform, "win32");

// `fetch` sets the delay of TCP keep-alives. Wine 8 lacks that option, and fails to connect.
Socket.prototype.setKeepAlive = function () {
  return this;
};

// Each node serves a record that all three have stored.
const client = new Client({ servers: ["127.0.0.1:8400"] });
const { offset } = await client.produce("from Windows", { w: 3 });
assert.equal((await client.read(offset)).text(), "from Windows");
await client.close();
for (const port of [5000, 5001, 5002]) {
  const http = new HttpClient({ servers: [`http://127.0.0.1:${port}`] });
  assert.equal((await http.read(offset)).message, "from Windows");
}

await TestCluster.run({ seed: 1 }, async (cluster) => {
  cluster.leader().crash();
  assert.equal((await cluster.client().produce("simulated")).offset, 0);
});

// A repair replaces a file while it's being read.
const { NodeDisk } = await import(pathToFileURL("dist/commonjs/storage/disk/node-disk.js").href);
const disk = new NodeDisk("disk");
await disk.makeDirectory("log");
for (const name of ["old", "new"]) writeFileSync(`disk/log/${name}`, name);
const reader = await disk.open("log/old");
await disk.rename("log/new", "log/old");
assert.deepEqual(await disk.list("log"), ["old"]);
assert.equal(readFileSync("disk/log/old", "utf8"), "new");
assert.equal(String(await reader.read(0, 3)), "old");
await reader.close();
assert.deepEqual(await disk.list(""), ["log"]);

// cmd.exe passes on the words of the command that the cluster has printed.
const command = readFileSync("append.txt", "utf8");
const words = execSync(command.replace("curl", "node -p JSON.stringify(process.argv) --"));
assert.deepEqual(JSON.parse(String(words)).slice(1, -1), [
  "-L",
  "-H",
  "content-type: application/json",
  "-d",
  '{"message":"hello"}',
]);
