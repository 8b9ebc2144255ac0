/**
 * Provides `AsyncLocalStorage` where the runtime has it. It's looked up at run time, because an
 * import would fail in browsers.
 */

/** The part of an `AsyncLocalStorage` that the client uses. */
export interface Storage<Value> {
  run<T>(value: Value, work: () => T): T;
  getStore(): Value | undefined;
}

interface StorageModule {
  readonly AsyncLocalStorage?: new <Value>() => Storage<Value>;
}

interface Platform extends StorageModule {
  readonly process?: {
    readonly getBuiltinModule?: (name: "node:async_hooks") => StorageModule | undefined;
  };
}

export function newStorage<Value>(): Storage<Value> | undefined {
  const platform = globalThis as Platform;
  try {
    const { AsyncLocalStorage } =
      platform.process?.getBuiltinModule?.("node:async_hooks") ?? platform;
    return AsyncLocalStorage && new AsyncLocalStorage();
  } catch {
    // Some edge runtimes provide stubs that throw.
    return undefined;
  }
}
