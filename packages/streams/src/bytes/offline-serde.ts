import type { SerdeContext } from "@naru/client";
import type { AnySerde } from "./codec.ts";

/** Set by the schema registry's serdes. */
const OFFLINE_SERDE = Symbol.for("naru.serdes.offline");

/** A synchronous form of a serde that needs no registry. It serializes only if it has a schema. */
type OfflineSerde = Pick<AnySerde, "deserialize"> & Partial<AnySerde>;
type MaybeOffline = AnySerde & {
  readonly [OFFLINE_SERDE]?: (use: "topic" | "state") => OfflineSerde;
};

export interface OfflineOptions {
  /** Writes without the offline forms, so that values are neither validated nor converted. */
  readonly skipRegistrySerdes?: boolean | undefined;
}

/** `isOffline` marks the calls of a test driver, which can share its topology with an instance. */
export interface OfflineContext extends SerdeContext, OfflineOptions {
  readonly isOffline?: true;
}

/** Returns the form of an asynchronous serde that the test driver can run, if there is one. */
export function offlineSerdeOf(
  serde: MaybeOffline,
  use: "topic" | "state",
): OfflineSerde | undefined {
  return serde[OFFLINE_SERDE]?.(use);
}

/** Wraps a serde so that the prepared serdes within it use their offline forms. */
export function withOfflineContext(
  serde: AnySerde,
  { skipRegistrySerdes }: OfflineOptions = {},
): AnySerde {
  const toOfflineContext = (context: SerdeContext): OfflineContext => ({
    ...context,
    isOffline: true,
    skipRegistrySerdes,
  });

  return {
    serialize: (value, to) => serde.serialize(value, toOfflineContext(to)),
    deserialize: (bytes, from) => serde.deserialize(bytes, toOfflineContext(from)),
  };
}
