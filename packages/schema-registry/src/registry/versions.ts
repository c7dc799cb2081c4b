import { quoted } from "../formats/invalid-schema-error.ts";
import { reject } from "../registry-error.ts";
import type { RegistryState, StoredVersion } from "../store/registry-state.ts";

/** The version number that stands for the highest version. */
export const LATEST = -1;

/** Selects soft-deleted versions in addition to live ones, or instead of them. */
export interface Visibility {
  readonly deleted?: boolean;
  readonly deletedOnly?: boolean;
}

/** Filters versions. By default, only live versions remain. */
export function visibleVersions(
  versions: readonly StoredVersion[],
  { deleted, deletedOnly }: Visibility = {},
): StoredVersion[] {
  return versions.filter((each) => (deletedOnly ? each.deleted : deleted || !each.deleted));
}

/** Returns a subject's versions, and rejects the request if there are none. */
export function requireSubject(
  state: RegistryState,
  subject: string,
  visibility?: Visibility,
): StoredVersion[] {
  const versions = visibleVersions(state.versions(subject), visibility);
  return versions.length > 0
    ? versions
    : reject("SUBJECT_NOT_FOUND", `Subject ${quoted(subject)} does not exist.`);
}

/** Returns a numbered version or the latest one, and rejects the request if it is missing. */
export function requireVersion(versions: readonly StoredVersion[], version: number): StoredVersion {
  return (
    versions.findLast((each) => version === LATEST || each.version === version) ??
    reject(
      "VERSION_NOT_FOUND",
      `The subject has no version ${version === LATEST ? "that is not deleted" : version}.`,
    )
  );
}

/** Returns the versions that directly reference any of the targets. */
export function referrersOf(
  state: RegistryState,
  targets: readonly StoredVersion[],
): StoredVersion[] {
  const targetSet = new Set<StoredVersion | undefined>(targets);
  return state
    .allVersions()
    .filter(({ references }) => references?.some((each) => targetSet.has(state.version(each))));
}
