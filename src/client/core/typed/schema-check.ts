/**
 * Warns of two kinds of schema that surprise their users, because a log stores a schema's input and
 * runs the schema at each read: one that generates values, and one that drops fields.
 *
 * Only the first values of each log are checked, and the check never fails an append.
 */
import { parseJson } from "../../../common/text/parse-json.js";
import { messageIn } from "../error-context.js";
import type { LogLookup } from "../log-lookup.js";

/** Runs a schema. @throws if the value doesn't fit. */
type Parse = (value: unknown) => unknown;
type Fields = Record<string, unknown>;
type Path = readonly string[];

interface Sample {
  readonly parse: Parse;
  readonly text: string;
  readonly output: unknown;
}

const checkedMax = { values: 8, depth: 16, droppedFields: 4 };
const remedy = "To store what the schema returns, parse the value before you append it.";

export class SchemaCheck {
  readonly #log: Pick<LogLookup, "warn" | "context">;
  #valuesLeft = checkedMax.values;
  /** Later checks parse it again, because a default of the current time changes only slowly. */
  #first: Sample | undefined;

  constructor(log: Pick<LogLookup, "warn" | "context">) {
    this.#log = log;
  }

  get isDone(): boolean {
    return this.#valuesLeft === 0;
  }

  /** @param sample A value that fits, as JSON, and what the schema has made of it. */
  check(sample: Sample): void {
    const first = this.#first ?? sample;
    this.#valuesLeft -= 1;
    this.#first = this.isDone ? undefined : first;
    const changed = changeIn(sample) ?? (first === sample ? undefined : changeIn(first));
    if (changed !== undefined) {
      const what = changed.length === 0 ? "value" : changed.join(".");
      const why = "The log stores the schema's input, so each read generates a new value.";
      this.#warn("generated", `The schema returns a different ${what} each time. ${why}`);
    }
    const dropped = droppedIn(sample, changed === undefined);
    if (dropped !== undefined) {
      const why = "but the log still stores it, and other readers get it.";
      this.#warn("dropped", `The schema drops the field ${dropped.join(".")}, ${why}`);
    }
  }

  #warn(topic: string, problem: string): void {
    this.#log.warn(messageIn(`${problem} ${remedy}`, this.#log.context), topic);
  }
}

/** Where a second run of the schema differs from the first. */
function changeIn({ parse, text, output }: Sample): Path | undefined {
  try {
    return differenceOf(output, parse(parseJson(text)), []);
  } catch {
    // A rule such as "in the future" may refuse an older value.
    return undefined;
  }
}

/** A field that the output lacks and doesn't depend on. A renamed field isn't one. */
function droppedIn({ parse, text, output }: Sample, isStable: boolean): Path | undefined {
  let triesLeft = checkedMax.droppedFields;
  try {
    for (const path of missingIn(parseJson(text), output, [])) {
      if (isIgnored(path)) return path;
      if ((triesLeft -= 1) === 0) break;
    }
  } catch {
    // A getter of the output has thrown.
  }
  return undefined;

  function isIgnored(path: Path): boolean {
    const value = parseJson(text) as Fields;
    const parent = path.slice(0, -1).reduce((part, name) => part[name] as Fields, value);
    Reflect.deleteProperty(parent, path.at(-1) ?? "");
    try {
      const without = parse(value);
      return !isStable || differenceOf(output, without, []) === undefined;
    } catch {
      return false;
    }
  }
}

function* missingIn(input: unknown, output: unknown, path: Path): Generator<Path, void> {
  if (!isObject(input) || !isObject(output) || path.length === checkedMax.depth) return;
  for (const [name, part] of Object.entries(input)) {
    if (name in output) yield* missingIn(part, output[name], [...path, name]);
    else if (!Array.isArray(input)) yield [...path, name];
  }
}

function differenceOf(one: unknown, other: unknown, path: Path): Path | undefined {
  if (Object.is(one, other) || typeof one === "function") return undefined;
  if (!isObject(one) || !isObject(other)) return path;
  if (one instanceof Date) return Object.is(one.getTime(), Number(other)) ? undefined : path;
  if (path.length === checkedMax.depth) return undefined;
  const [ones, others] = [fieldsOf(one), fieldsOf(other)];
  for (const name of Object.keys({ ...ones, ...others })) {
    const found = differenceOf(ones[name], others[name], [...path, name]);
    if (found !== undefined) return found;
  }
  return undefined;
}

function fieldsOf(value: Fields): Fields {
  return value instanceof Map || value instanceof Set
    ? (Object.assign({}, [...value] as object) as Fields)
    : value;
}

function isObject(value: unknown): value is Fields {
  return typeof value === "object" && value !== null;
}
