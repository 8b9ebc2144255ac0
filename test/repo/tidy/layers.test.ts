/** Tests that src keeps to its layers, and that the check finds violations. */
import { describe, expect, test } from "vitest";

import { codeIn, rowsUnder } from "../docs/tables.ts";
import {
  clientLayers,
  findClientLayerFaults,
  findForbiddenImports,
  findTransportPolicy,
  findCycles,
  findFeatureImports,
  layers,
} from "./layers.ts";
import { findOldReleases } from "./old-releases.ts";
import { filesUnder, read } from "./tree.ts";

const files = filesUnder("src")
  .filter((path) => /\.tsx?$/.test(path))
  .map((path) => ({ path, text: read(path) }));

describe("src", () => {
  test("imports only lower layers", () => {
    expect(findForbiddenImports(files)).toEqual([]);
  });

  test("imports features into the core only where feature-imports.txt allows it", () => {
    const allowed = read("test/repo/tidy/feature-imports.txt").match(/^src.*/gm);
    const advice = "Move new code into its feature's folder, and delete what is no longer imported";
    expect(findFeatureImports(files).sort(), advice).toEqual(allowed);
  });

  test("knows older releases and formats only where it reads or writes stored data", () => {
    expect(findOldReleases(files)).toEqual([]);
  });

  test("leaves pauses, timers and the choice of servers to the client's core", () => {
    expect(findTransportPolicy(files)).toEqual([]);
    const text = "await sleep(clock, 5); servers.readTarget([]); clock.setTimer(1, end);";
    expect(findTransportPolicy([{ path: "src/client/fetch/a.ts", text }])).toHaveLength(3);
  });

  test("keeps each folder of the client's core above those that it imports", () => {
    expect(findClientLayerFaults(files)).toEqual([]);
  });

  test("has no import cycles", () => {
    expect(findCycles(files)).toEqual([]);
  });
});

test("src/README.md lists each module with its layer", () => {
  const rows = rowsUnder("src/README.md", "Layer", "Module", "Purpose");
  const listed = rows.map(([layer, module]) => [codeIn(module), Number(layer)]);
  expect(Object.fromEntries(listed)).toEqual(layers);
});

test("docs/internals/client.md lists each folder of the client's core with its layer", () => {
  const rows = rowsUnder("docs/internals/client.md", "Layer", "Folder", "Purpose");
  const listed = rows.map(([layer, folder]) => `${layer} ${codeIn(folder)}`);
  const all = clientLayers.flatMap((folders, layer) => folders.map((one) => `${layer} ${one}`));
  expect(listed.sort()).toEqual(all.sort());
});

describe("the check", () => {
  test.each([
    ["a feature in the engine", "appends/a.ts", 'import type { X } from "../cursors/x.ts";', 1],
    ["the same layer", "appends/a.ts", 'import "../consumers/x.ts";', 1],
    ["a transport in the core", "client/a.ts", 'import "../../grpc/x.ts";', 1],
    ["a file without a folder", "a.ts", "", 1],
    ["the engine in a feature", "cursors/a.ts", 'import "../appends/x.ts"; import "./b.ts";', 0],
  ])("judges %s", (_what, path, text, count) => {
    expect(findClientLayerFaults([{ path: `src/client/core/${path}`, text }])).toHaveLength(count);
  });

  test.each([
    ["a higher layer", "src/raft/a.ts", 'import { x } from "../replica/x.ts";'],
    ["the same layer", "src/http/a.ts", 'import { x } from "../rpc/x.ts";'],
    ["a type of the same layer", "src/raft/a.ts", 'import type { X } from "../storage/x.ts";'],
    ["a re-export", "src/common/a.ts", 'export * from "../raft/x.ts";'],
    ["an import()", "src/common/a.ts", 'const x = await import("../raft/x.ts");'],
    ["an import() type", "src/common/a.ts", 'let x: import("../raft/x.ts").X;'],
    ["a module outside the allowed ones", "src/client/a.ts", 'import "../service/api.ts";'],
    ["the client in a service", "src/service/a.ts", 'import "../client/client.ts";'],
    ["a Node module in the core", "src/raft/a.ts", 'import { Buffer } from "node:buffer";'],
    ["gRPC in a service", "src/service/a.ts", 'import "@grpc/grpc-js";'],
    ["a package in the state machine", "src/state-machine/a.ts", 'import "fast-check";'],
    ["node:fs outside the disk port", "src/http/a.ts", 'import "node:fs/promises";'],
    ["node:fs elsewhere in storage", "src/storage/a.ts", 'import "node:fs";'],
    ["the real clock", "src/replica/a.ts", 'import "../common/system.ts";'],
    ["a file outside src", "src/cli/a.ts", 'import "../../test/x.ts";'],
  ])("reports %s", (_what, path, text) => {
    expect(findForbiddenImports([{ path, text }])).toHaveLength(1);
  });

  test.each([
    ["a lower layer", "src/replica/a.ts", 'import { x } from "../raft/x.ts";'],
    ["the same module", "src/raft/a.ts", 'import { x } from "./x.ts";'],
    ["the disk port's own file system", "src/storage/disk/node-disk.ts", 'import "node:fs";'],
    ["a file directly under src", "src/index.ts", 'export { x } from "./agent/x.ts";'],
  ])("allows %s", (_what, path, text) => {
    expect(findForbiddenImports([{ path, text }])).toEqual([]);
  });

  test("reports the features that the core imports, but not those that features import", () => {
    const core = { path: "src/http/a.ts", text: 'import "./queues/b.ts"; import "./keys.ts";' };
    const feature = { path: "src/http/queues/b.ts", text: 'import "../keys/c.ts";' };
    expect(findFeatureImports([core, feature])).toEqual(["src/http/a.ts: queues"]);
  });

  test.each([
    ["src/service/a.ts", "if (format >= formatFor.holes) return;", 1],
    ["src/kafka/a.ts", "// Release 0.3.0 ignores this.", 1],
    ["src/client/a.ts", "// A node of 0.12.0 refuses it.", 1],
    ["src/http/a.ts", "/** It needs disk\n * format 11. */", 1],
    ["src/gateway/a.ts", "// An older server drops the field.", 1],
    ["src/service/a.ts", "if (replica.state.format < 4) return;", 1],
    ["src/http/a.ts", '// 0.13.0 has format 12, and listens on "127.0.0.1" or "0.0.0.0".', 0],
    ["src/storage/a.ts", "if (format >= formatFor.holes) return; // Release 0.3.0", 0],
  ])("finds old releases in %s with %j: %i", (path, text, count) => {
    expect(findOldReleases([{ path, text }])).toHaveLength(count);
  });

  test("rejects a module without a layer", () => {
    const file = { path: "src/cli/a.ts", text: 'import "../unknown/x.ts";' };
    expect(() => findForbiddenImports([file])).toThrow("has no layer");
  });

  test("reports a cycle made of type imports", () => {
    const cycle = [
      { path: "src/raft/a.ts", text: 'import type { B } from "./b.ts";' },
      { path: "src/raft/b.ts", text: 'import type { A } from "./a.ts";' },
    ];
    expect(findCycles(cycle)).toEqual(["src/raft/a.ts -> src/raft/b.ts -> src/raft/a.ts"]);
  });
});
