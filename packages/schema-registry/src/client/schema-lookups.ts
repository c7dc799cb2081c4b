import { advise, isMarkedRetriable, messageOf } from "@naru/runtime";
import { LookupCache } from "./lookup-cache.ts";
import { subjectPath, type RestClient } from "./rest-client.ts";
import { SchemaRegistryError } from "./schema-registry-error.ts";
import type {
  LocalSchema,
  RuleSet,
  SchemaId,
  SchemaSource,
  SchemaVersion,
} from "./schema-source.ts";

const REFERENCE_COUNT_MAX = 1_000;
/** The subject, version or schema does not exist. */
const NOT_FOUND_CODES: readonly unknown[] = [40401, 40402, 40403];

/** The response to a lookup by ID. Only newer registries include the subject. */
type FoundSchema = Omit<SchemaVersion, "id" | "subject" | "version"> & {
  readonly subject?: string;
};

/** How a local schema gets its ID. */
export interface Registration {
  /** If false, the schema is only looked up. */
  readonly autoRegister: boolean;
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

  /** Drops the cached responses, so that a deleted schema is registered again. */
  clear(): void {
    this.#responses.clear();
  }

  /** Creates a cache with the client's clock and size limit. */
  createCache<Key, Value>(): LookupCache<Key, Value> {
    const { runtime, maxSchemasPerSubject } = this.rest.settings;
    return new LookupCache(runtime.clock, maxSchemasPerSubject);
  }

  /**
   * Returns the schema that a record was written with. Only the registry's own "not found" error
   * marks the record as invalid. Every other failure is retriable, including expired credentials
   * and a proxy's 404.
   */
  async writerSchema(
    id: SchemaId,
    subject: string | undefined,
  ): Promise<SchemaSource & Pick<SchemaVersion, "ruleSet">> {
    try {
      const found = await this.byId(id, subject);
      return { ...(await this.sourceOf(found, subject)), ruleSet: found.ruleSet };
    } catch (cause) {
      if (!(cause instanceof SchemaRegistryError) || cause.code !== "REGISTRY_REJECTED")
        throw cause;
      const { message, status, errorCode } = cause;
      const code = NOT_FOUND_CODES.includes(errorCode) ? "INVALID_RECORD" : "REGISTRY_UNAVAILABLE";
      throw new SchemaRegistryError(code, message, { cause, status, errorCode });
    }
  }

  /** Returns a schema. The subject selects the schema context, and each context has its own IDs. */
  async byId(id: SchemaId, subject: string | undefined): Promise<FoundSchema> {
    if (typeof id === "string") return this.#cachedLookup(`/schemas/guids/${id}`);
    const path = `/schemas/ids/${id}`;
    if (subject === undefined) return this.#cachedLookup(path);
    try {
      return await this.#cachedLookup(`${path}?subject=${encodeURIComponent(subject)}`);
    } catch (error) {
      // The subject of a retry topic or a mirrored topic may not exist, or may be forbidden.
      const { status } = error as SchemaRegistryError;
      if ((status !== 403 && status !== 404) || subject.startsWith(":.")) throw error;
      return this.#cachedLookup(path);
    }
  }

  /** Returns the rules of a schema from `identify`. Older registries return only its ID. */
  async rulesOf(schemaVersion: SchemaVersion, subject: string): Promise<RuleSet | undefined> {
    if (schemaVersion.schema !== undefined) return schemaVersion.ruleSet;
    try {
      return (await this.byId(schemaVersion.id, subject)).ruleSet;
    } catch (error) {
      if (isMarkedRetriable(error)) throw error;
      // A producer may lack read permission, or reach a follower that does not have the ID yet.
      advise(
        this.rest.settings,
        "NARU_RULES_NOT_CHECKED",
        `Cannot check subject ${subject} for rules. ${messageOf(error)}`,
      );
      return undefined;
    }
  }

  /** Returns a version, even if it is soft-deleted. */
  version(subject: string, version: number): Promise<SchemaVersion> {
    return this.#cachedLookup(`${subjectPath(subject)}/versions/${version}?deleted=true`);
  }

  /** Returns the latest version, which is not cached here. */
  latest(subject: string): Promise<SchemaVersion> {
    return this.rest.request("GET", `${subjectPath(subject)}/versions/latest`);
  }

  /** Fetches the references of a schema. */
  async sourceOf(root: FoundSchema, rootSubject = ""): Promise<SchemaSource> {
    const seen = new Set<string>();
    const references: { name: string; text: string }[] = [];

    const visit = async (schema: FoundSchema, parent: string): Promise<void> => {
      for (const { name, subject: referencedSubject, version } of schema.references ?? []) {
        const subject = qualifySubject(referencedSubject, { parent });
        const key = JSON.stringify([name, subject, version]);
        if (seen.has(key)) continue;
        if (seen.add(key).size > REFERENCE_COUNT_MAX)
          throw new SchemaRegistryError(
            "INVALID_SCHEMA",
            `The schema has more than ${REFERENCE_COUNT_MAX} references.`,
          );

        const referenced = await this.version(subject, version);
        await visit(referenced, subject);
        references.push({ name, text: referenced.schema });
      }
    };

    await visit(root, qualifySubject(root.subject ?? "", { parent: rootSubject }));
    return { type: root.schemaType ?? "AVRO", text: root.schema, references };
  }

  /** Registers or looks up a schema, after its references. */
  identify(
    subject: string,
    root: LocalSchema,
    { autoRegister, normalize }: Registration,
  ): Promise<SchemaVersion> {
    const query = normalize ? "?normalize=true" : "";
    const versions = new Map<LocalSchema, number>();

    const visit = async (parent: string, schema: LocalSchema): Promise<SchemaVersion> => {
      const path = subjectPath(parent);
      const references = [];
      for (const each of schema.imports) {
        if (!versions.has(each))
          versions.set(each, (await visit(qualifySubject(each.subject, { parent }), each)).version);
        references.push({ name: each.name, subject: each.subject, version: versions.get(each) });
      }

      const body = { schemaType: schema.type, schema: schema.text, references };
      if (autoRegister) {
        const registered = await this.#cachedLookup(`${path}/versions${query}`, body);
        // Older registries return only the ID, but a reference needs the version.
        if (schema === root || registered.version !== undefined) return registered;
      }
      return this.#cachedLookup(path + query, body);
    };

    return visit(subject, root);
  }

  async #cachedLookup(path: string, body?: object): Promise<SchemaVersion> {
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

/** A reference without a context, such as `:.europe:`, is in the context of its parent. */
function qualifySubject(subject: string, { parent }: { parent: string }): string {
  const [context = ""] = /^:\.[^:]*:/.exec(parent) ?? [];
  return subject.startsWith(":.") ? subject : context + subject;
}
