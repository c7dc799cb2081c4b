import type { SerdeContext } from "@naru/client";
import { assert } from "@naru/runtime";
import type { AnySerde } from "./codec.ts";
import { offlineSerdeOf, type OfflineContext } from "./offline-serde.ts";
import { typedJson } from "./typed-json.ts";

/** Where a serde is used. For a store restored from a source topic, `internalTopic` differs. */
export interface SerdeUse extends Pick<SerdeContext, "topic" | "isKey"> {
  readonly internalTopic: string;
}

type Prepare = (use: SerdeUse) => Promise<void>;

const preparations = new WeakMap<AnySerde, Prepare>();

/**
 * Adapts an asynchronous serde that has a synchronous form, which `prepareSerde` loads at startup.
 * The test driver prepares nothing. It uses the serde's offline form, or else typed JSON.
 */
export function preparedSerde(serde: AnySerde): AnySerde {
  const keys = new Map<string, AnySerde>();
  const values = new Map<string, AnySerde>();
  const serdeFor = ({ topic, isKey, isOffline, skipRegistrySerdes }: OfflineContext): AnySerde => {
    if (skipRegistrySerdes) return jsonFallback;
    if (isOffline) return { ...jsonFallback, ...offlineSerdeOf(serde, "state") };

    const found = (isKey ? keys : values).get(topic);
    assert(found !== undefined, "a serde is prepared for all its topics");
    return found;
  };
  const adapter: AnySerde = {
    serialize: (value, to) => serdeFor(to).serialize(value, to),
    deserialize: (bytes, from) => serdeFor(from).deserialize(bytes, from),
  };
  preparations.set(adapter, async ({ topic, internalTopic, isKey }) => {
    (isKey ? keys : values).set(topic, await serde.synchronous!({ topic: internalTopic, isKey }));
  });
  return adapter;
}

/** Returns `outer`, registered so that preparing it prepares `inner`. */
export function registerWrapper<Outer extends AnySerde>(inner: AnySerde, outer: Outer): Outer {
  preparations.set(outer, (use) => prepareSerde(inner, use));
  return outer;
}

/** Loads the synchronous form of a serde, if it needs one. */
export async function prepareSerde(serde: AnySerde, use: SerdeUse): Promise<void> {
  await preparations.get(serde)?.(use);
}

/** Returns bytes, so that the test driver's JSON check skips its output. */
const jsonFallback: AnySerde = {
  serialize: (value, to) => Buffer.from(typedJson.serialize(value, to) as string),
  deserialize: (bytes, from) => typedJson.deserialize(bytes, from),
};
