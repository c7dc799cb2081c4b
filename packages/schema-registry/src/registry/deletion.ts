import { quoted } from "../formats/invalid-schema-error.ts";
import { reject } from "../registry-error.ts";
import type { Change } from "../store/fenced-writer.ts";
import type { RegistryState, StoredVersion } from "../store/registry-state.ts";
import {
  maxIdRecord,
  settingRecord,
  versionRecord,
  versionTombstone,
  type SchemaRecord,
} from "../store/schema-records.ts";
import { requireWritable } from "./settings.ts";
import {
  LATEST,
  referrersOf,
  requireSubject,
  requireVersion,
  visibleVersions,
} from "./versions.ts";

interface Deletion {
  readonly subject: string;
  readonly isPermanent: boolean;
}

const SOFT_DELETE_FIRST_TEXT = "must be soft-deleted before it can be deleted permanently.";
const ALREADY_DELETED_TEXT = "is already soft-deleted. Delete it permanently to remove it.";

/** Deletes all versions of a subject, and returns their numbers. */
export function deleteSubject(state: RegistryState, deletion: Deletion): Change<number[]> {
  const { subject, isPermanent } = deletion;
  const all = requireSubject(state, subject, { deleted: true });
  const live = visibleVersions(all);
  if (isPermanent && live.length > 0)
    reject("SUBJECT_NOT_SOFT_DELETED", `Subject ${quoted(subject)} ${SOFT_DELETE_FIRST_TEXT}`);
  if (!isPermanent && live.length === 0)
    reject("SUBJECT_SOFT_DELETED", `Subject ${quoted(subject)} ${ALREADY_DELETED_TEXT}`);
  const targets = isPermanent ? all : live;
  return {
    records: deletionRecords(state, targets, deletion),
    result: targets.map(({ version }) => version),
  };
}

/** Deletes one version, and returns its number. */
export function deleteVersion(
  state: RegistryState,
  version: number,
  deletion: Deletion,
): Change<number> {
  const { subject, isPermanent } = deletion;
  const target = requireVersion(
    requireSubject(state, subject, { deleted: isPermanent || version !== LATEST }),
    version,
  );
  const name = `Version ${target.version} of ${quoted(subject)}`;
  if (isPermanent && !target.deleted)
    reject("VERSION_NOT_SOFT_DELETED", `${name} ${SOFT_DELETE_FIRST_TEXT}`);
  if (!isPermanent && target.deleted)
    reject("VERSION_SOFT_DELETED", `${name} ${ALREADY_DELETED_TEXT}`);
  return { records: deletionRecords(state, [target], deletion), result: target.version };
}

/** Returns the records that purge soft-deleted versions before an import. */
export function clearForImport(state: RegistryState, subject: string | undefined): SchemaRecord[] {
  const versions = subject === undefined ? state.allVersions() : state.versions(subject);
  if (visibleVersions(versions).length > 0)
    reject(
      "NOT_PERMITTED",
      "IMPORT mode requires an empty registry or subject. Delete the schemas, or add force=true.",
    );
  return versions.length === 0 ? [] : tombstones(state, versions);
}

function deletionRecords(
  state: RegistryState,
  targets: readonly StoredVersion[],
  { subject, isPermanent }: Deletion,
): SchemaRecord[] {
  requireWritable(state, subject);
  if (!isPermanent) {
    requireUnreferenced(targets, visibleVersions(referrersOf(state, targets)));
    return targets.map((target) => versionRecord({ ...target, deleted: true }));
  }
  const settings =
    targets.length === state.versions(subject).length ? (["CONFIG", "MODE"] as const) : [];
  return [
    ...tombstones(state, targets),
    ...settings.map((keytype) => settingRecord(keytype, subject, undefined)),
  ];
}

function tombstones(state: RegistryState, targets: readonly StoredVersion[]): SchemaRecord[] {
  requireUnreferenced(targets, referrersOf(state, targets));
  return [maxIdRecord(state.maxId), ...targets.map(versionTombstone)];
}

function requireUnreferenced(
  targets: readonly StoredVersion[],
  referrers: readonly StoredVersion[],
): void {
  const other = referrers.find((referrer) => !targets.includes(referrer));
  if (other === undefined) return;
  reject(
    "STILL_REFERENCED",
    `Version ${other.version} of ${quoted(other.subject)} references this schema. ` +
      `Delete that version ${other.deleted ? "permanently " : ""}first.`,
  );
}
