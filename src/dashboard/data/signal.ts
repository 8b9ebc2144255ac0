/**
 * An observable value outside of the components, such as the page's address.
 * Components that use it are rendered again when it changes.
 */
import { useLayoutEffect, useState } from "preact/hooks";

/** Holds the value, and knows who uses it. */
export class Signal<Value> {
  #value: Value;
  readonly #listeners = new Set<() => void>();

  constructor(value: Value) {
    this.#value = value;
  }

  get value(): Value {
    return this.#value;
  }

  set(value: Value): void {
    this.#value = value;
    for (const listener of this.#listeners) listener();
  }

  /** Returns a function that ends the listening. */
  listen(listener: () => void): () => void {
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  }
}

/** The current value, for a component. */
export function useSignal<Value>(signal: Signal<Value>): Value {
  const [, draw] = useState({});
  useLayoutEffect(() => signal.listen(() => draw({})), [signal]);
  return signal.value;
}
