/**
 * Makes requests and answers of every operation from their types, with all optional fields set.
 * A new field gets into them without any change here.
 */
import { join } from "node:path";

import ts from "typescript";

import { root } from "../../repo/tidy/tree.ts";

/** The values to use at a path such as `takeJobs.request.turn`, if its type allows too many. */
export type Override = (path: string) => readonly unknown[] | undefined;

/** Unions have at most this many members. */
const variantCount = 12;

class Sampler {
  #count = 0;
  readonly checker: ts.TypeChecker;
  /** Chooses the member of each union. */
  readonly variant: number;
  readonly override: Override;

  constructor(checker: ts.TypeChecker, variant: number, override: Override) {
    this.checker = checker;
    this.variant = variant;
    this.override = override;
  }

  /** Each number and string differs from all others, so swapped fields show too. */
  valueOf(type: ts.Type, path: string): unknown {
    const { checker } = this;
    const special = this.override(path);
    if (special !== undefined) return special[this.variant % special.length];
    if (type.isUnion()) return this.#memberOf(type, path);
    if (type.isLiteral()) return type.value;
    if (type.flags & ts.TypeFlags.BooleanLiteral) return checker.typeToString(type) === "true";
    if (type.flags & ts.TypeFlags.Undefined) return undefined;
    if (type.flags & ts.TypeFlags.Null) return null;
    this.#count += 1;
    if (type.flags & ts.TypeFlags.Number) return this.#count;
    if (type.flags & ts.TypeFlags.BigInt) return BigInt(this.#count);
    if (type.flags & (ts.TypeFlags.String | ts.TypeFlags.Unknown)) return `t${this.#count}`;
    if (/^(Uint8Array|Buffer)$/.test(type.symbol?.name)) return Buffer.from([255, this.#count]);
    if (checker.isArrayType(type) || checker.isTupleType(type)) {
      return checker
        .getTypeArguments(type as ts.TypeReference)
        .map((item) => this.valueOf(item, path));
    }
    const fields = type
      .getProperties()
      .map((field) => [field.name, checker.getTypeOfSymbol(field)] as const);
    const indexed = type.getStringIndexType();
    if (indexed !== undefined) fields.push(["name", indexed]);
    return Object.fromEntries(
      fields.map(([name, of]) => [name, this.valueOf(of, `${path}.${name}`)]),
    );
  }

  #memberOf({ types }: ts.UnionType, path: string): unknown {
    // round-trips.test.ts sends errors.
    const isSet = (type: ts.Type): boolean =>
      type.symbol?.name !== "ProglogError" &&
      !(type.flags & (ts.TypeFlags.Undefined | ts.TypeFlags.Null)) &&
      this.checker.typeToString(type) !== "false";
    const members = types.some(isSet) ? types.filter(isSet) : types;
    return this.valueOf(members[this.variant % members.length] as ts.Type, path);
  }
}

/** Returns a function that lists the values of one side of an operation. */
export function fullValues(
  override: Override,
): (operation: string, side: "request" | "answer") => unknown[] {
  const path = join(root, "src/common/api/operations.ts");
  const program = ts.createProgram([path], {
    strict: true,
    module: ts.ModuleKind.NodeNext,
    target: ts.ScriptTarget.ES2023,
    types: [],
  });
  const checker = program.getTypeChecker();
  const declaration = program
    .getSourceFile(path)
    ?.statements.find((one) => ts.isInterfaceDeclaration(one) && one.name.text === "Shapes");
  const shapes = checker.getTypeAtLocation(declaration as ts.Node);
  return (operation, side) => {
    const pair = checker.getTypeOfSymbol(shapes.getProperty(operation) as ts.Symbol);
    const type = checker.getTypeArguments(pair as ts.TypeReference)[side === "request" ? 0 : 1];
    return Array.from({ length: variantCount }, (_, variant) =>
      new Sampler(checker, variant, override).valueOf(type as ts.Type, `${operation}.${side}`),
    );
  };
}
