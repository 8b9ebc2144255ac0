/**
 * Runs a Standard Schema (https://standardschema.dev), for appends and reads alike. It never
 * throws, and leaves no rejection unhandled.
 *
 * A library may report a schema's exception as a rejected promise, as zod does. That promise is
 * already rejected when it's returned. Any other promise comes from an asynchronous schema.
 */

export interface Issue {
  readonly message: string;
  readonly path?: readonly (PropertyKey | { readonly key: PropertyKey })[] | undefined;
}

type Result<Output> =
  { readonly value: Output; readonly issues?: undefined } | { readonly issues: readonly Issue[] };

/** A schema of zod, valibot, ArkType or any other library that follows Standard Schema. */
export interface StandardSchema<Input = unknown, Output = Input> {
  readonly "~standard": {
    readonly version: 1;
    readonly validate: (value: unknown) => Result<Output> | Promise<Result<Output>>;
    readonly types?: { readonly input: Input; readonly output: Output } | undefined;
  };
}

export type Verdict<Output> =
  | { readonly type: "valid"; readonly output: Output }
  | { readonly type: "unfit"; readonly issues: readonly Issue[] }
  | { readonly type: "thrown"; readonly cause: unknown }
  /** `isSure` is false if the platform can't say at once whether the promise is rejected. */
  | { readonly type: "rejected"; readonly promise: Promise<unknown>; readonly isSure: boolean }
  | { readonly type: "asynchronous" };

export function validate<Output>(
  schema: StandardSchema<unknown, Output>,
  value: unknown,
): Verdict<Output> {
  try {
    const standard = schema["~standard"];
    const result = standard.validate(value);
    if ("then" in result) return verdictOn(result, standard.validate);
    if (result.issues !== undefined) return { type: "unfit", issues: result.issues };
    const { value: output } = result;
    if (!(output instanceof Promise)) return { type: "valid", output };
    // ArkType and valibot return the promise of an asynchronous transformation as their output.
    output.catch(() => undefined);
    return { type: "asynchronous" };
  } catch (cause) {
    return { type: "thrown", cause };
  }
}

function verdictOn(promise: Promise<unknown>, source: object): Verdict<never> {
  // The verdict stands for the rejection.
  Promise.resolve(promise).catch(() => undefined);
  const isAsync = Reflect.get(source, Symbol.toStringTag) === "AsyncFunction";
  const isRejected = isAsync ? false : isShownAsRejected(promise);
  if (isRejected === false) return { type: "asynchronous" };
  return { type: "rejected", promise, isSure: isRejected === true };
}

interface Platform {
  readonly process?: {
    readonly getBuiltinModule?: (
      name: "node:util",
    ) => { inspect(value: unknown, options: object): string } | undefined;
  };
}

/**
 * `table.get()` and `tx.produce()` can't wait, and only `inspect` shows a promise's state at once.
 *
 * @returns Undefined on a platform without it, such as a browser.
 */
function isShownAsRejected(promise: Promise<unknown>): boolean | undefined {
  const util = (globalThis as Platform).process?.getBuiltinModule?.("node:util");
  const shown = util?.inspect(promise, { depth: 0, colors: false }) ?? "";
  // Node.js, Deno and Bun write `Promise { <rejected> …`. Others may hide the state.
  if (/^Promise \{\s*<rejected>/.test(shown)) return true;
  return /^Promise \{\s*(<pending>|\[Object\])/.test(shown) ? false : undefined;
}

/** Resolves with true if the promise was rejected before this call. */
export async function wasRejected(promise: Promise<unknown>): Promise<boolean> {
  return Promise.race([promise, Promise.resolve()]).then(
    () => false,
    () => true,
  );
}
