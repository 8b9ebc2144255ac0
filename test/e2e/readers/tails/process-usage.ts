/**
 * Reads from /proc how much memory and processor time a process uses, and its number of sockets.
 */
import { readdirSync, readFileSync, readlinkSync } from "node:fs";

/** Returns the resident memory of a process, in MiB. */
export function residentMebibytes(pid: number): number {
  const status = readFileSync(`/proc/${pid}/status`, "latin1");
  const [, kibibytes = "0"] = /^VmRSS:\s+(\d+) kB$/m.exec(status) ?? [];
  return Number(kibibytes) / 1024;
}

/** Returns the processor time that a process has used, in milliseconds. */
export function processorMs(pid: number): number {
  const stat = readFileSync(`/proc/${pid}/stat`, "latin1");
  // Skip the process name, which is in brackets and may have spaces. Adds columns 14 and 15.
  const [, ...columns] = stat.slice(stat.lastIndexOf(")")).split(" ");
  return (Number(columns[11]) + Number(columns[12])) * clockTickMs;
}

/** /proc always counts 100 ticks a second, whatever the kernel uses itself. */
const clockTickMs = 10;

export function socketCount(pid: number): number {
  const directory = `/proc/${pid}/fd`;
  return readdirSync(directory).filter((name) => {
    try {
      return readlinkSync(`${directory}/${name}`).startsWith("socket:");
    } catch {
      return false;
    }
  }).length;
}

/** Measures the peak memory of a process, every 50 ms. */
export class ResidentPeak {
  readonly #timer: NodeJS.Timeout;
  #mebibytes: number;

  constructor(pid: number) {
    this.#mebibytes = residentMebibytes(pid);
    this.#timer = setInterval(() => {
      this.#mebibytes = Math.max(this.#mebibytes, residentMebibytes(pid));
    }, 50);
  }

  /** The peak so far, in MiB. */
  get mebibytes(): number {
    return this.#mebibytes;
  }

  end(): number {
    clearInterval(this.#timer);
    return this.#mebibytes;
  }
}
