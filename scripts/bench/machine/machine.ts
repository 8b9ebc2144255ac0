/** Describes the machine that a run's figures are valid for. */
import { statfsSync } from "node:fs";
import { cpus, loadavg, release, totalmem } from "node:os";

export interface Machine {
  readonly cpu: string;
  readonly cores: number;
  readonly memoryBytes: number;
  readonly node: string;
  readonly kernel: string;
  /** Magic number of the file system from statfs: ef53 is ext4, 1021994 is tmpfs. */
  readonly fileSystem: string;
  /** Load average of the minute before the start. */
  readonly loadAverage: number;
}

/** @param directory A directory on the disk that the nodes use. */
export function describeMachine(directory: string): Machine {
  return {
    cpu: cpus()[0]?.model ?? "unknown",
    cores: cpus().length,
    memoryBytes: totalmem(),
    node: process.version,
    kernel: `${process.platform} ${release()}`,
    fileSystem: statfsSync(directory).type.toString(16),
    loadAverage: loadavg()[0] ?? Number.NaN,
  };
}

export function machineLine(machine: Machine): string {
  const { cores, cpu, memoryBytes, node, kernel, fileSystem, loadAverage } = machine;
  return (
    `${cores} × ${cpu}, ${Math.round(memoryBytes / 1024 / 1024)} MiB, Node ${node}, ${kernel}, ` +
    `file system ${fileSystem}, load average ${loadAverage.toFixed(2)}`
  );
}
