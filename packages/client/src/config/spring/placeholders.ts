import { javaSystemProperty } from "@naru/runtime/node";
import { invalidProperty, type Sources, type SpringProperty } from "./property-source.ts";
import { randomValue } from "./random-values.ts";

/** Bounds the work for one value, and so detects circular references. */
const LOOKUPS_MAX = 500;
/** Spring matches other spellings only for a placeholder that is written in this form. */
const CANONICAL_NAME = /^[a-z\d][a-z\d-]*(?:\.[a-z\d][a-z\d-]*|\[[^\]]+\])*$/;

/** Replaces `${NAME}` and `${NAME:default}`. Throws a ConfigError if one has no value. */
export function resolveValue(property: SpringProperty, sources: Sources): string {
  let lookups = 0;
  const resolve = (text: string): string => {
    const begin = text.indexOf("${");
    if (begin < 0) return text;
    const end = indexOutsideBraces(text, "}", begin + 2);
    if (end < 0) throw invalidProperty(property, "a placeholder has no closing brace.");

    const head =
      text[begin - 1] === "\\"
        ? text.slice(0, begin - 1) + text.slice(begin, end + 1)
        : text.slice(0, begin) + valueOf(text.slice(begin + 2, end));
    return head + resolve(text.slice(end + 1));
  };

  const valueOf = (inner: string): string => {
    const colon = indexOutsideBraces(inner, ":", 0);
    const name = resolve(colon < 0 ? inner : inner.slice(0, colon));
    lookups += 1;
    if (lookups > LOOKUPS_MAX) {
      throw invalidProperty(property, `\${${name}} is a circular placeholder reference.`);
    }

    const found = lookUp(name, sources) ?? (colon < 0 ? undefined : inner.slice(colon + 1));
    if (found === undefined) throw invalidProperty(property, missingValueMessage(name));
    return resolve(found);
  };

  return resolve(property.value);
}

/** Resolves a comma-separated value to its items. An absent property has none. */
export function resolveList(property: SpringProperty | undefined, sources: Sources): string[] {
  const items = property === undefined ? [] : resolveValue(property, sources).split(",");
  return items.map((item) => item.trim()).filter((item) => item !== "");
}

function lookUp(name: string, sources: Sources): string | undefined {
  const isCanonical = CANONICAL_NAME.test(name);
  for (const source of sources) {
    const found = isCanonical ? source.find(name) : source.findExact(name);
    if (found !== undefined) return found.value;
  }
  if (name.startsWith("random.")) return randomValue(name.slice("random.".length));
  return javaSystemProperty(name);
}

function missingValueMessage(name: string): string {
  const advice = name.startsWith("random.")
    ? "Write the range as random.int(max) or random.int[min,max]."
    : `Pass { env: process.env } and set it, or write a default: \${${name}:...}.`;
  return `found no value for \${${name}}. ${advice}`;
}

function indexOutsideBraces(text: string, wanted: string, start: number): number {
  let depth = 0;
  for (let index = start; index < text.length; index += 1) {
    if (depth === 0 && text[index] === wanted) return index;
    if (text[index] === "{") depth += 1;
    else if (text[index] === "}") depth -= 1;
  }
  return -1;
}
