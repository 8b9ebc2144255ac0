/**
 * Reads the fields of an append's JSON body. Messages stay text, so that they are stored as they
 * were written. No other field nests deeper than one list or object, so nothing deeper is built.
 */
import { headerCountMax } from "../../common/record.js";
import { parseJson } from "../../common/text/parse-json.js";
import type { JsonVisitor } from "./json-scan.js";

const [openBracket, openBrace] = [0x5b, 0x7b];
const textLists: ReadonlySet<string> = new Set(["messages", "each", "parts"]);

export class AppendFields implements JsonVisitor {
  /**
   * As from JSON.parse, but `message` and the items of `textLists` are Buffers with their
   * JSON text, and an object of `headers` is a Map. A list or an object is cut off once it has too
   * many items.
   */
  readonly fields: Record<string, unknown> = {};
  /** The first name that isn't known. */
  unknown: string | undefined;
  readonly #known: ReadonlySet<string>;
  readonly #countMax: number;
  #field = "";
  /** The items of the current field, by their names or positions. */
  #items: Map<string | number, unknown> | undefined;
  #itemName: string | undefined;

  /** @param countMax The most items that a field other than `headers` may have. */
  constructor(known: ReadonlySet<string>, countMax: number) {
    this.#known = known;
    this.#countMax = countMax;
  }

  name(depth: number, json: Buffer, start: number, end: number): void {
    if (this.unknown !== undefined || (depth === 2 && !this.#wantsItem)) return;
    const name = this.#knownName(json, start, end) ?? String(plainValue(json, start, end));
    this.#itemName = depth === 2 ? name : undefined;
    if (depth === 2) return;
    this.#field = name;
    this.#items = undefined;
    if (!this.#known.has(name)) this.unknown = name;
  }

  value(depth: number, json: Buffer, start: number, end: number): void {
    if (this.unknown !== undefined || this.#field === "") return;
    if (depth === 1) {
      this.fields[this.#field] = this.#fieldValue(json, start, end);
    } else if (this.#wantsItem) {
      const isText = textLists.has(this.#field);
      const item = isText ? json.subarray(start, end) : plainValue(json, start, end);
      (this.#items ??= new Map()).set(this.#itemName ?? this.#items.size, item);
    }
  }

  /** A known name that is written without escapes. Comparing is faster than decoding. */
  #knownName(json: Buffer, start: number, end: number): string | undefined {
    for (const name of this.#known) {
      if (name.length !== end - start - 2) continue;
      let at = 0;
      while (at < name.length && name.charCodeAt(at) === json[start + 1 + at]) at += 1;
      if (at === name.length) return name;
    }
    return undefined;
  }

  get #wantsItem(): boolean {
    const countMax = this.#field === "headers" ? headerCountMax : this.#countMax;
    return this.#field !== "message" && (this.#items?.size ?? 0) <= countMax;
  }

  #fieldValue(json: Buffer, start: number, end: number): unknown {
    if (this.#field === "message") return json.subarray(start, end);
    if (json[start] === openBracket) return [...(this.#items?.values() ?? [])];
    if (json[start] !== openBrace) return plainValue(json, start, end);
    const items = this.#items ?? new Map<string, unknown>();
    return this.#field === "headers" ? items : Object.fromEntries(items);
  }
}

/** The value of a JSON text. Lists and objects become an empty object. */
function plainValue(json: Buffer, start: number, end: number): unknown {
  if (json[start] === openBracket || json[start] === openBrace) return {};
  return parseJson(json.toString("utf8", start, end));
}
