/** Loaded into a node with `--import`. Each sync of a log's file takes SYNC_DELAY_MS longer. */
import fs from "node:fs";

const { fdatasync } = fs;
const delayMs = Number(process.env["SYNC_DELAY_MS"]);

Object.assign(fs, {
  /** @type {(descriptor: number, done: fs.NoParamCallback) => void} */
  fdatasync(descriptor, done) {
    setTimeout(() => fdatasync(descriptor, done), delayMs);
  },
});
