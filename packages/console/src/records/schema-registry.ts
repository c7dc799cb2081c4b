import { httpRequest } from "@naru/monitor/server";
import { messageOf, type Clock } from "@naru/runtime";

const TOPICS_MAX = 32;
const SCHEMAS_PER_TOPIC_MAX = 256;
const REFERENCES_MAX = 100;
/** A schema never changes; one that could not be had is asked for again after this time. */
const FAULT_MS = 30_000;

/** The texts of a schema: those that it refers to first, its own last. Or why there are none. */
export type Schema =
  | { readonly type: string; readonly texts: readonly string[] }
  | { readonly fault: string };
/** By id. */
export type Schemas = ReadonlyMap<number, Schema>;

interface Registered {
  readonly schema: string;
  /** Left out for Avro. */
  readonly schemaType?: string;
  readonly references?: readonly { readonly subject: string; readonly version: number }[];
}

/** Reads schemas from a registry with Confluent's interface, and remembers which a topic uses. */
export class SchemaRegistry {
  readonly #url: string;
  readonly #clock: Clock;
  readonly #byTopic = new Map<string, Map<number, Schema>>();

  constructor(url: string, clock: Clock) {
    this.#url = url.replace(/\/$/, "");
    this.#clock = clock;
  }

  usedIn(topic: string): Schemas {
    return this.#byTopic.get(topic) ?? new Map();
  }

  /** Never throws: a schema that cannot be had is remembered with the reason. */
  async load(topic: string, ids: readonly number[]): Promise<void> {
    const schemas = this.#byTopic.get(topic) ?? new Map<number, Schema>();
    this.#byTopic.set(topic, schemas);
    if (this.#byTopic.size > TOPICS_MAX) this.#byTopic.delete(this.#byTopic.keys().next().value!);
    const loading = ids
      .slice(0, Math.max(0, SCHEMAS_PER_TOPIC_MAX - schemas.size))
      .map(async (id) => {
        try {
          const registered = await this.#get(`schemas/ids/${id}`);
          schemas.set(id, {
            type: registered.schemaType ?? "AVRO",
            texts: await this.#textsOf(registered, new Set()),
          });
        } catch (error) {
          schemas.set(id, {
            fault: `Cannot fetch schema ${id} from the registry: ${messageOf(error)}`,
          });
          this.#clock.schedule(FAULT_MS, () => schemas.delete(id));
        }
      });
    await Promise.all(loading);
  }

  async #textsOf({ schema, references }: Registered, seen: Set<string>): Promise<string[]> {
    const texts: string[] = [];
    for (const { subject, version } of references ?? []) {
      const parts = ["subjects", subject, "versions", version].map(encodeURIComponent);
      const path = `${parts.join("/")}?deleted=true`;
      if (seen.has(path)) continue;
      if (seen.add(path).size > REFERENCES_MAX)
        throw new Error(`it references more than ${REFERENCES_MAX} other schemas.`);
      texts.push(...(await this.#textsOf(await this.#get(path), seen)));
    }
    return [...texts, schema];
  }

  async #get(path: string): Promise<Registered> {
    return JSON.parse(
      await httpRequest({ url: `${this.#url}/${path}`, clock: this.#clock }),
    ) as Registered;
  }
}
