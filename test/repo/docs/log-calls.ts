/**
 * Finds every event that src can log, with its levels and fields.
 *
 * It asks the compiler for the type of the event's name, so it also finds names that come from a
 * variable, a table or a template, such as `${what}-started`. A name that could be any string is an
 * error.
 */
import { join, relative } from "node:path";

import ts from "typescript";

import { root, sourceFiles } from "../tidy/tree.ts";

const levels: ReadonlySet<string> = new Set(["debug", "info", "warn", "error", "fatal"]);

export interface LogEvent {
  readonly levels: ReadonlySet<string>;
  /** Undefined if the compiler doesn't know the names of the fields. */
  readonly fields: ReadonlySet<string> | undefined;
}

/** Returns every event, by name. */
export function findLogEvents(): ReadonlyMap<string, LogEvent> {
  const config = ts.readConfigFile(join(root, "tsconfig.json"), (path) => ts.sys.readFile(path));
  const { options } = ts.parseJsonConfigFileContent(config.config, ts.sys, root);
  const paths = sourceFiles().map((path) => join(root, path));
  const program = ts.createProgram(paths, options);
  const checker = program.getTypeChecker();
  const events = new Map<string, LogEvent>();
  for (const source of program.getSourceFiles()) {
    const file = relative(root, source.fileName);
    if (!file.startsWith("src/")) continue;
    const visit = (node: ts.Node): void => {
      ts.forEachChild(node, visit);
      const call = logCall(node, checker);
      if (call === undefined) return;
      const fields = fieldsOf(call.fields, checker);
      for (const name of textsOf(call.event, checker)) {
        const known = events.get(name) ?? { levels: new Set(), fields: new Set() };
        events.set(name, {
          levels: new Set([...known.levels, call.level]),
          fields: known.fields && fields && new Set([...known.fields, ...fields]),
        });
      }
    };
    // The logger itself only passes on the events of its callers.
    if (file !== "src/observability/process-logger.ts") visit(source);
  }
  return events;
}

interface LogCall {
  readonly level: string;
  readonly fields: ts.Expression;
  readonly event: ts.Expression;
}

/** Recognizes a call of a Logger method, whatever the variable is called. */
function logCall(node: ts.Node, checker: ts.TypeChecker): LogCall | undefined {
  if (!ts.isCallExpression(node) || !ts.isPropertyAccessExpression(node.expression)) {
    return undefined;
  }
  const level = node.expression.name.text;
  const [fields, event] = node.arguments;
  if (!levels.has(level) || fields === undefined || event === undefined) return undefined;
  const parameters = checker.getResolvedSignature(node)?.parameters.map(({ name }) => name);
  return parameters?.join() === "fields,event" ? { level, fields, event } : undefined;
}

function fieldsOf(expression: ts.Expression, checker: ts.TypeChecker): string[] | undefined {
  const isVague = (part: ts.Expression): boolean =>
    (checker.getTypeAtLocation(part).flags & ts.TypeFlags.NonPrimitive) !== 0;
  const parts = ts.isObjectLiteralExpression(expression) ? expression.properties : [];
  const spreads = parts.flatMap((part) => (ts.isSpreadAssignment(part) ? [part.expression] : []));
  if ([expression, ...spreads].some(isVague)) return undefined;
  const type = checker.getTypeAtLocation(expression);
  const kinds = type.isUnion() ? type.types : [type];
  return kinds.flatMap((kind) => kind.getProperties().map(({ name }) => name));
}

/** Returns every text that an expression can have. */
function textsOf(expression: ts.Expression, checker: ts.TypeChecker): string[] {
  if (ts.isTemplateExpression(expression)) {
    let texts = [expression.head.text];
    for (const span of expression.templateSpans) {
      const parts = textsOf(span.expression, checker);
      texts = texts.flatMap((text) => parts.map((part) => text + part + span.literal.text));
    }
    return texts;
  }
  const type = checker.getTypeAtLocation(expression);
  const kinds = type.isUnion() ? type.types : [type];
  return kinds.map((kind) => {
    if (kind.isStringLiteral()) return kind.value;
    const place = `${relative(root, expression.getSourceFile().fileName)}: ${expression.getText()}`;
    throw new Error(`This event's name could be any text: ${place}`);
  });
}
