/**
 * Loaded into a node. Every third write to its files is only partly done, and returns how many
 * bytes were written.
 *
 * A write of one byte is always done completely, because a write of no bytes is an error, not a
 * short write. The first short write is reported on standard error.
 */
import fs from "node:fs";

let callCount = 0;
let shortCount = 0;

/** How many of these bytes the current call writes. */
function taken(bytes) {
  callCount += 1;
  if (callCount % 3 !== 0 || bytes < 2) return bytes;
  shortCount += 1;
  if (shortCount === 1) process.stderr.write("short writes: the first of many\n");
  return 1 + ((callCount * 7919) % (bytes - 1));
}

/** The first bytes of the buffers, as views of them. */
function head(buffers, bytes) {
  const kept = [];
  let left = bytes;
  for (const buffer of buffers) {
    if (left === 0) break;
    kept.push(buffer.subarray(0, Math.min(left, buffer.length)));
    left -= Math.min(left, buffer.length);
  }
  return kept;
}

function bytesOf(buffers) {
  return buffers.reduce((bytes, buffer) => bytes + buffer.length, 0);
}

const { write, writev, writevSync } = fs;

fs.write = (descriptor, buffer, ...rest) => {
  const [offset, bytes, position, done] = rest;
  if (typeof position !== "number" || typeof done !== "function") {
    write(descriptor, buffer, ...rest);
    return;
  }
  write(descriptor, buffer, offset, taken(bytes), position, done);
};

fs.writev = (descriptor, buffers, position, done) => {
  writev(descriptor, head(buffers, taken(bytesOf(buffers))), position, done);
};

fs.writevSync = (descriptor, buffers, position) =>
  writevSync(descriptor, head(buffers, taken(bytesOf(buffers))), position);
