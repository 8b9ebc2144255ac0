/**
 * Warns of two kinds of schema that surprise their users, because a log stores a schema's input and
 * runs the schema at each read: one that generates values, and one that drops fields.
 *
 * Only the first values of each log are checked, and only small ones. The check never fails an
 * append. It stays silent when in doubt, because a wrong warning makes people delete data.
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

const checkedMax = { values: 8, characters: 32_768, fields: 10_000, depth: 16 };
/** Storing the parsed value would be wrong for a schema that also renames or converts a field. */
const remedies = {
  generated: "To keep it the same, set it before you append the value.",
  dropped: "If nobody needs the field, remove it before you append the value.",
};

export class SchemaCheck {
  readonly #log: Pick<LogLookup, "warn" | "context">;
  #valuesLeft = checkedMax.values;
  /**
   * The first sample. Later checks parse it again, because a default of the current time changes
   * only slowly.
   */
  #first: Sample | undefined;

  constructor(log: Pick<LogLookup, "warn" | "context">) {
    this.#log = log;
  }

  get isDone(): boolean {
    return this.#valuesLeft === 0;
  }

  /** @param sample A valid value as JSON, and the schema's output for it. */
  check(sample: Sample): void {
    const isSmall = sample.text.length <= checkedMax.characters;
    const first = this.#first ?? (isSmall ? sample : undefined);
    this.#valuesLeft -= 1;
    this.#first = this.isDone ? undefined : first;
    if (!isSmall || first === undefined) return;
    const changed = changeIn(sample) ?? (first === sample ? undefined : changeIn(first));
    if (changed !== undefined) {
      const what = changed.length === 0 ? "value" : changed.join(".");
      const why = "The log stores the schema's input, so each read generates a new value.";
      this.#warn("generated", `The schema returns a different ${what} each time. ${why}`);
    }
    const dropped = unlessThrown(() => droppedIn(sample));
    if (dropped !== undefined) {
      const why = "but the log still stores it, and other readers get it.";
      this.#warn("dropped", `The schema drops the field ${dropped.join(".")}, ${why}`);
    }
  }

  #warn(topic: keyof typeof remedies, problem: string): void {
    this.#log.warn(messageIn(`${problem} ${remedies[topic]}`, this.#log.context), topic);
  }
}

/** A schema may refuse a second run, as with a rule like "in the future". A getter may throw. */
function unlessThrown<T>(find: () => T): T | undefined {
  try {
    return find();
  } catch {
    return undefined;
  }
}

/** Where a second run of the schema differs from the first. */
function changeIn({ parse, text, output }: Sample): Path | undefined {
  const budget = { fields: checkedMax.fields };
  return unlessThrown(() => differenceOf([output, parse(parseJson(text))], [], budget));
}

/** Finds a field that the output lacks and the schema never reads. A renamed field is read. */
function droppedIn({ parse, text, output }: Sample): Path | undefined {
  const input = parseJson(text);
  const unread = new Set<Path>();
  for (const { parent, name, path } of [...missingIn(input, output, [])]) {
    const value = parent[name];
    unread.add(path);
    const get = (): unknown => {
      unread.delete(path);
      return value;
    };
    Object.defineProperty(parent, name, { get });
  }
  if (unread.size === 0) return undefined;
  parse(input);
  // A schema may also use a field's mere presence, or only its name.
  const [path] = unread;
  return path && isOptional({ parse, text, output }, path) ? path : undefined;
}

/** True if the schema returns the same without this field, apart from values that it generates. */
function isOptional(sample: Sample, path: Path): boolean {
  const input = parseJson(sample.text) as Fields;
  const parent = path.slice(0, -1).reduce((part, name) => part[name] as Fields, input);
  Reflect.deleteProperty(parent, path.at(-1) ?? "");
  const budget = { fields: checkedMax.fields };
  const difference = differenceOf([sample.output, sample.parse(input)], [], budget);
  return budget.fields > 0 && difference?.join() === changeIn(sample)?.join();
}

interface Field {
  readonly parent: Fields;
  readonly name: string;
  readonly path: Path;
}

function* missingIn(input: unknown, output: unknown, path: Path): Generator<Field, void> {
  if (!isPlain(input) || !isPlain(output) || path.length === checkedMax.depth) return;
  for (const [name, part] of Object.entries(input)) {
    if (name in output) yield* missingIn(part, output[name], [...path, name]);
    else if (!Array.isArray(input)) yield { parent: input, name, path: [...path, name] };
  }
}

/** @param budget The fields left to compare. It's 0 afterwards if any part wasn't compared. */
function differenceOf(
  [one, other]: readonly [unknown, unknown],
  path: Path,
  budget: { fields: number },
): Path | undefined {
  if (Object.is(one, other) || typeof one === "function") return undefined;
  if (!isObject(one) || !isObject(other)) return path;
  if (one instanceof Date) return Object.is(one.getTime(), Number(other)) ? undefined : path;
  if (ArrayBuffer.isView(one)) return undefined;
  if (path.length === checkedMax.depth || sizeOf(one) > budget.fields) budget.fields = 0;
  if (budget.fields === 0) return undefined;
  budget.fields -= sizeOf(one);
  const [ones, others] = [fieldsOf(one), fieldsOf(other)];
  for (const name of Object.keys({ ...ones, ...others })) {
    const found = differenceOf([ones[name], others[name]], [...path, name], budget);
    if (found !== undefined || budget.fields === 0) return found;
  }
  return undefined;
}

function sizeOf(value: Fields): number {
  if (value instanceof Map || value instanceof Set) return value.size;
  return Array.isArray(value) ? value.length : Object.keys(value).length;
}

function fieldsOf(value: Fields): Fields {
  return value instanceof Map || value instanceof Set
    ? (Object.assign({}, [...value] as object) as Fields)
    : value;
}

/** False for an instance of a class, which may keep its input in a private field. */
function isPlain(value: unknown): value is Fields {
  if (!isObject(value)) return false;
  const prototype: unknown = Object.getPrototypeOf(value);
  return Array.isArray(value) || prototype === null || Object.getPrototypeOf(prototype) === null;
}

function isObject(value: unknown): value is Fields {
  return typeof value === "object" && value !== null;
}
