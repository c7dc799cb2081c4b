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

/** Returns the subject's configuration, or else the global one. Only the level is inherited. */
export function configOf(
  { configs }: RegistryState,
  subject: string | undefined,
): SubjectConfig & { compatibilityLevel: string } {
  const global = configs.get(undefined);
  return {
    compatibilityLevel: global?.compatibilityLevel ?? "BACKWARD",
    ...(configs.get(subject) ?? global),
  };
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
