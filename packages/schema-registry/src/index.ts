export { startSchemaRegistry } from "./node/start-schema-registry.ts";
export type {
  SchemaRegistryServer,
  SchemaRegistryServerOptions,
} from "./node/start-schema-registry.ts";
export type { SubjectChange } from "./rest/request-access.ts";
