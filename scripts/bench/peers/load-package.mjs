/** Loads a peer's client in a program of the benchmark, from where packages.ts has installed it. */
import { createRequire } from "node:module";

export function loadPeerPackage(name) {
  return createRequire(process.env.BENCH_PEER_MANIFEST)(name);
}
