/**
 * Loaded into a node with `--import`. Appends the processor time of each long turn of the event loop
 * to the file `$TURNS_DIRECTORY/<pid>`, in milliseconds, one per line.
 *
 * A timer fires once in each turn. Linux counts the time of the main thread alone, so other threads
 * and other programs don't add to it.
 */
import { Buffer } from "node:buffer";
import { openSync, readSync, writeSync } from "node:fs";
import process from "node:process";
import { setInterval } from "node:timers";
import { isMainThread } from "node:worker_threads";

const shownMsMin = 2;

if (isMainThread) {
  const source = openSync(`/proc/${process.pid}/task/${process.pid}/schedstat`, "r");
  const target = openSync(`${process.env.TURNS_DIRECTORY}/${process.pid}`, "a");
  const text = Buffer.alloc(64);
  const usedMs = () => {
    const length = readSync(source, text, 0, text.length, 0);
    return Number.parseInt(text.toString("latin1", 0, length), 10) / 1e6;
  };
  // Loading the program takes a long turn. It doesn't count, because the node serves nobody yet.
  let isListening = false;
  let beforeMs = usedMs();
  setInterval(() => {
    const nowMs = usedMs();
    if (!isListening) isListening = process.getActiveResourcesInfo().includes("TCPServerWrap");
    else if (nowMs - beforeMs >= shownMsMin) writeSync(target, `${Math.round(nowMs - beforeMs)}\n`);
    beforeMs = nowMs;
  }, 1).unref();
}
