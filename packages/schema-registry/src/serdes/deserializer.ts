import type { SerdeContext } from "@naru/client";
import type { LookupCache } from "../client/lookup-cache.ts";
import type { SchemaId, SchemaSource } from "../client/schema-source.ts";
import { compileOrReject, serdeError, type Codec, type Decode } from "./codec.ts";
import type { SerdeParts } from "./serializer.ts";
import { subjectName } from "./subject-name.ts";
import { readSchemaId, schemaHeaderName } from "./wire-format.ts";

const TOPICS_MAX = 10_000;

/** Returns a function that returns the cached deserializer for a topic's subject. */
export function deserializersByTopic(
  parts: SerdeParts,
  part: "key" | "value",
): (topic: string) => Deserializer {
  const byTopic = new Map<string, Deserializer>();
  const create = (topic: string): Deserializer => {
    const subject = subjectName(parts.settings, { topic, part }, parts.own?.encoder.recordName);
    const deserializer = new Deserializer(parts, subject);
    if (byTopic.set(topic, deserializer).size > TOPICS_MAX)
      byTopic.delete(byTopic.keys().next().value!);
    return deserializer;
  };
  return (topic) => byTopic.get(topic) ?? create(topic);
}

/** Deserializes the data of one subject. Only the first call for a schema is asynchronous. */
export class Deserializer {
  readonly #parts: SerdeParts;
  readonly #subject: string | undefined;
  readonly #byId: LookupCache<SchemaId, Decode>;

  constructor(parts: SerdeParts, subject: string | undefined) {
    this.#parts = parts;
    this.#subject = subject;
    this.#byId = parts.lookups.createCache();
  }

  deserialize(bytes: Buffer, from: SerdeContext): unknown {
    const header = from.headers.length === 0 ? undefined : this.#headerOf(from);
    const decode = this.decoderOf(readSchemaId(header ?? bytes));
    return typeof decode === "function"
      ? decode(bytes, header)
      : decode.then((loaded) => loaded(bytes, header));
  }

  decoderOf(id: SchemaId): Decode | Promise<Decode> {
    return this.#byId.get(id, this.#load);
  }

  #headerOf(from: SerdeContext): Buffer | undefined {
    const { settings } = this.#parts;
    const form = from.isKey ? settings.keySchemaIdDeserializer : settings.valueSchemaIdDeserializer;
    if (form === "PrefixSchemaIdDeserializer") return undefined;
    return from.headers.get(schemaHeaderName(from)) ?? undefined;
  }

  readonly #load = async (id: SchemaId): Promise<Decode> => {
    const writer = await this.#parts.lookups.writerSchema(id, this.#subject);
    this.#parts.rules.warn(`Schema ${id}`, writer.ruleSet);
    return decoderFor(this.#parts.codec, id, writer);
  };
}

/** Compiles the decoder of a writer schema, with errors that name its ID. */
export function decoderFor(codec: Codec, id: SchemaId, writer: SchemaSource): Decode {
  const decode = compileOrReject(`schema ${id}`, () => codec.decoder(writer));
  return (bytes, header) => {
    try {
      return decode(bytes, header);
    } catch (cause) {
      throw serdeError("INVALID_RECORD", `Cannot deserialize with schema ${id}`, cause);
    }
  };
}
