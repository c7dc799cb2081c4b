import { serdes } from "@naru/client";
import type { Storage } from "./storage.ts";
import type { StoreShape } from "./store-spec.ts";
import type { StoreOptions } from "./store.ts";
import { TaskOffsetMetadata } from "./task-offset-metadata.ts";

/** Returns the options of a cached store named "s", with text keys and values and no changelog. */
export function storeOptions(storage: Storage, shape: StoreShape): StoreOptions {
  const spec = {
    name: "s",
    shape,
    key: serdes.string,
    value: serdes.string,
    type: undefined,
    caching: true,
    logging: {},
  };
  return {
    spec,
    storage,
    isInMemory: false,
    topic: "t",
    partition: 0,
    send: undefined,
    marks: new TaskOffsetMetadata(),
    cacheMaxBytes: 1,
    wrapSerde: (serde) => serde,
  };
}
