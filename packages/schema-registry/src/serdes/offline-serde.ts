import type { Serde } from "@naru/client";
import type { SchemaId, SchemaSource } from "../client/schema-source.ts";
import { serdeError, type Decode } from "./codec.ts";
import { decoderFor } from "./deserializer.ts";
import { write, type SerdeParts } from "./serializer.ts";
import { readSchemaId, writeSchemaId } from "./wire-format.ts";

/** The property that the streams test driver reads. */
const OFFLINE_SERDE = Symbol.for("naru.serdes.offline");
/** Above the IDs of a real registry, whose records must not be read with an unrelated schema. */
const FIRST_ID = 2 ** 30;

/** A synchronous serde that needs no registry. Without its own schema, it can only deserialize. */
type OfflineSerde = Partial<Serde<unknown>>;
type OfflineSerdeFactory = (use: "topic" | "state") => OfflineSerde;

/** The distinct schemas that tests in this process have written with. */
const ids = new Map<string, number>();
const schemas = new Map<SchemaId, SchemaSource>();

/** Attaches offline forms. A spread does not copy them, because it may replace the methods. */
export function withOfflineSerdes<S extends object>(serde: S, create: OfflineSerdeFactory): S {
  const forms: { topic?: OfflineSerde; state?: OfflineSerde } = {};
  const value: OfflineSerdeFactory = (use) => (forms[use] ??= create(use));
  return Object.defineProperty(serde, OFFLINE_SERDE, { value });
}

/** Returns the function that `withOfflineSerdes` attached. */
export function offlineSerdesOf(serde: object): OfflineSerdeFactory {
  return Reflect.get(serde, OFFLINE_SERDE) as OfflineSerdeFactory;
}

/** Creates a serde that writes with its own schema, and reads the data of any offline serde. */
export function offlineSerde({ own, codec }: SerdeParts): OfflineSerde {
  const decoders = new Map<SchemaId, Decode>();
  const deserialize = (bytes: Buffer): unknown => {
    const id = readSchemaId(bytes);
    if (!decoders.has(id)) decoders.set(id, decoderFor(codec, id, schemaOf(id)));
    return decoders.get(id)!(bytes, undefined);
  };
  if (own === undefined) return { deserialize };

  const { encoder } = own;
  const prefix = writeSchemaId(register(own), encoder.messageIndexes);
  const schema = { encoder, prefix, header: undefined, ruleError: undefined, isExpired: false };
  return {
    deserialize,
    serialize: (value, to) =>
      write({ ...schema, subject: `${to.topic}-${to.isKey ? "key" : "value"}` }, value, to),
  };
}

function register({ type, text, references }: SchemaSource): number {
  const schema = { type, text, references };
  const key = JSON.stringify(schema);
  const id = ids.get(key) ?? FIRST_ID + ids.size;

  ids.set(key, id);
  schemas.set(id, schema);
  return id;
}

function schemaOf(id: SchemaId): SchemaSource {
  const schema = schemas.get(id);
  if (schema !== undefined) return schema;
  throw serdeError(
    "INVALID_RECORD",
    `Cannot deserialize with schema ${id}`,
    "the test driver has no registry. Pipe the record with a serde that has its schema",
  );
}
