import { serdes, type Payload, type Serde, type SerdeContext } from "@naru/client";
import { NO_HEADERS } from "../stream-record.ts";
import { throwInvalidTopology, serdeFailure } from "../streams-error.ts";
import { bufferOf, bytesOf, int64, int64At, isAscii, type Bytes } from "./bytes.ts";
import { typedJson } from "./typed-json.ts";

export type AnySerde = Serde<unknown>;

export interface Serdes {
  readonly key: AnySerde;
  readonly value: AnySerde;
}

/** A serde for a field of an internal record. `topic` names only its schema registry subject. */
export interface EmbeddedSerde {
  readonly serde: AnySerde;
  readonly topic: string;
  readonly isKey: boolean;
}

/** The default serde for a computed value. */
export const defaultJson: AnySerde = typedJson;

/** Encodes and decodes the keys or the values of one store. */
export interface Codec {
  encode(value: unknown): Bytes;
  decode(bytes: Bytes): unknown;
}

/** Creates a codec. Strings and longs, the most common types, bypass the intermediate Buffer. */
export function codecOf(serde: AnySerde, baseContext: Omit<SerdeContext, "headers">): Codec {
  const context = { ...baseContext, headers: NO_HEADERS };
  const encode = (value: unknown): Bytes => {
    try {
      return bytesOf(serializeSync(serde, value, context));
    } catch (error) {
      throw serdeFailure(baseContext.topic, error);
    }
  };

  const decode = (bytes: Bytes): unknown => {
    try {
      return serde.deserialize(bufferOf(bytes), context);
    } catch (error) {
      throw serdeFailure(baseContext.topic, error);
    }
  };

  if (serde === serdes.string) {
    return { encode, decode: (bytes) => (isAscii(bytes) ? bytes : decode(bytes)) };
  }
  if (serde !== serdes.long) return { encode, decode };
  return {
    encode: (value) => (Number.isSafeInteger(value) ? int64(value as number) : encode(value)),
    decode: (bytes) => {
      const value = int64At(bytes, 0);
      return bytes.length === 8 && Number.isSafeInteger(value) ? value : decode(bytes);
    },
  };
}

/**
 * Serializes synchronously, as stores and repartition topics require. Throws for an async serde.
 */
export function serializeSync(serde: AnySerde, value: unknown, context: SerdeContext): Payload {
  const payload = serde.serialize(value, context);
  if (typeof payload === "string" || ArrayBuffer.isView(payload)) return payload;
  const part = context.isKey ? "key" : "value";
  if (isPromise(payload)) {
    payload.catch(() => {});
    rejectAsyncSerde(context.topic, part);
  }
  throw new TypeError(
    `${context.topic}: the serde did not return bytes for a ${part} of type ` +
      `${typeof value}. Specify a serde for it: { ${part}: ... }.`,
  );
}

export function rejectAsyncSerde(subject: string, part: keyof Serdes): never {
  throwInvalidTopology(
    `${subject}: the ${part} serde is asynchronous, which only source and target topics ` +
      `support. Specify a synchronous serde, such as { ${part}: serdes.json() }, ` +
      "or give a schema registry serde a schema.",
  );
}

export function isPromise(value: unknown): value is Promise<unknown> {
  return (
    typeof value === "object" && typeof (value as Promise<unknown> | null)?.then === "function"
  );
}
