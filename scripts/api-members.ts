/**
 * Writes the members of the types in the API reference, so that each is described only once.
 *
 * Many types have the same member, because they inherit it or are computed from another type. One
 * of them is the member's home, and describes it. The others name it in an item such as
 * "As in [LogSettings](#logsettings): `keys?`". test/repo/docs/tables.ts reads these items.
 */

/** One declaration in a list. */
export interface Item {
  readonly code: string;
  /** Links to our types that the code names. */
  readonly types: readonly string[];
  readonly comment: string;
}

export interface Member {
  /** Such as `attempts?` or `produce()`. */
  readonly label: string;
  /** The same in all types that share the member. */
  readonly identity: string;
  /** One for a field, or one for each overload. */
  readonly items: readonly Item[];
  /** Only a method has a heading and examples. */
  readonly heading?: string;
  readonly examples: readonly string[];
}

/** A type with members. */
export interface Owner {
  readonly link: string;
  /** The items that open its list: its type parameters and its bases. */
  readonly heads: readonly Item[];
  readonly members: readonly Member[];
}

/** Links to each type only once, and never to those in `unlinked`. */
export function listOf(items: readonly Item[], unlinked: readonly string[]): string {
  const seen = new Set(unlinked);
  const lines = items.map(({ code, types, comment }) => {
    const links = types.filter((link) => !seen.has(link));
    for (const link of links) seen.add(link);
    const head = `- \`${code}\`${links.length > 0 ? ` (${links.join(", ")})` : ""}`;
    return comment === "" ? head : `${head}<br>\n${comment.replace(/^(?=.)/gm, "  ")}`;
  });
  return lines.join("\n");
}

export class Homes {
  readonly #homes = new Map<string, { readonly owner: Owner; readonly member: Member }>();
  readonly #unlinked: readonly string[];

  /**
   * @param owners The first one that has a member becomes its home.
   * @param unlinked Links to types that are too common to link to at each use.
   */
  constructor(owners: readonly Owner[], unlinked: readonly string[]) {
    this.#unlinked = unlinked;
    for (const owner of owners.toReversed()) {
      for (const member of owner.members) this.#homes.set(member.identity, { owner, member });
    }
  }

  /** A type's own fields, and the items that name the members with another home. */
  fieldsOf(owner: Owner): string {
    const byHome = Map.groupBy(owner.members, (member) => this.#homeOf(member).owner);
    const fields = (byHome.get(owner) ?? []).filter(({ heading }) => heading === undefined);
    const items = [...owner.heads, ...fields.flatMap((field) => field.items)];
    const shared = [...byHome]
      .filter(([home]) => home !== owner)
      .map(([home, members]) => this.#reference(home, members));
    return [listOf(items, this.#unlinked), ...shared].filter((text) => text !== "").join("\n");
  }

  /** The heading, signatures and examples of each method whose home is this type. */
  methodsOf(owner: Owner): string[] {
    return owner.members.flatMap((member) => {
      const { heading, items, examples } = member;
      if (heading === undefined || this.#homeOf(member).owner !== owner) return [];
      return [heading, listOf(items, [...this.#unlinked, owner.link]), ...examples];
    });
  }

  #homeOf({ identity, label }: Member): { readonly owner: Owner; readonly member: Member } {
    const home = this.#homes.get(identity);
    if (home === undefined) throw new Error(`The member ${label} has no home.`);
    return home;
  }

  /** Names the members, with the type of each field that has another type than in its home. */
  #reference(home: Owner, members: readonly Member[]): string {
    const pairs = members.map((member) => ({ member, original: this.#homeOf(member).member }));
    const isCopy = pairs.every(({ member, original }) => codeOf(member) === codeOf(original));
    if (isCopy && members.length === home.members.length && members.length > namedCountMax) {
      return `- All members of ${home.link}.`;
    }
    const names = pairs.map(({ member, original }) => {
      const hasOwnType = member.heading === undefined && typeOf(member) !== typeOf(original);
      return `\`${hasOwnType ? codeOf(member) : member.label}\``;
    });
    const known = new Set([...this.#unlinked, ...pairs.flatMap((one) => linksOf(one.original))]);
    const others = [...new Set(members.flatMap(linksOf)).difference(known)];
    const types = others.length > 0 ? ` Types here: ${others.join(", ")}.` : "";
    return `- As in ${home.link}: ${names.join(", ")}.${types}`;
  }
}

/** If a type has more members than this, a type that has them all doesn't name each. */
const namedCountMax = 5;

function codeOf({ items }: Member): string {
  return items.map(({ code }) => code).join("; ");
}

/** A field's type, in a form in which the order of a union doesn't matter. */
function typeOf(field: Member): string {
  return codeOf(field).slice(`${field.label}: `.length).split(" | ").sort().join(" | ");
}

function linksOf({ items }: Member): string[] {
  return items.flatMap(({ types }) => types);
}
