import type { ASTNode } from "@marcbachmann/cel-js";
import { nearestKey } from "@naru/config";
import { celEnvironment, recordFields } from "./record-filter.ts";

const LENGTH_MAX = 4_000;
/** Matches strings and comments, which are skipped, and the operators that split an expression. */
const TOKEN = /("""|'''|["'])(?:\\.|[^\\])*?\1|\/\/[^\n]*|&&|\|\||[?()[\]{}]/gs;
const macros = ["all", "exists", "exists_one", "map", "filter", "bind"];
const definitions = celEnvironment.getDefinitions();
const knownNames = {
  field: Object.keys(recordFields),
  variable: definitions.variables.map(({ name }) => name),
  function: [...definitions.functions.map(({ name }) => name), ...macros, "has"],
};

/** Returns all errors in a CEL expression, each with its column and the closest known name. */
export function filterErrors(expression: string): string[] {
  if (expression.length > LENGTH_MAX)
    return [`The expression has ${expression.length} characters, expected at most ${LENGTH_MAX}.`];
  return errorsOf(expression);
}

/** The CEL library stops at the first error, so each condition is also checked separately. */
function errorsOf(expression: string): string[] {
  const { error, type } = celEnvironment.check(expression);
  const inner = error === undefined ? [] : conditionsOf(expression).flatMap(errorsOf);
  if (inner.length > 0) return inner;
  const errors =
    error?.name === "ParseError"
      ? []
      : unknownNames(celEnvironment.parse(expression).ast, knownNames.variable);
  if (errors.length > 0) return errors;
  if (error !== undefined) return [`Column ${(error.range?.start ?? 0) + 1}: ${error.summary}.`];
  return ["bool", "dyn"].includes(type!)
    ? []
    : [
        `Column ${expression.search(/\S/) + 1}: found a value of type ${type}, expected true or false.`,
      ];
}

/** Returns the operands of the outermost `&&` and `||`, padded to keep their columns. */
function conditionsOf(expression: string, { isUnwrapped = false } = {}): string[] {
  const part = (from: number, to: number): string => expression.slice(from, to).padStart(to);
  const tokens = outerTokens(expression);
  // `?` has lower precedence than `&&` and `||`, so a conditional cannot be split at them.
  if (tokens.some(([token]) => token === "?")) return [];
  const splitPoints = tokens
    .filter(([token]) => token === "&&" || token === "||")
    .map(({ index }) => index);
  if (splitPoints.length > 0)
    return [...splitPoints, expression.length].map((to, at) =>
      part(at === 0 ? 0 : splitPoints[at - 1]! + 2, to),
    );
  const isInBrackets = !isUnwrapped && tokens.length === 2 && /^\s*\(.*\)\s*$/s.test(expression);
  return isInBrackets
    ? conditionsOf(part(tokens[0]!.index + 1, tokens[1]!.index), { isUnwrapped: true })
    : [];
}

/** Returns the tokens outside all brackets. */
function outerTokens(expression: string): RegExpExecArray[] {
  let depth = 0;
  return [...expression.matchAll(TOKEN)].filter(([token]) => {
    if (")]}".includes(token)) depth -= 1;
    const isOuter = depth === 0;
    if ("([{".includes(token)) depth += 1;
    return isOuter;
  });
}

function unknownNames(node: ASTNode, variables: readonly string[]): string[] {
  if (node.op === "id") return unknownNameErrors("variable", node.args, node.start, variables);
  const children = [node.args]
    .flat(2)
    .filter((each): each is ASTNode => typeof each === "object" && each !== null && "op" in each);
  // The first argument of a macro declares a local variable.
  const bound = node.op === "rcall" && macros.includes(node.args[0]) ? node.args[2][0] : undefined;
  const inner = bound?.op === "id" ? [...variables, bound.args] : variables;
  return [...children.flatMap((child) => unknownNames(child, inner)), ...nodeErrors(node)];
}

function nodeErrors(node: ASTNode): string[] {
  if (node.op === "call") return unknownNameErrors("function", node.args[0], node.start);
  if (node.op === "rcall") return unknownNameErrors("function", node.args[0], node.args[1].end + 1);
  const isField = node.op === "." && node.args[0].args === "record";
  return isField ? unknownNameErrors("field", node.args[1], node.args[0].end + 1) : [];
}

function unknownNameErrors(
  kind: keyof typeof knownNames,
  name: string,
  at: number,
  names: readonly string[] = knownNames[kind],
): string[] {
  if (names.includes(name)) return [];
  const nearest = nearestKey(name, names);
  const fieldsHint =
    kind === "function"
      ? ""
      : ` Available fields: ${knownNames.field.map((field) => `record.${field}`).join(", ")}.`;
  return [
    `Column ${at + 1}: unknown ${kind} ` +
      `'${name}'.${nearest === undefined ? fieldsHint : ` Did you mean '${nearest}'?`}`,
  ];
}
