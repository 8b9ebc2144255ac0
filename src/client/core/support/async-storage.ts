/**
 * Provides `AsyncLocalStorage` where the runtime has it. It's looked up at run time, because an
 * import would fail in browsers.
 */

/** The part of an `AsyncLocalStorage` that the client uses. */
export interface Storage<Value> {
  run<T, Given extends unknown[]>(value: Value, work: (...given: Given) => T, ...given: Given): T;
  getStore(): Value | undefined;
}

/** Calls a function in an async context that was saved earlier. */
type InContext = <T>(work: () => T) => T;

interface StorageClass {
  new <Value>(): Storage<Value>;
  snapshot(): InContext;
}

interface StorageModule {
  readonly AsyncLocalStorage?: StorageClass;
}

interface Platform extends StorageModule {
  readonly process?: {
    readonly getBuiltinModule?: (name: "node:async_hooks") => StorageModule | undefined;
  };
}

export function newStorage<Value>(): Storage<Value> | undefined {
  return withStorageClass((AsyncLocalStorage) => new AsyncLocalStorage());
}

/** Saves the values of all `AsyncLocalStorage` objects. */
export function currentContext(): InContext {
  return (
    withStorageClass((AsyncLocalStorage) => AsyncLocalStorage.snapshot()) ?? ((work) => work())
  );
}

function withStorageClass<T>(use: (kind: StorageClass) => T): T | undefined {
  const platform = globalThis as Platform;
  try {
    const { AsyncLocalStorage } =
      platform.process?.getBuiltinModule?.("node:async_hooks") ?? platform;
    return AsyncLocalStorage && use(AsyncLocalStorage);
  } catch {
    // Some edge runtimes provide stubs that throw.
    return undefined;
  }
}
