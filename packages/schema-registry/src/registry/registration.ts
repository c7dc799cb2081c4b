import { quoted } from "../formats/invalid-schema-error.ts";
import { schemaGuid, sortedJson } from "../node/schema-guid.ts";
import { reject } from "../registry-error.ts";
import type { Change } from "../store/fenced-writer.ts";
import type { RegistryState, StoredVersion } from "../store/registry-state.ts";
import {
  INT32_MAX,
  versionRecord,
  versionTombstone,
  type SchemaContent,
} from "../store/schema-records.ts";
import { CandidateSchema, type SchemaRequest } from "./candidate.ts";
import type { SchemaResolver } from "./schema-resolver.ts";
import { configOf, modeOf, requireWritable } from "./settings.ts";
import { hasVersionProperty, withVersionProperty } from "./version-property.ts";
import { referrersOf, visibleVersions } from "./versions.ts";

/** Maximum size of a stored version. It fits Kafka's default `max.message.bytes`. */
export const SCHEMA_BYTES_MAX = 1_000_000;

/** Registers a schema under a subject, or returns the version that already has the schema. */
export function register(resolver: SchemaResolver, original: SchemaRequest): Change<StoredVersion> {
  const { state } = resolver;
  const { subject, id, version } = original;
  const live = visibleVersions(state.versions(subject));
  const latest = live.at(-1);
  const request =
    original.schema === "" && latest !== undefined
      ? {
          ...original,
          schemaType: latest.schemaType,
          schema: latest.schema,
          references: latest.references,
        }
      : original;
  const candidate = new CandidateSchema(resolver, request);
  const existing = candidate.findIn(
    live.filter(
      (stored) => stored.id === (id ?? stored.id) && stored.version === (version ?? stored.version),
    ),
  );
  if (existing !== undefined) return { records: [], result: existing };

  requireMode(state, request);
  if (id !== undefined) return storeChange(state, importVersion(state, request, candidate));
  const inheritedFields = latest?.metadata ?? latest?.ruleSet;
  const mergedCandidate = inheritedFields
    ? new CandidateSchema(resolver, withInheritedMetadata(state, request))
    : candidate;
  return storeChange(state, appendVersion(state, request, mergedCandidate));
}

function requireMode(state: RegistryState, { subject, id }: SchemaRequest): void {
  requireWritable(state, subject);
  const isImport = modeOf(state, subject) === "IMPORT";
  if (isImport && id === undefined)
    reject(
      "NOT_PERMITTED",
      "A registration in IMPORT mode needs an id. Add one, or set the mode to READWRITE.",
    );
  if (!isImport && id !== undefined)
    reject(
      "NOT_PERMITTED",
      "A registration can specify an id only in IMPORT mode. Remove the id, or change the mode.",
    );
}

/** Fills in the metadata and rule set of the latest version where a request omits them. */
export function withInheritedMetadata(state: RegistryState, request: SchemaRequest): SchemaRequest {
  const latest = visibleVersions(state.versions(request.subject)).at(-1);
  return {
    ...request,
    metadata: request.metadata ?? latest?.metadata,
    ruleSet: request.ruleSet ?? latest?.ruleSet,
  };
}

function appendVersion(
  state: RegistryState,
  request: SchemaRequest,
  candidate: CandidateSchema,
): StoredVersion {
  const { subject } = request;
  candidate.validate();
  const version = nextVersion(state, subject);
  if (version !== (request.version ?? version))
    reject(
      "INVALID_SCHEMA",
      `The next version of ${quoted(subject)} is ${version}. Use that version, or omit it.`,
    );

  const live = visibleVersions(state.versions(subject));
  const messages = candidate.incompatibilities(live);
  if (messages.length > 0) {
    const level = configOf(state, subject).compatibilityLevel;
    reject(
      "INCOMPATIBLE_SCHEMA",
      `The schema is incompatible with subject ${quoted(subject)} at level ${level}. ${messages.join(" ")}`,
    );
  }

  const isUnchanged = request.version !== undefined && candidate.findIn(live) !== undefined;
  const requestedMetadata = candidate.content.metadata;
  const metadata =
    isUnchanged || hasVersionProperty(requestedMetadata)
      ? withVersionProperty(requestedMetadata, version)
      : requestedMetadata;
  const forms = [candidate.legacyContent(), candidate.content].map((form) => ({
    ...form,
    metadata,
  }));
  return { ...assignId(state, forms), subject, version, deleted: false };
}

/** Returns the first form of a schema that has an id, or else the last form with a new id. */
function assignId(
  state: RegistryState,
  forms: readonly SchemaContent[],
): SchemaContent & Pick<StoredVersion, "id" | "guid"> {
  for (const content of forms) {
    const guid = schemaGuid(content);
    const existingVersion = state.versionsWithId(guid).find((stored) => isSame(stored, content));
    if (existingVersion !== undefined) return { ...content, guid, id: existingVersion.id };
  }

  const content = forms.at(-1)!;
  return { ...content, guid: schemaGuid(content), id: state.maxId + 1 };
}

function importVersion(
  state: RegistryState,
  request: SchemaRequest,
  candidate: CandidateSchema,
): StoredVersion {
  const { subject, version = nextVersion(state, subject) } = request;
  const id = request.id!;
  // Keeping the source registry's text preserves the GUID. A base64 descriptor is stored as text.
  const keepsText = !request.normalize && /[{;"]/.test(request.schema);
  const content = keepsText ? { ...candidate.content, schema: request.schema } : candidate.content;

  const [existingVersion] = state.versionsWithId(id);
  if (existingVersion !== undefined && !candidate.matches(existingVersion))
    reject(
      "NOT_PERMITTED",
      `Id ${id} already belongs to a different schema. Import with another id.`,
    );
  if (id !== (state.version({ subject, version })?.id ?? id))
    reject(
      "NOT_PERMITTED",
      `Version ${version} of ${quoted(subject)} has a different id. Delete it permanently, or use another version.`,
    );

  return {
    ...(existingVersion ?? { ...content, guid: schemaGuid(content) }),
    subject,
    version,
    id,
    deleted: false,
  };
}

function storeChange(state: RegistryState, added: StoredVersion): Change<StoredVersion> {
  if (Math.max(added.id, added.version) > INT32_MAX)
    reject(
      "NOT_PERMITTED",
      `Ids and versions cannot exceed ${INT32_MAX}. Use IMPORT mode to choose unused ones.`,
    );

  // Earlier releases compute a different GUID for metadata and rules, but honor a stored MD5.
  const md5 = Buffer.from(added.guid.replaceAll("-", ""), "hex").toString("base64");
  const record = versionRecord(added.metadata || added.ruleSet ? { ...added, md5 } : added);
  if (Buffer.byteLength(record.value!) > SCHEMA_BYTES_MAX) rejectTooLarge();

  const superseded = state
    .versions(added.subject)
    .filter(
      (stored) =>
        stored.deleted &&
        stored.id === added.id &&
        stored.version < added.version &&
        referrersOf(state, [stored]).length === 0,
    );
  return { records: [record, ...superseded.map(versionTombstone)], result: added };
}

/** Rejects a request whose schema exceeds the size limit. */
export function rejectTooLarge(): never {
  reject(
    "SCHEMA_TOO_LARGE",
    `The schema exceeds the limit of ${SCHEMA_BYTES_MAX} bytes. Split it into schemas that reference each other.`,
  );
}

function nextVersion(state: RegistryState, subject: string): number {
  return (state.versions(subject).at(-1)?.version ?? 0) + 1;
}

/** Equal guids are not enough: a guid omits the schema type, and MD5 has known collisions. */
function isSame(a: SchemaContent, b: SchemaContent): boolean {
  const attributesJson = (each: SchemaContent): string =>
    sortedJson([each.schemaType, each.references, each.metadata, each.ruleSet]);
  return a.schema === b.schema && attributesJson(a) === attributesJson(b);
}
