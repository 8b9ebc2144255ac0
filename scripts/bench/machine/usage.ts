/** CPU time and memory of a node's process, from Linux's /proc. Other systems give NaN. */
import { readdirSync, readFileSync } from "node:fs";

export interface Usage {
  /** User and system time of the threads that the process has now. NaN without /proc. */
  readonly cpuMicroseconds: number;
  readonly residentBytes: number;
  /** The highest value so far. */
  readonly residentBytesMax: number;
}

export function usageOf(pid: number): Usage {
  try {
    const threads = readdirSync(`/proc/${pid}/task`);
    const sum = (file: string, figure: RegExp): number =>
      threads
        .map((thread) => readFileSync(`/proc/${pid}/task/${thread}/${file}`, "utf8"))
        .reduce((total, text) => total + Number(figure.exec(text)?.[1]), 0);
    const status = readFileSync(`/proc/${pid}/status`, "utf8");
    return {
      cpuMicroseconds: sum("schedstat", /^(\d+)/) / 1000,
      residentBytes: kibibytes(status, "VmRSS") * 1024,
      residentBytesMax: kibibytes(status, "VmHWM") * 1024,
    };
  } catch {
    return {
      cpuMicroseconds: Number.NaN,
      residentBytes: Number.NaN,
      residentBytesMax: Number.NaN,
    };
  }
}

function kibibytes(status: string, name: string): number {
  return Number(new RegExp(`^${name}:\\s+(\\d+) kB$`, "m").exec(status)?.[1] ?? Number.NaN);
}
