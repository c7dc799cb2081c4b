import {
  elementsOf,
  invalidProperty,
  relaxedName,
  type PropertySource,
  type Sources,
  type SpringProperty,
} from "./property-source.ts";
import { PASS_THROUGH_KEYS, knownPaths } from "./spring-keys.ts";

const SECTION = /^(?:producer|consumer|admin|streams|listener|template|retry|jaas)$/;

/**
 * Returns the settings below `spring.kafka` by canonical path, such as `producer.batch-size`.
 * Each comes from the first source that has it.
 */
export function springSettings(sources: Sources): Map<string, SpringProperty> {
  const byName = new Map<string, [string, SpringProperty]>();
  for (const source of sources.toReversed()) {
    for (const property of source.properties) {
      const path = pathOf(property.name, source);
      if (path === undefined) continue;
      // A variable does not distinguish `retry.topic.max-delay` from `retry.topic.max.delay`.
      const name = PASS_THROUGH_KEYS.test(path) ? flattenName(path) : path;
      byName.set(name, [path, canonicalProperty(path, property, source)]);
    }
  }
  return new Map(byName.values());
}

/** Joins the items of a list, and lets the canonical spelling win within one document. */
function canonicalProperty(
  path: string,
  property: SpringProperty,
  source: PropertySource,
): SpringProperty {
  if (!knownPaths.includes(path)) return property;
  const found = source.findList(`spring.kafka.${path}`);
  const index = indexOf(property.name);
  if (index > 0 && source.find(`spring.kafka.${path}[${index - 1}]`) === undefined) {
    throw invalidProperty(property, `the list has no item ${index - 1}. Number its items from 0.`);
  }
  return found ?? property;
}

function indexOf(name: string): number {
  return Number(/[[_.](\d+)[\]_]?$/.exec(name)?.[1] ?? -1);
}

function pathOf(name: string, { isEnvironment }: PropertySource): string | undefined {
  const isVariable = isEnvironment && !name.includes(".");
  const [spring = "", kafka = "", ...elements] = isVariable
    ? name.toLowerCase().split("_")
    : elementsOf(name);
  if (flattenName(spring) !== "spring" || flattenName(kafka) !== "kafka" || elements.length === 0)
    return undefined;
  const section = SECTION.test(flattenName(elements[0]!)) ? [flattenName(elements.shift()!)] : [];
  if (elements.length > 1 && flattenName(elements[0]!) === "properties") {
    return [...section, "properties", ...elements.slice(1)].join(".");
  }
  if (isVariable) return knownPath([...section, elements.join("-")].join("."), flattenName);
  return knownPath([...section, ...elements].join("."), relaxedName);
}

/** Returns the canonical spelling of a path without its list index, if the path is known. */
function knownPath(path: string, normalize: (name: string) => string): string {
  const normalized = normalize(path.replace(/(?<=servers)[.-]\d+-?$/i, ""));
  return knownPaths.find((known) => normalize(known) === normalized) ?? path;
}

function flattenName(name: string): string {
  return relaxedName(name).replaceAll(".", "");
}
