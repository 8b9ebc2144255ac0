/** Counts the calls of a run, and collects its faults. A refusal isn't a fault. */
import { inspect } from "node:util";

/** No call waits nearly this long, even on a busy machine. */
export const hangMs = 120_000;

export function brief(value: unknown): string {
  const limits = { depth: 4, maxStringLength: 300, maxArrayLength: 5, breakLength: Infinity };
  return inspect(value, limits).slice(0, 3000);
}

/** True if proglog's client or kafkajs reports a bug of ours. */
function isInternal(error: unknown): boolean {
  if (!(error instanceof Error)) return false;
  const { name, code, type, cause, errors } = error as Error & Record<string, unknown>;
  if (code === "internal" || type === "UNKNOWN" || name === "InvariantError") return true;
  return [cause, errors].flat().some(isInternal);
}

export class Tally {
  /** The first fault of each kind. */
  readonly faults = new Map<string, string>();
  /** The names of the calls that have succeeded at least once. */
  readonly succeeded = new Set<string>();
  readonly tried = new Set<string>();
  callCount = 0;

  fault(kind: string, detail: string): void {
    if (this.faults.has(kind)) return;
    this.faults.set(kind, detail);
    process.stderr.write(`${kind}: ${detail}\n`);
  }

  /** Notes a fault if the error is internal. */
  judge(name: string, input: unknown, error: unknown): void {
    if (isInternal(error)) this.fault(`${name} got internal`, `${brief(input)} ${brief(error)}`);
  }

  /** Makes a call that may fail, but must end. Never rejects. */
  async attempt(name: string, input: unknown, call: () => Promise<unknown>): Promise<void> {
    this.callCount += 1;
    this.tried.add(name);
    await new Promise<void>((end) => {
      const timer = setTimeout(() => {
        this.fault(`${name} hangs`, brief(input));
        end();
      }, hangMs);
      void call()
        .then(() => this.succeeded.add(name))
        .catch((error: unknown) => this.judge(name, input, error))
        .finally(() => {
          clearTimeout(timer);
          end();
        });
    });
  }
}
