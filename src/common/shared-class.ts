/**
 * Makes `instanceof` work across copies of the library. A program can load two: the ES modules, and
 * the CommonJS copy for loaders such as Jest. Each class then exists twice.
 */

/** Makes `instanceof kind` true for the instances of each copy that uses the same name. */
export function shareClass(kind: { readonly prototype: object }, name: string): void {
  const mark = Symbol.for(`proglog.${name}`);
  Object.defineProperty(kind.prototype, mark, { value: true });
  Object.defineProperty(kind, Symbol.hasInstance, {
    value(this: unknown, value: unknown): boolean {
      // A subclass inherits this method, but has only its own instances.
      if (this !== kind) return Function.prototype[Symbol.hasInstance].call(this, value);
      try {
        // Each append asks several times. V8 caches a read, but not the answer of `in`.
        return (value as Partial<Record<symbol, unknown>> | null | undefined)?.[mark] === true;
      } catch {
        // A program's handler may throw anything, even a revoked proxy.
        return false;
      }
    },
  });
}
