import { profileCondition } from "./activation.ts";
import { resolveList } from "./placeholders.ts";
import { findFirst, invalidProperty, type Sources } from "./property-source.ts";

const ACTIVE = "spring.profiles.active";
const INCLUDE = "spring.profiles.include";
const DEFAULT = "spring.profiles.default";

/** Returns the profiles that apply, with the members of their groups. Later ones win. */
export function activeProfiles(sources: Sources, explicit: readonly string[]): string[] {
  const listOf = (name: string): string[] => resolveList(findFirst(sources, name), sources);
  const included = sources.flatMap((source) => resolveList(source.findList(INCLUDE), sources));
  const namedProfiles = [...included, ...(explicit.length > 0 ? explicit : listOf(ACTIVE))];
  const defaults = findFirst(sources, DEFAULT) === undefined ? ["default"] : listOf(DEFAULT);
  const profiles = new Set<string>();
  const add = (profile: string): void => {
    if (profiles.has(profile)) return;
    profiles.add(profile);
    listOf(`spring.profiles.group.${profile}`).forEach(add);
  };
  (namedProfiles.length > 0 ? namedProfiles : defaults).forEach(add);
  return [...profiles];
}

/** Rejects a document that selects profiles although it depends on one, as Spring Boot does. */
export function checkProfileSelection(
  documents: Sources,
  { isProfileSpecific }: { readonly isProfileSpecific: boolean },
): void {
  const dependent = documents.filter((each) => isProfileSpecific || profileCondition(each));
  for (const name of [ACTIVE, INCLUDE, DEFAULT]) {
    const property = findFirst(dependent, name);
    if (property === undefined) continue;
    throw invalidProperty(
      property,
      `${name} is not allowed in a profile-specific document. Move it, or use spring.profiles.group.`,
    );
  }
}
