import type { SchemaRegistryClientOptions } from "./registry-options.ts";
import { RestClient } from "./rest-client.ts";
import { SchemaLookups } from "./schema-lookups.ts";

const lookups = new WeakMap<SchemaRegistryClient, SchemaLookups>();

/**
 * A client for any Confluent-compatible registry, with a cache that its serdes share. It keeps no
 * connection open, so it needs no closing. Throws a ConfigError for invalid options.
 */
export class SchemaRegistryClient {
  constructor(options: SchemaRegistryClientOptions | string | undefined) {
    const rest = new RestClient(typeof options === "object" ? options : { url: options });
    lookups.set(this, new SchemaLookups(rest));
  }

  /** Calls a JSON route of the REST API without caching, as in `request("GET", "/subjects")`. */
  request<Response = unknown>(
    method: "GET" | "POST" | "PUT" | "DELETE",
    path: string,
    body?: object,
  ): Promise<Response> {
    return lookupsOf(this).rest.request(method, path, body);
  }
}

/** Returns the internal side of a client. */
export function lookupsOf(client: SchemaRegistryClient): SchemaLookups {
  const found = lookups.get(client);
  if (found !== undefined) return found;
  throw new TypeError("The first argument of a serde must be a SchemaRegistryClient.");
}
