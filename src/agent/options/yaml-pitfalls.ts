/**
 * Finds what the YAML parser accepts, but would read differently from how its author meant it.
 *
 * Invariants: the time grows linearly with the file. A cause never quotes the file.
 */
import { isAlias, isMap, isNode, isPair, isScalar, isSeq, visit } from "yaml";
import type { Alias, Document, Node, Pair, Scalar, YAMLMap } from "yaml";

/** What differs between the kinds of files. */
export interface Dialect {
  /** True if all keys are strings, and `<<` merges. */
  readonly isDescription: boolean;
  /** True for a path with the user's own data, where `01067` may be a postal code. */
  readonly isData: (keys: readonly string[]) => boolean;
}

/** Throws the error for what stands at an offset. */
export type Refuse = (offset: number, what: string, remedy: string) => never;

interface YamlContext {
  /** The keys that lead here, up to where the user's data starts. */
  readonly keys: readonly string[];
  /** 0 outside the user's data, 1 at its top, and so on. */
  readonly dataDepth: number;
  /** `flow` is inside brackets. It becomes `json` if a key there has double quotes. */
  readonly style: "block" | "flow" | "json";
}

const quote = "Put it in quotes.";
/** YAML's types that would pass as empty objects. */
const opaqueTags = ["tag:yaml.org,2002:set", "tag:yaml.org,2002:omap"];
/** After a string or a bracket, a comment is a syntax error. Elsewhere, it joins a value. */
const commentPattern = /^(?:-?\d[\d.eE+-]*|true|false|null)?\s*(?:\/[/*]|#)/;
/** What other languages write into JSON, and numbers with a missing comma or an odd space. */
const nonJsonPattern = /^(?:NaN|-?Infinity|undefined|None|[-\d.]*\s[-\d.\s]*)$/;
/** Spaces that come with text from web pages and chats. YAML treats them as letters. */
export const oddSpace = /[\u00a0\u2000-\u200b\u202f\u2060\u3000\ufeff]/;
/** An odd space that was meant to indent or separate. Between words, it's part of the text. */
const outerSpace = new RegExp(`${oddSpace.source}(?:(?<=^ *-?.)|(?= *(?:#|$)))`, "m");
/** After a colon, it's text only in a value that follows its key in the same line. */
const misplacedSpace = new RegExp(`${outerSpace.source}|(?<=:)${oddSpace.source}`, "m");

/** Also works on a document with errors, which such a space often causes in another line. */
export function refuseOddSpaces(text: string, document: Document, refuse: Refuse): void {
  if (!oddSpace.test(text)) return;
  visit(document, {
    Scalar(_key, { type, range }) {
      if (type !== "PLAIN" || !range) return;
      const pattern = text.endsWith(": ", range[0]) ? outerSpace : misplacedSpace;
      const at = text.slice(range[0], range[1]).search(pattern);
      const remedy = "Retype it as a plain space, or put the value in quotes.";
      if (at >= 0) refuse(range[0] + at, "a no-break or invisible space", remedy);
    },
  });
}

export class YamlPitfalls {
  readonly #dialect: Dialect;
  readonly #refuse: Refuse;
  readonly #text: string;
  readonly #anchors = new Map<string, Exclude<Node, Alias>>();
  readonly #targets = new Map<unknown, Node>();
  /** Anchored nodes, and whether each has been checked as the user's data. */
  readonly #checked = new Map<Node, boolean>();

  constructor(text: string, dialect: Dialect, refuse: Refuse) {
    this.#text = text;
    this.#dialect = dialect;
    this.#refuse = refuse;
  }

  /** Checks a node and all below it, and links each alias to its anchor. */
  check(
    node: unknown,
    yamlContext: YamlContext = { keys: [], dataDepth: 0, style: "block" },
  ): void {
    if (isPair(node)) this.#pair(node, yamlContext);
    if (!isNode(node)) return;
    if (isAlias(node)) {
      this.check(this.#targetOf(node), { ...yamlContext, style: "block" });
      return;
    }
    if (node.anchor !== undefined) {
      const [wasData, isData] = [this.#checked.get(node), yamlContext.dataDepth > 0];
      if (wasData === true || wasData === isData) return;
      if (wasData === undefined) this.#anchors.set(node.anchor, node);
      this.#checked.set(node, isData);
    }
    const isInnerBytes = node.tag === "tag:yaml.org,2002:binary" && yamlContext.dataDepth > 1;
    if (isInnerBytes || opaqueTags.includes(node.tag ?? ""))
      this.#refuse(
        startOf(node),
        "a tag (!) for a type that JSON can't represent",
        "Remove the tag.",
      );
    if (isScalar(node)) {
      this.#scalar(node, yamlContext);
      return;
    }
    const isJson = yamlContext.style === "json" || (isMap(node) && node.items.some(hasJsonKey));
    const style = node.flow !== true ? "block" : isJson ? "json" : "flow";
    const inner = {
      keys: yamlContext.keys,
      dataDepth: yamlContext.dataDepth && yamlContext.dataDepth + 1,
      style,
    } as const;
    for (const item of node.items) this.check(item, inner);
    if (isMap(node)) this.#refuseDuplicates(node);
  }

  #pair({ key, value }: Pair, yamlContext: YamlContext): void {
    this.check(key, yamlContext);
    const [name, start] = [this.#nameOf(key), startOf(key)];
    const isMerge = name === "<<" && isScalar(key) && key.type === "PLAIN";
    if (isMerge && key.value === name && !this.#dialect.isDescription)
      this.#refuse(start, "a merge key (<<)", "Repeat the fields instead.");
    // `{ price: 1,50 }` has the price 1, and a key 50.
    if (
      value === null &&
      yamlContext.dataDepth > 0 &&
      /\d,\d/.test(this.#text.slice(start - 2, start + 1))
    )
      this.#refuse(start, "a comma that splits a number", quote);
    if (isMerge || yamlContext.dataDepth > 0) {
      this.check(value, yamlContext);
      return;
    }
    const keys = [...yamlContext.keys, name];
    this.check(value, {
      keys,
      dataDepth: Number(this.#dialect.isData(keys)),
      style: yamlContext.style,
    });
  }

  #nameOf(given: unknown): string {
    const key = this.#targets.get(given) ?? given;
    if (isMap(key) || isSeq(key))
      this.#refuse(startOf(given), "brackets as a key", "If it's a placeholder, fill it in.");
    const { value, source = "" } = isScalar(key) ? key : { value: "" };
    if (typeof value !== "symbol" && String(value) !== source)
      this.#refuse(startOf(given), "a key that YAML would convert to another value", quote);
    return source;
  }

  /** The parser's own check compares each key with all earlier ones. */
  #refuseDuplicates({ items }: YAMLMap): void {
    const names = new Set<unknown>();
    for (const { key } of items) {
      // With `%YAML 1.1`, each merge key is a symbol, and may be repeated.
      const name = isScalar(key) && typeof key.value === "symbol" ? key.value : this.#nameOf(key);
      if (names.has(name))
        this.#refuse(startOf(key), "a duplicate key", "That is neither valid JSON nor YAML.");
      names.add(name);
    }
  }

  #scalar(node: Scalar, { style, dataDepth }: YamlContext): void {
    const [{ value, source = "", type }, start] = [node, startOf(node)];
    if (typeof value === "number" && (!isExact(value, source) || (dataDepth > 0 && isCode(source))))
      this.#refuse(start, "a number that would lose digits", quote);
    if (type !== "PLAIN" || style === "block") return;
    if (style === "json" && dataDepth > 0 && nonJsonPattern.test(source))
      this.#refuse(
        start,
        "a value that JSON can't represent, such as NaN",
        "If it's a string, put it in quotes.",
      );
    if (!commentPattern.test(source)) return;
    // In YAML, `[//server/share, /*.js]` has two strings.
    if (style === "json" || /[\s"]|\/\*.*\*\//.test(source.slice(0, 1000)))
      this.#refuse(start, "a comment that would become part of a value", "Remove it.");
  }

  #targetOf(alias: Alias): Node {
    const known = this.#targets.get(alias);
    if (known !== undefined) return known;
    const remedy = "Put a string that starts with * in quotes.";
    const target =
      this.#anchors.get(alias.source) ??
      this.#refuse(startOf(alias), "an alias (*) that can't be resolved", remedy);
    this.#targets.set(alias, target);
    // The parser would search all earlier aliases for each one. It still limits how they expand.
    const resolve = alias.resolve.bind(alias);
    alias.resolve = (document, context) =>
      context ? resolve(document, Object.assign(context, { aliasResolveCache: [target] })) : target;
    return target;
  }
}

/** The offset of a node in its file. */
export function startOf(node: unknown): number {
  return (isNode(node) ? node.range?.[0] : undefined) ?? 0;
}

function hasJsonKey({ key }: Pair): boolean {
  return isScalar(key) && key.type === "QUOTE_DOUBLE";
}

/** True if the number has all significant digits of its source. */
function isExact(value: number, source: string): boolean {
  if (!Number.isFinite(value)) return false;
  if (/^[-+]?(?:0[box])?[\d_:]+$|^0x/.test(source))
    return Number.isSafeInteger(value) || String(value) === source;
  return digitsOf(String(value)) === digitsOf(source);
}

function digitsOf(number: string): string | undefined {
  return /[1-9](?:\d*[1-9])?/.exec(number.replace(/e.*|\D/gi, ""))?.[0];
}

/** True for a postal code, a phone number or a time of day, which only look like numbers. */
function isCode(source: string): boolean {
  return /^[-+]?0\d|^0e\d{2}|^\+\d{7}|:/i.test(source);
}
