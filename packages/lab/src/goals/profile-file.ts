import { stringify } from "yaml";
import { settingText } from "./combine-goals.ts";
import { scopes, type GoalSetting, type Scope } from "./goal-settings.ts";
import { byScope } from "./settings.ts";

/**
 * Formats settings as a configuration file. Conditional settings, and those that the format cannot
 * express, become comments. JSON omits conditional settings and cautions.
 */
export function profileFile(
  settings: readonly GoalSetting[],
  format: "properties" | "spring" | "json",
): string {
  if (format === "json")
    return JSON.stringify(byScope(settings.filter(({ when }) => when === undefined)), undefined, 2);
  if (format === "properties") {
    return scopes
      .flatMap((scope) => section(settings, scope))
      .join("\n")
      .trimEnd();
  }

  // Naru's streams read Spring files too, so a setting that only Java supports is a comment.
  const clientScopes: readonly Scope[] = ["producer", "consumer", "streams"];
  const active = settings.filter(
    ({ scope, when, isJavaOnly }) =>
      clientScopes.includes(scope) && when === undefined && !isJavaOnly,
  );
  const values = byScope(active);
  const kafka = Object.fromEntries(
    clientScopes
      .filter((clientScope) => Object.keys(values[clientScope]).length > 0)
      .map((clientScope) => [clientScope, { properties: values[clientScope] }]),
  );
  const comments = settings
    .filter((setting) => !active.includes(setting))
    .map((setting) => `# ${setting.scope}: ${withCondition(setting)}`);
  const cautions = cautionLines(settings).map((line) => `# ${line}`);

  return [stringify({ spring: { kafka } }).trimEnd(), ...comments, ...cautions].join("\n");
}

/** Returns one line for each setting that has a caution. */
export function cautionLines(settings: readonly GoalSetting[]): string[] {
  return settings.flatMap(({ key, caution }) =>
    caution === undefined ? [] : `${key}: ${caution}`,
  );
}

/** Formats a setting and its caution as properties. A conditional setting is commented out. */
export function propertyLines(setting: GoalSetting): string[] {
  const line = `${setting.when === undefined ? "" : "# "}${withCondition(setting)}`;
  return setting.caution === undefined ? [line] : [`# ${setting.caution}`, line];
}

function section(settings: readonly GoalSetting[], targetScope: Scope): string[] {
  const lines = settings.filter(({ scope }) => scope === targetScope).flatMap(propertyLines);
  return lines.length === 0 ? [] : [`# ${targetScope}`, ...lines, ""];
}

function withCondition(setting: GoalSetting): string {
  return settingText(setting) + (setting.when === undefined ? "" : `, if ${setting.when}`);
}
