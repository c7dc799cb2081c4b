import type { SchemaContent } from "../store/schema-records.ts";

type Metadata = SchemaContent["metadata"];

/** The metadata property that gives a new version of an unchanged schema its own id. */
const VERSION_PROPERTY = "confluent:version";

export function hasVersionProperty(metadata: Metadata): boolean {
  return metadata?.properties?.[VERSION_PROPERTY] !== undefined;
}

export function withVersionProperty(metadata: Metadata, version: number): Metadata {
  return {
    ...metadata,
    properties: { ...metadata?.properties, [VERSION_PROPERTY]: String(version) },
  };
}
