import type { Context } from "hono";
import type { SchemaResolver } from "../registry/schema-resolver.ts";
import type { ComputeChange } from "../store/fenced-writer.ts";
import type { RegistryState, StoredVersion } from "../store/registry-state.ts";
import type { ChangeTarget } from "./request-access.ts";

/** The registry, as a request handler uses it. */
export interface Registry {
  readonly state: RegistryState;
  readonly resolver: SchemaResolver;
  /** Commits a change. Rejects the request if it has records and the caller is not authorized. */
  readonly change: <Result>(
    target: ChangeTarget,
    computeChange: ComputeChange<Result>,
  ) => Promise<Result>;
}

/** Handlers by method and path. A string result is sent unchanged, and any other as JSON. */
export type Routes = Readonly<
  Record<
    `${"GET" | "POST" | "PUT" | "DELETE"} /${string}`,
    (c: Context, registry: Registry) => unknown
  >
>;

/** Returns the response for a version, with its schema in the requested `format`. */
export async function versionResponse(
  c: Context,
  { resolver }: Registry,
  stored: StoredVersion,
): Promise<Partial<StoredVersion> & { schema: string }> {
  const { subject, version, id, guid, schemaType, references, metadata, ruleSet, deleted } = stored;
  const format = c.req.query("format");
  if (format) await resolver.load(schemaType);
  const schema = (format && resolver.parse(stored).formatted(format)) || stored.schema;

  return {
    subject,
    version,
    id,
    guid,
    // Clients treat a missing type as Avro, and the tests of Confluent's client expect none.
    ...(schemaType !== "AVRO" && { schemaType }),
    references,
    metadata,
    ruleSet,
    schema,
    ...(deleted && { deleted }),
  };
}
