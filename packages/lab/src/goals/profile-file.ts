import { stringify } from "yaml";
import { settingText } from "./combine-goals.ts";
import { scopes, type GoalSetting, type Scope } from "./goal-settings.ts";
import { byScope } from "./settings.ts";

/**
 * Formats settings as a configuration file. Conditional settings, and those that the format cannot
 * express, become comments. JSON omits conditional settings.
 */
export function profileFile(
  settings: readonly GoalSetting[],
  format: "properties" | "spring" | "json",
): string {
  const values = byScope(settings.filter(({ when }) => when === undefined));
  if (format === "json") return JSON.stringify(values, undefined, 2);
  if (format === "properties") {
    return scopes
      .flatMap((scope) => section(settings, scope))
      .join("\n")
      .trimEnd();
  }

  const clientScopes: readonly Scope[] = ["producer", "consumer", "streams"];
  const kafka = Object.fromEntries(
    clientScopes
      .filter((clientScope) => Object.keys(values[clientScope]).length > 0)
      .map((clientScope) => [clientScope, { properties: values[clientScope] }]),
  );
  const comments = settings
    .filter(({ scope, when }) => !clientScopes.includes(scope) || when !== undefined)
    .map((setting) => `# ${setting.scope}: ${withCondition(setting)}`);

  return [stringify({ spring: { kafka } }).trimEnd(), ...comments].join("\n");
}

/** Formats a setting as a properties line, which is commented out if the setting is conditional. */
export function propertyLine(setting: GoalSetting): string {
  return `${setting.when === undefined ? "" : "# "}${withCondition(setting)}`;
}

function section(settings: readonly GoalSetting[], targetScope: Scope): string[] {
  const lines = settings.filter(({ scope }) => scope === targetScope).map(propertyLine);
  return lines.length === 0 ? [] : [`# ${targetScope}`, ...lines, ""];
}

function withCondition(setting: GoalSetting): string {
  return settingText(setting) + (setting.when === undefined ? "" : `, if ${setting.when}`);
}
