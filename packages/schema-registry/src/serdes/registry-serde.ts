import type { Serde } from "@naru/client";
import { lookupsOf, type SchemaRegistryClient } from "../client/schema-registry-client.ts";
import type { SchemaSource, SchemaType } from "../client/schema-source.ts";
import { compileOrReject, type Codec } from "./codec.ts";
import { deserializersByTopic } from "./deserializer.ts";
import { ownSchema, type LinkRules } from "./local-schema.ts";
import { offlineSerde, withOfflineSerdes } from "./offline-serde.ts";
import { RuleGuard } from "./rule-guard.ts";
import { serdeSettings, type SchemaOptions, type SerdeSettings } from "./serde-options.ts";
import { Serializer, type SerdeParts } from "./serializer.ts";
import { synchronousSerde } from "./synchronous-serde.ts";

/** The part of a serde that depends on the schema format. */
export interface SerdeFormat extends LinkRules {
  /** `localSchema` is the reader schema. It describes the values that encoders receive. */
  readonly codec: (localSchema: SchemaSource | undefined, settings: SerdeSettings) => Codec;
}

/** Creates a serde for one format. Throws if the options or the schema are invalid. */
export function registrySerde<In, Out>(
  client: SchemaRegistryClient,
  format: SerdeFormat,
  options: SchemaOptions,
): Serde<In, Out> {
  const lookups = lookupsOf(client);
  const settings = serdeSettings(lookups.rest.settings, options);
  const localSchema = ownSchema(format, options);
  return compileOrReject("the schema", () => {
    const codec = restrictToType(format.type, format.codec(localSchema, settings));
    return serdeOf({
      lookups,
      settings,
      codec,
      own: localSchema && { ...localSchema, encoder: codec.encoder(localSchema) },
    });
  });
}

/** Assembles a serde. State stores can use it only if it has its own schema. */
export function serdeOf<In, Out = In>(baseParts: Omit<SerdeParts, "rules">): Serde<In, Out> {
  const parts = { ...baseParts, rules: new RuleGuard(baseParts.settings) };
  const keySerializer = new Serializer(parts, "key");
  const valueSerializer = new Serializer(parts, "value");
  const keyDeserializerOf = deserializersByTopic(parts, "key");
  const valueDeserializerOf = deserializersByTopic(parts, "value");
  const serde: Serde<unknown> = {
    async: true,
    serialize: (value, to) => (to.isKey ? keySerializer : valueSerializer).serialize(value, to),
    deserialize: (bytes, from) =>
      (from.isKey ? keyDeserializerOf : valueDeserializerOf)(from.topic).deserialize(bytes, from),
    ...(parts.own && { synchronous: (target) => synchronousSerde(parts, target) }),
  };
  return withOfflineSerdes(serde as Serde<In, Out>, () => offlineSerde(parts));
}

function restrictToType(type: SchemaType, codec: Codec): Codec {
  const requireType = (schema: SchemaSource): SchemaSource => {
    if (schema.type === type) return schema;
    throw new TypeError(`its type is ${schema.type}, but the serde is for ${type}`);
  };
  return {
    encoder: (schema) => codec.encoder(requireType(schema)),
    decoder: (schema) => codec.decoder(requireType(schema)),
  };
}
