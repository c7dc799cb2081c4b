import { LookupCache } from "./lookup-cache.ts";
import { subjectPath, type RestClient } from "./rest-client.ts";
import { SchemaRegistryError } from "./schema-registry-error.ts";
import type { LocalSchema, SchemaId, SchemaSource, SchemaVersion } from "./schema-source.ts";

const REFERENCE_COUNT_MAX = 1_000;
/** The subject, version or schema does not exist. */
const NOT_FOUND: readonly unknown[] = [40401, 40402, 40403];

/** How a local schema gets its ID. */
export interface Registration {
  /** If false, the schema is only looked up. */
  readonly registers: boolean;
  readonly normalize: boolean;
}

/** The registry requests of serdes. All serdes of a client share the cached responses. */
export class SchemaLookups {
  readonly rest: RestClient;
  readonly #responses: LookupCache<string, SchemaVersion>;

  constructor(rest: RestClient) {
    this.rest = rest;
    this.#responses = this.createCache();
  }

  /** Creates a cache with the client's clock and size limit. */
  createCache<Key, Value>(): LookupCache<Key, Value> {
    const { runtime, maxSchemasPerSubject } = this.rest.settings;
    return new LookupCache(runtime.clock, maxSchemasPerSubject);
  }

  /**
   * Returns the schema that a record names. Only a registry's "not found" blames the record. Every
   * other failure is retriable, including expired credentials and a proxy's 404.
   */
  async writerSchema(id: SchemaId): Promise<SchemaSource> {
    try {
      return await this.sourceOf(await this.byId(id));
    } catch (cause) {
      if (!(cause instanceof SchemaRegistryError) || cause.code !== "REGISTRY_REJECTED")
        throw cause;
      const { message, status, errorCode } = cause;
      const code = NOT_FOUND.includes(errorCode) ? "INVALID_RECORD" : "REGISTRY_UNAVAILABLE";
      throw new SchemaRegistryError(code, message, { cause, status, errorCode });
    }
  }

  byId(id: SchemaId): Promise<Omit<SchemaVersion, "id" | "subject" | "version">> {
    return this.#cached(`/schemas/${typeof id === "number" ? "ids" : "guids"}/${id}`);
  }

  /** Returns a version, even if it is soft-deleted. */
  version(subject: string, version: number): Promise<SchemaVersion> {
    return this.#cached(`${subjectPath(subject)}/versions/${version}?deleted=true`);
  }

  /** Returns the latest version, which is not cached here. */
  latest(subject: string): Promise<SchemaVersion> {
    return this.rest.request("GET", `${subjectPath(subject)}/versions/latest`);
  }

  /** Fetches the references of a schema. */
  async sourceOf(
    root: Pick<SchemaVersion, "schema" | "schemaType" | "references">,
  ): Promise<SchemaSource> {
    const seen = new Set<string>();
    const references: { name: string; text: string }[] = [];
    const visit = async (schema: typeof root): Promise<void> => {
      for (const { name, subject, version } of schema.references ?? []) {
        if (seen.has(name)) continue;
        if (seen.add(name).size > REFERENCE_COUNT_MAX)
          throw new SchemaRegistryError(
            "INVALID_SCHEMA",
            `The schema has more than ${REFERENCE_COUNT_MAX} references.`,
          );
        const referenced = await this.version(subject, version);
        await visit(referenced);
        references.push({ name, text: referenced.schema });
      }
    };
    await visit(root);
    return { type: root.schemaType ?? "AVRO", text: root.schema, references };
  }

  /** Registers or looks up a schema, after its references. */
  identify(
    subject: string,
    root: LocalSchema,
    { registers, normalize }: Registration,
  ): Promise<SchemaVersion> {
    const query = normalize ? "?normalize=true" : "";
    const versions = new Map<LocalSchema, number>();
    const visit = async (path: string, schema: LocalSchema): Promise<SchemaVersion> => {
      const references = [];
      for (const each of schema.imports) {
        if (!versions.has(each))
          versions.set(each, (await visit(subjectPath(each.subject), each)).version);
        references.push({ name: each.name, subject: each.subject, version: versions.get(each) });
      }
      const body = { schemaType: schema.type, schema: schema.text, references };
      if (registers) {
        const registered = await this.#cached(`${path}/versions${query}`, body);
        // Older registries return only the ID, but a reference needs the version.
        if (schema === root || registered.version !== undefined) return registered;
      }
      return this.#cached(path + query, body);
    };
    return visit(subjectPath(subject), root);
  }

  async #cached(path: string, body?: object): Promise<SchemaVersion> {
    return this.#responses.get(JSON.stringify([path, body]), async () => {
      const [method, field] =
        body === undefined ? (["GET", "schema"] as const) : (["POST", "id"] as const);
      const response = await this.rest.request<SchemaVersion | null>(method, path, body);
      if (response?.[field] !== undefined) return response;
      throw new SchemaRegistryError(
        "REGISTRY_UNAVAILABLE",
        `The response to ${method} ${path} has no "${field}". Check the schema registry's URL.`,
      );
    });
  }
}
