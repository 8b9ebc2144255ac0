/**
 * Lists what an entry point exports, with the types that a program sees. Comments, private members,
 * and the file or base class in which something is declared don't count.
 */
import ts from "typescript";

const format: ts.TypeFormatFlags =
  ts.TypeFormatFlags.NoTruncation | ts.TypeFormatFlags.UseAliasDefinedOutsideCurrentScope;

/** One export of an entry point. */
export interface Export {
  readonly name: string;
  readonly symbol: ts.Symbol;
  /** Whether it's in an `export type`, so that programs can't construct it. */
  readonly isTypeOnly: boolean;
}

/** Compiles entry points. Returns the checker, and a function for the exports of one. */
export function compile(
  entries: readonly string[],
  host?: ts.CompilerHost,
): {
  readonly checker: ts.TypeChecker;
  readonly exportsOf: (entry: string) => Export[];
} {
  const options = {
    module: ts.ModuleKind.NodeNext,
    target: ts.ScriptTarget.ESNext,
    types: ["node"],
    strict: true,
    exactOptionalPropertyTypes: true,
  };
  const program = ts.createProgram(entries, options, host);
  const checker = program.getTypeChecker();
  return {
    checker,
    exportsOf(entry) {
      const file = program.getSourceFile(entry);
      const module = file && checker.getSymbolAtLocation(file);
      if (module === undefined) throw new Error(`${entry} isn't a module.`);
      return checker.getExportsOfModule(module).map((exported) => {
        const isAlias = exported.flags & ts.SymbolFlags.Alias;
        const symbol = isAlias ? checker.getAliasedSymbol(exported) : exported;
        const isTypeOnly = exported.declarations?.some(ts.isTypeOnlyExportDeclaration) ?? false;
        return { name: exported.name, symbol, isTypeOnly };
      });
    },
  };
}

/** Whether this project declares the symbol. */
export function isOurs({ declarations = [] }: ts.Symbol): boolean {
  return declarations.some((node) => !node.getSourceFile().fileName.includes("node_modules"));
}

function modifiersOf({ valueDeclaration }: ts.Symbol): ts.ModifierFlags {
  return valueDeclaration ? ts.getCombinedModifierFlags(valueDeclaration) : ts.ModifierFlags.None;
}

/** The members that a program can use, without those of the platform's base classes. */
export function publicMembers(type: ts.Type): ts.Symbol[] {
  return type.getProperties().filter((member) => {
    const isHidden =
      member.name.startsWith("#") ||
      modifiersOf(member) & ts.ModifierFlags.NonPublicAccessibilityModifier;
    return !isHidden && isOurs(member);
  });
}

/** Returns a function that describes one of these entry points. */
export function exportsReader(entries: readonly string[]): (entry: string) => string {
  const { checker, exportsOf } = compile(entries);
  const text = (type: ts.Type, more = ts.TypeFormatFlags.None): string =>
    checker.typeToString(type, undefined, format | more);

  function members(type: ts.Type): string[] {
    return publicMembers(type)
      .map((member) => {
        const fixed = modifiersOf(member) & ts.ModifierFlags.Readonly ? " (readonly)" : "";
        const after = member.flags & ts.SymbolFlags.Optional ? "?" : "";
        const shown = text(checker.getTypeOfSymbol(member));
        return `${checker.symbolToString(member)}${after}: ${shown}${fixed}`;
      })
      .sort();
  }

  function describe(symbol: ts.Symbol): string[] {
    const value = symbol.flags & ts.SymbolFlags.Value ? checker.getTypeOfSymbol(symbol) : undefined;
    if (!(symbol.flags & ts.SymbolFlags.Type) && value !== undefined) {
      const signatures = value
        .getCallSignatures()
        .map((one) => checker.signatureToString(one, undefined, format));
      return signatures.length > 0 ? signatures : [text(value)];
    }
    const type = checker.getDeclaredTypeOfSymbol(symbol);
    if (type.isUnion()) return type.types.map((one) => `| ${text(one)}`).sort();
    const own = members(type);
    if (value === undefined)
      return own.length > 0 ? own : [text(type, ts.TypeFormatFlags.InTypeAlias)];
    const made = value
      .getConstructSignatures()
      .map((one) => `new ${checker.signatureToString(one, undefined, format)}`);
    return [...made, ...members(value).map((line) => `static ${line}`), ...own];
  }

  return (entry) => {
    const blocks = exportsOf(entry).map(({ name, symbol }) =>
      [name, ...describe(symbol)].join("\n  "),
    );
    return `${blocks.sort().join("\n")}\n`;
  };
}
