/**
 * Lists what an entry point exports, with the types that a program sees. Comments, private members,
 * and the file or base class in which something is declared don't count.
 */
import ts from "typescript";

const format: ts.TypeFormatFlags =
  ts.TypeFormatFlags.NoTruncation | ts.TypeFormatFlags.UseAliasDefinedOutsideCurrentScope;

/** Returns a function that describes one of these entry points. */
export function exportsReader(entries: readonly string[]): (entry: string) => string {
  const program = ts.createProgram(entries, {
    module: ts.ModuleKind.NodeNext,
    target: ts.ScriptTarget.ESNext,
    types: ["node"],
    strict: true,
    exactOptionalPropertyTypes: true,
  });
  const checker = program.getTypeChecker();
  const text = (type: ts.Type, more = ts.TypeFormatFlags.None): string =>
    checker.typeToString(type, undefined, format | more);

  const isOurs = (symbol: ts.Symbol | undefined): symbol is ts.Symbol =>
    symbol?.declarations?.some((node) => !node.getSourceFile().fileName.includes("node_modules")) ??
    false;

  function members(type: ts.Type): string[] {
    return checker
      .getPropertiesOfType(type)
      .flatMap((member) => {
        const modifiers = member.valueDeclaration
          ? ts.getCombinedModifierFlags(member.valueDeclaration)
          : 0;
        const isHidden =
          member.name.startsWith("#") ||
          modifiers & ts.ModifierFlags.NonPublicAccessibilityModifier;
        if (isHidden || !isOurs(member)) return [];
        const fixed = modifiers & ts.ModifierFlags.Readonly ? " (readonly)" : "";
        const after = member.flags & ts.SymbolFlags.Optional ? "?" : "";
        const shown = text(checker.getTypeOfSymbol(member));
        return [`${checker.symbolToString(member)}${after}: ${shown}${fixed}`];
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
    const file = program.getSourceFile(entry);
    const module = file && checker.getSymbolAtLocation(file);
    if (module === undefined) throw new Error(`${entry} isn't a module.`);
    const blocks = checker.getExportsOfModule(module).map((exported) => {
      const isAlias = exported.flags & ts.SymbolFlags.Alias;
      const lines = describe(isAlias ? checker.getAliasedSymbol(exported) : exported);
      return [exported.name, ...lines].join("\n  ");
    });
    return `${blocks.sort().join("\n")}\n`;
  };
}
