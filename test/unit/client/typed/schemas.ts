/** Parts of schemas and values that the tests of typed logs share. */
import type { StandardSchema } from "../../../../src/index.ts";

export type AnySchema = StandardSchema<unknown, unknown>;

/** `JSON.rawJSON`, which TypeScript 6 doesn't declare. */
export function raw(text: string): unknown {
  return (JSON as unknown as { rawJSON(text: string): unknown }).rawJSON(text);
}

/** A schema without a library. */
export function schemaWith(validate: AnySchema["~standard"]["validate"]): AnySchema {
  return { "~standard": { version: 1, validate } };
}

/** Shows a placeholder instead of its value. */
export class Secret {
  readonly #value: unknown;

  constructor(value: unknown) {
    this.#value = value;
  }

  reveal(): unknown {
    return this.#value;
  }

  toJSON(): string {
    return "<hidden>";
  }
}
