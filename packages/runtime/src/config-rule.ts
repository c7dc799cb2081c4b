import type { ConfigRule } from "./config-definition.ts";

/** A parsed configuration value of any type. */
export type AnyConfigValue = boolean | number | string | readonly string[];

/** A parsed value, and its text as Kafka would format it. */
interface ParsedValue {
  readonly value: AnyConfigValue;
  readonly text: string;
}

const replicaListFormat = "[partitionId]:[brokerId],[partitionId]:[brokerId],...";

/** Returns Kafka's error message if a value violates a rule, or undefined if it is valid. */
export function ruleViolation(
  key: string,
  rule: ConfigRule,
  parsed: ParsedValue,
): string | undefined {
  switch (rule.kind) {
    case "range":
      return checkRange(key, rule, parsed);
    case "one-of":
      return checkOneOf(key, rule, parsed.text);
    case "list-of":
      return checkListOf(key, rule, parsed.text);
    case "non-empty":
      return checkNonEmpty(key, parsed);
    case "replica-list":
      return checkReplicaList(key, parsed.text);
  }
}

type RuleOf<Kind extends ConfigRule["kind"]> = ConfigRule & { readonly kind: Kind };

function invalidValueMessage(key: string, value: string, rule: string): string {
  return `Invalid value ${value} for configuration ${key}: ${rule}`;
}

function emptyValueMessage(key: string, allowed: string): string {
  return `Configuration '${key}' must not be empty. Valid values include: ${allowed}`;
}

function checkRange(key: string, rule: RuleOf<"range">, parsed: ParsedValue): string | undefined {
  const { value, text } = parsed;
  if (typeof value !== "number" || value === rule.or) return undefined;
  const { min = Number.NEGATIVE_INFINITY, max = Number.POSITIVE_INFINITY, or } = rule;
  // Kafka accepts NaN, which is neither below nor above a limit.
  if (!(value < min || value > max)) return undefined;
  if (or !== undefined) {
    return invalidValueMessage(
      key,
      text,
      `Value must be between ${min} and ${max} or equal to ${or}`,
    );
  }
  const bound = value < min ? `at least ${min}` : `no more than ${max}`;
  return invalidValueMessage(key, text, `Value must be ${bound}`);
}

function checkOneOf(key: string, rule: RuleOf<"one-of">, text: string): string | undefined {
  const normalized = rule.ignoreCase ? text.toUpperCase() : text;
  if (rule.values.includes(normalized)) return undefined;
  const note = rule.ignoreCase ? " (case insensitive)" : "";
  return invalidValueMessage(key, text, `String must be one of${note}: ${rule.values.join(", ")}`);
}

function checkListOf(key: string, rule: RuleOf<"list-of">, text: string): string | undefined {
  if (text === "") {
    return rule.nonEmpty ? emptyValueMessage(key, `[${rule.values.join(", ")}]`) : undefined;
  }
  const invalidItem = text.split(",").find((item) => !rule.values.includes(item));
  if (invalidItem === undefined) return undefined;
  return invalidValueMessage(key, invalidItem, `String must be one of: ${rule.values.join(", ")}`);
}

function checkNonEmpty(key: string, { value, text }: ParsedValue): string | undefined {
  if (text !== "") return undefined;
  return typeof value === "string"
    ? invalidValueMessage(key, text, "String must be non-empty")
    : emptyValueMessage(key, "any non-empty value");
}

function checkReplicaList(key: string, text: string): string | undefined {
  const items = text === "" ? [] : text.split(",");
  if (text === "*" || items.every((item) => /^\d+:\d+$/.test(item))) return undefined;
  const requirement = `${key} must be the literal '*' or a list of replicas in the following format: `;
  return invalidValueMessage(key, `[${items.join(", ")}]`, requirement + replicaListFormat);
}
