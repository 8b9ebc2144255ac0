/** The types of systems.mjs. It's JavaScript, because BullMQ is only installed on demand. */

/** The names of the guide's rows. */
export const titles: readonly string[];

interface Places {
  /** The package.json from which BullMQ is found. */
  readonly manifest: string;
  readonly redisPort: number;
  /** The gRPC address of a node. */
  readonly server: string;
}

/** Runs a row on both systems. Each list has BullMQ's answer, and then proglog's. */
export function runRow(
  title: string,
  places: Places,
): Promise<{ readonly seen: unknown[]; readonly expected: unknown[] }>;
