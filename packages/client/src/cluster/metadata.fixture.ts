import { Metadata } from "./metadata.ts";

/** Returns an empty cache for a cluster that never omits a broker. */
export function emptyMetadata(): Metadata {
  return new Metadata({
    unlistedBrokers: new Map(),
    isUnlistedButConnected: () => false,
    onBrokerList() {},
    onClusterChange() {},
  });
}
