import { messageOf } from "@naru/runtime";
import type { SchemaId, SchemaLookups, SchemaSource } from "@naru/schema-registry/tools";

const TOPICS_MAX = 32;
const SCHEMAS_PER_TOPIC_MAX = 256;
/** A schema that could not be fetched is requested again after this time. */
const FAILURE_TTL_MS = 30_000;

/** A schema, or the reason why it could not be fetched. */
export type Schema = SchemaSource | { readonly fault: string };
export type Schemas = ReadonlyMap<SchemaId, Schema>;

/** Remembers the schemas that each topic uses, to pass them to the filter threads. */
export class TopicSchemas {
  readonly #registry: SchemaLookups;
  readonly #byTopic = new Map<string, Map<SchemaId, Schema>>();

  constructor(registry: SchemaLookups) {
    this.#registry = registry;
  }

  usedIn(topic: string): Schemas {
    return this.#byTopic.get(topic) ?? new Map();
  }

  /** Never throws: a failure is stored in place of the schema. */
  async load(topic: string, ids: readonly SchemaId[]): Promise<void> {
    const schemas = this.#byTopic.get(topic) ?? new Map<SchemaId, Schema>();
    this.#byTopic.set(topic, schemas);
    if (this.#byTopic.size > TOPICS_MAX) this.#byTopic.delete(this.#byTopic.keys().next().value!);
    const loading = ids
      .slice(0, Math.max(0, SCHEMAS_PER_TOPIC_MAX - schemas.size))
      .map(async (id) => {
        try {
          schemas.set(id, await this.#registry.writerSchema(id, `${topic}-value`));
        } catch (error) {
          schemas.set(id, { fault: `Cannot fetch schema ${id}. ${messageOf(error)}` });
          this.#registry.rest.settings.runtime.clock.schedule(FAILURE_TTL_MS, () =>
            schemas.delete(id),
          );
        }
      });
    await Promise.all(loading);
  }
}
