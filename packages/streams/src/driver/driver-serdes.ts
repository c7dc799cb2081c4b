import type { SerdeContext } from "@naru/client";
import { asBuffer } from "../bytes/bytes.ts";
import { isPromise, type AnySerde } from "../bytes/codec.ts";
import { withRoundTripCheck } from "../bytes/internal-serdes.ts";
import { offlineSerdeOf, withOfflineContext, type OfflineOptions } from "../bytes/offline-serde.ts";
import { typedJson } from "../bytes/typed-json.ts";
import type { OutputRecord } from "../stream-record.ts";

/** The values that asynchronous serdes were given, by their bytes or by an empty placeholder. */
const originals = new WeakMap<Buffer, unknown>();

/** Returns the serde that the test driver writes with, which cannot await or use a registry. */
export function driverSerde(
  serde: AnySerde,
  use: "output" | "embedded" | undefined,
  options: OfflineOptions,
): AnySerde {
  if (!serde.async)
    return withOfflineContext(use === "embedded" ? serde : withJsonLossCheck(serde), options);

  const offlineSerde = options.skipRegistrySerdes ? undefined : offlineSerdeOf(serde, "topic");
  return {
    serialize: (value, to) =>
      placeholderFor(value, offlineSerde?.serialize?.(value, to) as Buffer | undefined),
    deserialize: (bytes, from) => deserializeOffline(serde, bytes, from, options),
  };
}

/** Returns the bytes of a serialized key or value, or a placeholder if they are still pending. */
export function bytesOrPlaceholder(payload: OutputRecord["key"], value: unknown): Buffer | null {
  if (payload === null) return null;
  return isPromise(payload) ? placeholderFor(value) : asBuffer(payload);
}

/** Reads a key or value. It passes through unchanged if its writer or reader cannot run offline. */
export function deserializeOffline(
  serde: AnySerde,
  bytes: Buffer | null,
  from: SerdeContext,
  options: OfflineOptions,
): unknown {
  if (bytes === null) return null;

  const reader = serde.async ? offlineSerdeOf(serde, "topic") : withOfflineContext(serde, options);
  const passesThrough = originals.has(bytes) && (bytes.length === 0 || reader === undefined);
  return passesThrough ? originals.get(bytes) : (reader ?? serde).deserialize(bytes, from);
}

/** Returns text that is equal for equal keys. */
export function identityOf(key: Buffer | null): string {
  return JSON.stringify(key?.length === 0 ? (originals.get(key) ?? key) : key);
}

/** Wraps a JSON serde so that it throws for a value that is read back as another type. */
function withJsonLossCheck(serde: AnySerde): AnySerde {
  return withRoundTripCheck(serde, {
    applies: (value, text) => serde === typedJson || text === plainJson(value),
    onLoss(message) {
      throw new TypeError(message);
    },
  });
}

function plainJson(value: unknown): string | undefined {
  try {
    return JSON.stringify(value);
  } catch {
    return undefined;
  }
}

function placeholderFor(value: unknown, bytes: Buffer = Buffer.alloc(0)): Buffer {
  originals.set(bytes, value);
  return bytes;
}
