import type { Serde } from "@naru/client";
import type { StoreBuilder } from "../processors/user-processor.ts";
import type { KeyValueStore, SessionStore, WindowStore } from "../state/state-stores.ts";
import type { StoreShape } from "../state/store-spec.ts";
import { StreamsError } from "../streams-error.ts";
import { flowOf, serdesOf, storeSpec, checkedInteger } from "./flow.ts";
import type { StoreOptions } from "./options.ts";
import { NEW_SERDES } from "./stream-operators.ts";

/** Options of a store for a custom processor. */
export interface ProcessorStoreOptions<K, V> extends StoreOptions {
  /** Default: `serdes.string`. */
  readonly key?: Serde<K>;
  /** Default: JSON. */
  readonly value?: Serde<V>;
}

/** Java's `Stores`: stores for `process` and `processValues`, each with a changelog. */
export const stores = {
  keyValue<K = string, V = unknown>(
    name: string,
    options: ProcessorStoreOptions<K, V> = {},
  ): StoreBuilder<KeyValueStore<K, V>> {
    return storeBuilder(name, options, { kind: "keyValue" });
  },

  /** A window store. A row expires when a window that starts `retentionMs` later is written. */
  window<K = string, V = unknown>(
    name: string,
    options: ProcessorStoreOptions<K, V> & {
      readonly sizeMs: number;
      readonly retentionMs: number;
      readonly retainDuplicates?: boolean;
    },
  ): StoreBuilder<WindowStore<K, V>> {
    const { sizeMs, retainDuplicates = false } = options;
    const retentionMs = checkedInteger(
      "retentionMs",
      options.retentionMs,
      checkedInteger("sizeMs", sizeMs, 0),
    );
    return storeBuilder(name, options, { kind: "window", sizeMs, retentionMs, retainDuplicates });
  },

  /** A session store. A row expires when a session that ends `retentionMs` later is written. */
  session<K = string, V = unknown>(
    name: string,
    options: ProcessorStoreOptions<K, V> & { readonly retentionMs: number },
  ): StoreBuilder<SessionStore<K, V>> {
    return storeBuilder(name, options, {
      kind: "session",
      retentionMs: checkedInteger("retentionMs", options.retentionMs, 0),
    });
  },
};

/** The name of the store that a table, a processor's store or a name stands for. */
export function storeNameFor(handle: object | string): string {
  if (typeof handle === "string") return handle;
  if ("spec" in handle) return (handle as StoreBuilder<unknown>).spec.name;
  const flow = flowOf(handle);
  if (flow.kind !== "stream" && flow.state.store !== undefined) return flow.state.store.name;
  throw new StreamsError(
    "UNKNOWN_STORE",
    `${flow.node.name} has no store. Give the table one: { store: "name" }.`,
  );
}

export function unknownStore(name: string, known: Iterable<string>): never {
  throw new StreamsError(
    "UNKNOWN_STORE",
    `The topology has no store ${name}. Its stores: ${[...known].join(", ") || "none"}.`,
  );
}

function storeBuilder<S>(
  name: string,
  options: ProcessorStoreOptions<unknown, unknown>,
  shape: StoreShape,
): StoreBuilder<S> {
  return {
    spec: storeSpec(
      name,
      { store: { caching: false, ...options } },
      serdesOf(options, NEW_SERDES),
      shape,
    ),
  };
}
