import { schemaTypes } from "../formats/parse-schema.ts";
import { legacyGuid, schemaGuid, uuidOf } from "../node/schema-guid.ts";
import {
  MAX_ID_SUBJECT,
  maxIdRecord,
  parseObject,
  settingRecord,
  versionRecord,
  versionTombstone,
  type SchemaRecord,
  type SchemaVersion,
  type SubjectConfig,
} from "./schema-records.ts";

/** A version as it was replayed. */
export interface StoredVersion extends SchemaVersion {
  readonly guid: string;
}

interface RecordKey {
  readonly keytype?: string;
  readonly subject?: string;
  readonly version?: number;
}

/** The contents of the registry, replayed from the schemas topic. */
export class RegistryState {
  /** Configurations and modes by subject. The global one has the key undefined. */
  readonly configs = new Map<string | undefined, SubjectConfig>();
  readonly modes = new Map<string | undefined, { readonly mode?: string }>();
  /** The highest id ever seen, including deleted schemas, skipped records and aborted writes. */
  maxId = 0;
  /** Increases with every change. */
  revision = 0;
  readonly #subjects = new Map<string, Map<number, StoredVersion>>();
  /** Versions by id and by guid. */
  readonly #versionsById = new Map<number | string, Set<StoredVersion>>();
  readonly #abortedKeys = new Set<string>();
  /** Maps Naru's encoding of a key to the other encodings that other registries have written. */
  readonly #alternateKeys = new Map<string, Set<string>>();

  subjects(): string[] {
    return [...this.#subjects.keys()].sort();
  }

  /** Returns a subject's versions in ascending order, including soft-deleted ones. */
  versions(subject: string): StoredVersion[] {
    return [...(this.#subjects.get(subject)?.values() ?? [])].sort((a, b) => a.version - b.version);
  }

  /** Returns the versions of all subjects. */
  allVersions(): StoredVersion[] {
    return this.subjects().flatMap((subject) => this.versions(subject));
  }

  version({ subject, version }: { subject: string; version: number }): StoredVersion | undefined {
    return this.#subjects.get(subject)?.get(version);
  }

  /** Returns the versions with an id or a guid. */
  versionsWithId(idOrGuid: number | string): StoredVersion[] {
    return [...(this.#versionsById.get(idOrGuid) ?? [])];
  }

  /** Applies a committed record. Throws if the record is malformed or not supported. */
  replay(record: SchemaRecord): void {
    const value = record.value === null ? undefined : parseObject(record.value);
    // Reserves the id even if the record is skipped, because topic data may already use it.
    this.#raiseMaxId(value?.["id"]);
    const key: RecordKey = parseObject(record.key);
    const { keytype, subject } = key;
    if (subject?.startsWith(":.")) throw new Error("schema contexts are not supported");
    this.revision += 1;
    this.#abortedKeys.delete(record.key);
    if (keytype === "SCHEMA") this.#replayVersion(key as Required<RecordKey>, value);
    else if (keytype === "CONFIG" || keytype === "MODE") this.#replaySetting(key, value);
    else return value && this.#replayDeletion(key, value);
    const ownKey = this.#currentRecord(key).key;
    if (ownKey !== record.key)
      this.#alternateKeys.set(
        ownKey,
        (this.#alternateKeys.get(ownKey) ?? new Set<string>()).add(record.key),
      );
  }

  /** Tracks a record of an aborted transaction, which a `read_uncommitted` registry would apply. */
  replayAborted({ key, value }: SchemaRecord): void {
    const { keytype = "" }: RecordKey = parseObject(key);
    if (["SCHEMA", "CONFIG", "MODE"].includes(keytype)) this.#abortedKeys.add(key);
    if (value !== null) this.#raiseMaxId(parseObject(value)["id"]);
  }

  /**
   * Returns the records to write for a change, preceded by records that undo any aborted ones. A
   * tombstone is repeated for each encoding of its key, so that compaction removes all earlier
   * values.
   */
  withRepairs(records: readonly SchemaRecord[]): SchemaRecord[] {
    const repairs = Array.from(this.#abortedKeys, (key) => ({
      ...this.#currentRecord(parseObject(key)),
      key,
    }));
    const extraTombstones = records.flatMap(({ key, value }) =>
      value === null
        ? Array.from(this.#alternateKeys.get(key) ?? [], (key) => ({ key, value }))
        : [],
    );
    return [...repairs, ...records, ...extraTombstones];
  }

  #currentRecord(key: RecordKey): SchemaRecord {
    const { keytype, subject } = key;
    if (subject === MAX_ID_SUBJECT) return maxIdRecord(this.maxId);
    if (keytype === "CONFIG") return settingRecord(keytype, subject, this.configs.get(subject));
    if (keytype === "MODE") return settingRecord(keytype, subject, this.modes.get(subject));
    const stored = this.version(key as Required<RecordKey>);
    return stored === undefined
      ? versionTombstone(key as Required<RecordKey>)
      : versionRecord(stored);
  }

  #replayVersion({ subject, version }: Required<RecordKey>, value: object | undefined): void {
    if (value === undefined) return this.#remove({ subject, version });

    const parsed = {
      schemaType: "AVRO",
      deleted: false,
      ...value,
      subject,
      version,
    } as SchemaVersion;
    const isValid =
      [subject, parsed.schema].every((text) => typeof text === "string") &&
      [version, parsed.id].every(Number.isInteger);
    if (!isValid || !schemaTypes.includes(parsed.schemaType))
      throw new Error("the schema record is incomplete or has an unknown type");

    const [existingVersion] = this.#versionsById.get(parsed.id) ?? [];
    if (existingVersion !== undefined && existingVersion.schema !== parsed.schema)
      throw new Error(`id ${parsed.id} already belongs to another schema`);
    const guid =
      parsed.md5 === undefined ? schemaGuid(parsed) : uuidOf(Buffer.from(parsed.md5, "base64"));
    this.#put({
      ...parsed,
      references: parsed.references?.length ? parsed.references : undefined,
      guid,
    });
  }

  #replaySetting(
    { keytype, subject }: RecordKey,
    value: Record<string, unknown> | undefined,
  ): void {
    const settings = keytype === "CONFIG" ? this.configs : this.modes;
    const { subject: _subject, offset: _offset, ts: _ts, maxId, ...fields } = value ?? {};
    if (subject === MAX_ID_SUBJECT) this.#raiseMaxId(maxId);
    else if (value === undefined) settings.delete(subject);
    else settings.set(subject, fields);
  }

  #replayDeletion({ keytype, subject }: RecordKey, value: Record<string, unknown>): void {
    for (const stored of subject === undefined ? this.allVersions() : this.versions(subject)) {
      if (keytype === "CLEAR_SUBJECT" && stored.deleted) this.#remove(stored);
      if (keytype === "DELETE_SUBJECT" && stored.version <= Number(value["version"]))
        this.#put({ ...stored, deleted: true });
    }
  }

  #raiseMaxId(id: unknown): void {
    if (Number.isInteger(id)) this.maxId = Math.max(this.maxId, id as number);
  }

  #put(stored: StoredVersion): void {
    this.#remove(stored);
    const versions = this.#subjects.get(stored.subject) ?? new Map<number, StoredVersion>();
    this.#subjects.set(stored.subject, versions.set(stored.version, stored));
    for (const key of identifiersOf(stored))
      this.#versionsById.set(
        key,
        (this.#versionsById.get(key) ?? new Set<StoredVersion>()).add(stored),
      );
  }

  #remove(subjectVersion: { subject: string; version: number }): void {
    const stored = this.version(subjectVersion);
    if (stored === undefined) return;
    const versions = this.#subjects.get(stored.subject)!;
    versions.delete(stored.version);
    if (versions.size === 0) this.#subjects.delete(stored.subject);
    for (const key of identifiersOf(stored)) {
      const versionsWithId = this.#versionsById.get(key)!;
      versionsWithId.delete(stored);
      if (versionsWithId.size === 0) this.#versionsById.delete(key);
    }
  }
}

function identifiersOf(stored: StoredVersion): Set<number | string> {
  return new Set([stored.id, stored.guid, legacyGuid(stored) ?? stored.guid]);
}
