import { quoted } from "../formats/invalid-schema-error.ts";
import { reject } from "../registry-error.ts";
import type { RegistryState } from "../store/registry-state.ts";
import type { SubjectConfig } from "../store/schema-records.ts";

export const compatibilityLevels = [
  "NONE",
  "BACKWARD",
  "BACKWARD_TRANSITIVE",
  "FORWARD",
  "FORWARD_TRANSITIVE",
  "FULL",
  "FULL_TRANSITIVE",
] as const;
export const modes = ["READWRITE", "READONLY", "READONLY_OVERRIDE", "IMPORT"] as const;

/** Returns the configuration that applies to a subject. Unset fields have their global value. */
export function configOf(
  { configs }: RegistryState,
  subject: string | undefined,
): SubjectConfig & { compatibilityLevel: string } {
  return { compatibilityLevel: "BACKWARD", ...configs.get(undefined), ...configs.get(subject) };
}

/** Returns the fields set on a subject, plus the compatibility level, which clients require. */
export function ownConfigOf(state: RegistryState, subject: string | undefined): SubjectConfig {
  const { compatibilityLevel } = configOf(state, subject);
  return { compatibilityLevel, ...state.configs.get(subject) };
}

/** Returns the mode that applies to a subject. */
export function modeOf(state: RegistryState, subject: string | undefined): string {
  const global = state.modes.get(undefined)?.mode ?? "READWRITE";
  return global === "READONLY_OVERRIDE" ? global : (state.modes.get(subject)?.mode ?? global);
}

/** Rejects the request unless the mode allows changes. */
export function requireWritable(state: RegistryState, subject: string | undefined): void {
  const mode = modeOf(state, subject);
  if (mode === "READWRITE" || mode === "IMPORT") return;
  const scope = subject === undefined ? "The registry" : `Subject ${quoted(subject)}`;
  reject("NOT_PERMITTED", `${scope} is in ${mode} mode. Set the mode to READWRITE first.`);
}
