/**
 * Profiles the main thread of a node or a client from one SIGUSR2 to the next (profiles.ts). The
 * file that is named after the process is empty while the profiler runs, and then has the profile.
 */
import { renameSync, writeFileSync } from "node:fs";
import { Session } from "node:inspector/promises";

const path = `${process.env.BENCH_PROFILES}/${process.pid}`;
let session;

process.on("SIGUSR2", async () => {
  if (session === undefined) {
    session = new Session();
    session.connect();
    await session.post("Profiler.enable");
    await session.post("Profiler.start");
    writeFileSync(path, "");
    return;
  }
  const { profile } = await session.post("Profiler.stop");
  session.disconnect();
  session = undefined;
  writeFileSync(`${path}.part`, JSON.stringify(profile));
  renameSync(`${path}.part`, path);
});
