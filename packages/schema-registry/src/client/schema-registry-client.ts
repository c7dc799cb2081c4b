import { compileOrReject } from "../serdes/codec.ts";
import { schemaText } from "../serdes/local-schema.ts";
import type { SchemaRegistryClientOptions } from "./registry-options.ts";
import { RestClient, subjectPath } from "./rest-client.ts";
import type {
  CompatibilityResult,
  RegisteredSchema,
  SchemaDefinition,
  SubjectVersion,
} from "./schema-definition.ts";
import { SchemaLookups } from "./schema-lookups.ts";
import type { SchemaVersion } from "./schema-source.ts";

const lookups = new WeakMap<SchemaRegistryClient, SchemaLookups>();

/**
 * A client for any Confluent-compatible registry, with a cache that its serdes share. It keeps no
 * connection open, so it needs no closing. Throws a ConfigError for invalid options.
 */
export class SchemaRegistryClient {
  constructor(options: SchemaRegistryClientOptions | string | undefined) {
    const rest = new RestClient(typeof options === "object" ? options : { url: options });
    lookups.set(this, new SchemaLookups(rest));
  }

  /** Registers a schema, or returns its existing version. Rejects an incompatible schema. */
  async register(
    subject: string,
    definition: SchemaDefinition,
  ): Promise<Pick<SubjectVersion, "subject" | "version" | "id">> {
    const { query, body } = requestOf(this, definition);
    const post = (path: string): Promise<SchemaVersion> =>
      this.request("POST", `${subjectPath(subject)}${path}?${query}`, body);
    const registered = await post("/versions");
    // Older registries return only the ID.
    const { version, id } = "version" in registered ? registered : await post("");
    return { subject, version, id };
  }

  /** Checks a schema against the subject's compatibility level, without registering it. */
  async checkCompatibility(
    subject: string,
    definition: SchemaDefinition,
  ): Promise<CompatibilityResult> {
    const { query, body } = requestOf(this, definition);
    const path = `/compatibility${subjectPath(subject)}/versions?verbose=true&${query}`;
    const result = await this.request<{ is_compatible: boolean; messages?: string[] }>(
      "POST",
      path,
      body,
    );
    return { isCompatible: result.is_compatible, messages: result.messages ?? [] };
  }

  /** Returns a version of a subject, by default the latest. */
  async getVersion(
    subject: string,
    version: number | "latest" = "latest",
  ): Promise<SubjectVersion> {
    return withDefaults(await this.request("GET", `${subjectPath(subject)}/versions/${version}`));
  }

  /** Returns the schema with an ID, even if its versions are soft-deleted. */
  async getSchemaById(id: number): Promise<RegisteredSchema> {
    return { ...withDefaults(await this.request("GET", `/schemas/ids/${id}`)), id };
  }

  /** Returns the names of the subjects. `deleted` includes soft-deleted subjects. */
  listSubjects({ deleted = false }: { deleted?: boolean } = {}): Promise<string[]> {
    return this.request("GET", `/subjects?deleted=${deleted}`);
  }

  /** Returns the version numbers of a subject. `deleted` includes soft-deleted versions. */
  listVersions(
    subject: string,
    { deleted = false }: { deleted?: boolean } = {},
  ): Promise<number[]> {
    return this.request("GET", `${subjectPath(subject)}/versions?deleted=${deleted}`);
  }

  /** Soft-deletes a subject and returns its versions. `permanent` removes a soft-deleted one. */
  deleteSubject(
    subject: string,
    { permanent = false }: { permanent?: boolean } = {},
  ): Promise<number[]> {
    const path = `${subjectPath(subject)}?permanent=${permanent}`;
    return this.request<number[]>("DELETE", path).finally(() => lookupsOf(this).clear());
  }

  /** Soft-deletes a version and returns its number. `permanent` removes a soft-deleted version. */
  deleteVersion(
    subject: string,
    version: number | "latest",
    { permanent = false }: { permanent?: boolean } = {},
  ): Promise<number> {
    const path = `${subjectPath(subject)}/versions/${version}?permanent=${permanent}`;
    return this.request<number>("DELETE", path).finally(() => lookupsOf(this).clear());
  }

  /** Calls a JSON route of the REST API without caching, as in `request("GET", "/config")`. */
  request<Response = unknown>(
    method: "GET" | "POST" | "PUT" | "DELETE",
    path: string,
    body?: object,
  ): Promise<Response> {
    return lookupsOf(this).rest.request(method, path, body);
  }
}

/** Returns the internal lookups of a client. */
export function lookupsOf(client: SchemaRegistryClient): SchemaLookups {
  const found = lookups.get(client);
  if (found !== undefined) return found;
  throw new TypeError("The first argument of a serde must be a SchemaRegistryClient.");
}

function requestOf(
  client: SchemaRegistryClient,
  { schemaType, schema, references = [], normalize }: SchemaDefinition,
): { query: string; body: object } {
  const text = compileOrReject("the schema", () => {
    if (schemaType === "PROTOBUF" && typeof schema !== "string" && !ArrayBuffer.isView(schema))
      throw new TypeError("pass the text or the bytes of a .proto file");
    const text = schemaText(schema, schemaType);
    // The registry would interpret an empty schema as the latest version.
    if (text.trim() === "") throw new TypeError("it is empty");
    return text;
  });
  return {
    query: `normalize=${normalize ?? lookupsOf(client).rest.settings.normalizeSchemas}`,
    body: { schemaType, schema: text, references },
  };
}

function withDefaults(found: SchemaVersion): SubjectVersion {
  return { ...found, schemaType: found.schemaType ?? "AVRO", references: found.references ?? [] };
}
