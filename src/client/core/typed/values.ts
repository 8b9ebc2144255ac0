/**
 * Checks the values of a typed log with a Standard Schema (https://standardschema.dev).
 *
 * Invariant: a value that an append accepts can be read again. For that, the schema checks the
 * value as JSON gives it back, and the log stores the schema's input. The schema's defaults and
 * transformations apply when a record is read.
 */
import { ProglogError } from "../../../common/errors.js";
import { parseJson } from "../../../common/text/parse-json.js";
import { errorIn } from "../error-context.js";
import type { Context } from "../error-context.js";
import { invalid } from "../errors.js";
import type { LogLookup } from "../log-lookup.js";
import { json } from "../options/record-input.js";
import type { JsonValue } from "../options/record-input.js";
import { SchemaCheck } from "./schema-check.js";

interface Issue {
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

/** How many of a schema's issues an error names. */
const issuesMax = 3;
/** Kept per log, because a program may open a new typed view for each append. */
const schemaChecks = new WeakMap<LogLookup, SchemaCheck>();

export class Values<Input, Output> {
  readonly context: Context;
  readonly #schema: StandardSchema<Input, Output> | undefined;
  #schemaCheck: SchemaCheck | undefined;

  /** @param schema Undefined: every JSON value fits. @throws ProglogError `invalid-request` */
  constructor(schema: StandardSchema<Input, Output> | undefined, context: Context = {}) {
    const { "~standard": standard } = Object(schema) as Partial<StandardSchema>;
    if (schema !== undefined && typeof standard?.validate !== "function") {
      throw invalid("Option schema must be a Standard Schema, such as a zod or valibot schema.");
    }
    this.#schema = schema;
    this.context = context;
  }

  /** The same checks, with errors that name a log, and that log's warnings. */
  in(log: LogLookup): Values<Input, Output> {
    const values = new Values(this.#schema, log.context);
    values.#schemaCheck = schemaChecks.get(log) ?? new SchemaCheck(log);
    schemaChecks.set(log, values.#schemaCheck);
    return values;
  }

  /** @throws ProglogError `invalid-value` */
  encode(data: Input): JsonValue {
    let value: JsonValue;
    try {
      value = json(data);
    } catch (cause) {
      throw this.#invalidValue(ProglogError.from(cause).message, undefined, cause);
    }
    if (this.#schema === undefined) return value;
    const { text } = value;
    const output = this.#check(parseJson(text));
    if (this.#schemaCheck?.isDone === false)
      this.#schemaCheck.check({ parse: (input) => this.#check(input), text, output });
    return value;
  }

  /** @throws ProglogError `invalid-value`, with the field `offset` if the record is stored. */
  decode(record: { readonly offset: number | undefined; json(): unknown }): Output {
    const { offset } = record;
    const detail = `${subjectAt(offset)} isn't JSON.`;
    return this.#check(
      this.#attempt(() => record.json(), detail, offset),
      offset,
    );
  }

  #check(value: unknown, offset?: number): Output {
    if (this.#schema === undefined) return value as Output;
    const { "~standard": standard } = this.#schema;
    const which = subjectAt(offset);
    const result = this.#attempt(
      () => standard.validate(value),
      `${which} made the schema throw an error.`,
      offset,
    );
    if ("then" in result) {
      // Nobody waits for this result.
      result.catch(() => undefined);
      throw invalid("The schema must validate synchronously.");
    }
    if (result.issues === undefined) return result.value;
    const why = result.issues.slice(0, issuesMax).map(textOf).join("; ");
    throw this.#invalidValue(`${which} doesn't fit the schema: ${why}`, offset, result.issues);
  }

  #attempt<T>(step: () => T, detail: string, offset?: number): T {
    try {
      return step();
    } catch (cause) {
      throw this.#invalidValue(detail, offset, cause);
    }
  }

  /** @param offset Undefined for a value that was about to be appended. */
  #invalidValue(detail: string, offset: number | undefined, cause: unknown): ProglogError {
    const read = offset === undefined ? {} : { outcome: null, fields: { offset } };
    return errorIn(new ProglogError("invalid-value", detail, { ...read, cause }), this.context);
  }
}

function subjectAt(offset: number | undefined): string {
  return offset === undefined ? "The value" : `The value at offset ${offset}`;
}

function textOf({ message, path = [] }: Issue): string {
  const steps = path.map((step) => String(typeof step === "object" ? step.key : step));
  return steps.length === 0 ? message : `${steps.join(".")}: ${message}`;
}
