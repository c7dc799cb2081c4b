import type { Serde, SerdeContext } from "@naru/client";
import { isMarkedRetriable } from "@naru/runtime";
import { subjectPath } from "../client/rest-client.ts";
import { SchemaRegistryError } from "../client/schema-registry-error.ts";
import type { SchemaId } from "../client/schema-source.ts";
import { Deserializer } from "./deserializer.ts";
import { NO_PREFIX, Serializer, write, type SerdeParts } from "./serializer.ts";
import { readSchemaId } from "./wire-format.ts";

const PRELOADED_VERSIONS_MAX = 100;

/**
 * Creates the serde of a state store or a repartition topic. It writes with the serde's own schema
 * and uses no headers, because a store has none.
 */
export async function synchronousSerde(
  parts: SerdeParts,
  { topic, isKey }: Pick<SerdeContext, "topic" | "isKey">,
): Promise<Serde<unknown>> {
  // A fixed subject belongs to the application's topic, and must not gain versions from a store.
  const settings = { ...parts.settings, subject: undefined };
  const serializer = new Serializer({ ...parts, settings }, isKey ? "key" : "value");
  const writerSchema = await serializer.registerOrLookUp(serializer.subjectOf(topic));
  const deserializer = new Deserializer(parts, writerSchema.subject);
  const decodeOwn = await deserializer.decoderOf(readSchemaId(writerSchema.prefix));

  // A key must keep the bytes that it has in other topics, or joins would not be co-partitioned.
  const omitsPrefix = isKey && writerSchema.header !== undefined;
  const schema = {
    ...writerSchema,
    header: undefined,
    prefix: omitsPrefix ? NO_PREFIX : writerSchema.prefix,
  };
  if (!omitsPrefix) await preload(parts, deserializer, writerSchema.subject);

  return {
    serialize: (value, to) => write(schema, value, to),
    deserialize: omitsPrefix
      ? (bytes) => decodeOwn(bytes, writerSchema.header)
      : nonBlockingDeserialize(parts, deserializer),
  };
}

/** Loads the schemas that earlier releases of the application wrote with. */
async function preload(
  { lookups }: SerdeParts,
  deserializer: Deserializer,
  subject: string,
): Promise<void> {
  const versions = await lookups.rest.request<number[]>("GET", `${subjectPath(subject)}/versions`);
  for (const version of versions.slice(-PRELOADED_VERSIONS_MAX)) {
    try {
      await deserializer.decoderOf((await lookups.version(subject, version)).id);
    } catch (error) {
      // An unreadable version is an error only if data still uses it.
      if (isMarkedRetriable(error)) throw error;
    }
  }
}

/** Fetches an uncached schema, as in a rolling upgrade, and throws a retriable error meanwhile. */
function nonBlockingDeserialize(
  { settings }: SerdeParts,
  deserializer: Deserializer,
): (bytes: Buffer) => unknown {
  const failures = new Map<SchemaId, unknown>();
  return (bytes) => {
    const id = readSchemaId(bytes);
    const decode = deserializer.decoderOf(id);
    if (typeof decode === "function") return decode(bytes, undefined);

    if (failures.size > settings.maxSchemasPerSubject) failures.clear();
    decode.then(
      () => failures.delete(id),
      (error: unknown) => failures.set(id, error),
    );
    throw (
      failures.get(id) ??
      new SchemaRegistryError("REGISTRY_UNAVAILABLE", `Schema ${id} is being fetched.`)
    );
  };
}
