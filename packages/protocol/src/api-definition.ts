/** An API's key, its versions, and the listeners on which Kafka supports it. */
export interface ApiDefinition {
  readonly name: string;
  readonly key: number;
  readonly minVersion: number;
  readonly maxVersion: number;
  /** The highest version to advertise. Lower than `maxVersion` if that version is unstable. */
  readonly maxStableVersion: number;
  /** The first version with compact lengths and tagged fields (KIP-482), or Infinity if none. */
  readonly flexibleFrom: number;
  readonly listeners: readonly ("broker" | "controller")[];
}

/** Returns the request header version: 2 for flexible versions, and 1 otherwise. */
export function requestHeaderVersion(api: ApiDefinition, version: number): 1 | 2 {
  return version >= api.flexibleFrom ? 2 : 1;
}

/**
 * Returns the response header version. It is always 0 for ApiVersions, because a client reads that
 * response before it knows which versions the broker supports.
 */
export function responseHeaderVersion(api: ApiDefinition, version: number): 0 | 1 {
  return version >= api.flexibleFrom && api.key !== 18 ? 1 : 0;
}
