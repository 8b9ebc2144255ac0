/**
 * Loaded into a node with `--import`. At SIGUSR2, it collects the garbage, and writes the memory of
 * the process as JSON to the file `$PROBE_DIRECTORY/<pid>.memory`.
 */
import { writeFileSync } from "node:fs";
import process from "node:process";
import { setFlagsFromString } from "node:v8";
import { runInNewContext } from "node:vm";

process.on("SIGUSR2", () => {
  setFlagsFromString("--expose-gc");
  const collect = runInNewContext("gc");
  // The second collection waits until the first has freed its buffers.
  collect();
  collect();
  const path = `${process.env.PROBE_DIRECTORY}/${process.pid}.memory`;
  writeFileSync(path, JSON.stringify(process.memoryUsage()));
});
