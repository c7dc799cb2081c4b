import type { ConfigTable } from "@naru/config";

const baseDefinition = { importance: "medium", state: "has-effect" } as const;
const text = { ...baseDefinition, type: "string", default: null } as const;
const secret = { ...text, type: "password" } as const;
const flag = { ...text, type: "boolean" } as const;
const count = { ...text, type: "int", valid: { kind: "range", min: 0 } } as const;
const optionalCount = {
  ...count,
  default: "-1",
  valid: { kind: "range", min: 1, or: -1 },
} as const;

/** The connection settings of a registry client, under the names of Confluent's Java client. */
export const connectionConfigs = {
  url: {
    ...secret,
    doc: "Registry URLs, separated by commas and tried in order. In a file: `schema.registry.url`.",
  },
  "basic.auth.credentials.source": {
    ...text,
    valid: { kind: "one-of", values: ["URL", "USER_INFO"] },
    doc: "Source of the user and password. Default: `basic.auth.user.info` if set, otherwise the URL.",
  },
  "basic.auth.user.info": { ...secret, doc: "Credentials as `user:password`." },
  "bearer.auth.credentials.source": {
    ...text,
    valid: { kind: "one-of", values: ["STATIC_TOKEN", "OAUTHBEARER"] },
    doc: "Source of the bearer token. Default: whichever is configured.",
  },
  "bearer.auth.token": { ...secret, doc: "Static bearer token." },
  "bearer.auth.issuer.endpoint.url": {
    ...text,
    doc: "OAuth token endpoint for the client credentials grant.",
  },
  "bearer.auth.client.id": { ...text, doc: "OAuth client ID." },
  "bearer.auth.client.secret": { ...secret, doc: "OAuth client secret." },
  "bearer.auth.scope": { ...text, doc: "OAuth scope." },
  "bearer.auth.logical.cluster": { ...text, doc: "Registry cluster ID in Confluent Cloud." },
  "bearer.auth.identity.pool.id": { ...text, doc: "Identity pool ID in Confluent Cloud." },
  "proxy.host": { ...text, doc: "Host of an HTTP proxy for registry requests." },
  "proxy.port": { ...optionalCount, doc: "Port of the proxy." },
  "http.connect.timeout.ms": {
    ...count,
    default: "5000",
    doc: "Added to `http.read.timeout.ms` to give the timeout of one request.",
  },
  "http.read.timeout.ms": {
    ...count,
    default: "10000",
    doc: "Added to `http.connect.timeout.ms` to give the timeout of one request.",
  },
  "max.retries": {
    ...count,
    default: "3",
    doc: "Maximum retries of a request while the registry is unavailable.",
  },
  "retries.wait.ms": {
    ...count,
    default: "1000",
    doc: "Maximum delay before the first retry. Doubles after each attempt.",
  },
  "retries.max.wait.ms": {
    ...count,
    default: "20000",
    doc: "Maximum delay before any retry. Also limits `Retry-After`.",
  },
  "max.schemas.per.subject": {
    ...count,
    default: "1000",
    valid: { kind: "range", min: 1 },
    doc: "Maximum entries in each schema cache.",
  },
} as const satisfies ConfigTable;

const strategy = {
  ...text,
  default: "TopicNameStrategy",
  valid: {
    kind: "one-of",
    values: ["TopicNameStrategy", "RecordNameStrategy", "TopicRecordNameStrategy"],
  },
} as const;
const idSerializer = {
  ...text,
  default: "PrefixSchemaIdSerializer",
  valid: { kind: "one-of", values: ["PrefixSchemaIdSerializer", "HeaderSchemaIdSerializer"] },
} as const;
const idDeserializer = {
  ...text,
  default: "DualSchemaIdDeserializer",
  valid: { kind: "one-of", values: ["DualSchemaIdDeserializer", "PrefixSchemaIdDeserializer"] },
} as const;
const strictness = {
  ...flag,
  state: "does-not-apply",
  doc: "Each value is validated against the schema that it is written with.",
} as const;
const javaType = {
  ...text,
  state: "does-not-apply",
  doc: "The serde's `schema` option determines the type of the values.",
} as const;
const unsupported = { ...text, state: "not-yet" } as const;

/** The settings of a serde. A client's values are the defaults for its serdes. */
export const serdeConfigs = {
  "auto.register.schemas": {
    ...flag,
    doc: "Register the serde's schema on first use. If false, it must already be registered. Default: true.",
  },
  "use.latest.version": {
    ...flag,
    doc: "Serialize with the subject's latest version. Default: true for a serde without a schema.",
  },
  "use.schema.id": { ...optionalCount, doc: "Serialize with the schema that has this ID." },
  "latest.cache.ttl.sec": {
    ...optionalCount,
    doc: "Time after which the latest version is refreshed in the background. -1 never refreshes it.",
  },
  "normalize.schemas": {
    ...flag,
    default: "false",
    doc: "Normalize schemas when registering or looking them up.",
  },
  "ignore.rules": {
    ...flag,
    default: "false",
    doc: "Ignore data contract rules instead of failing or warning. Fields under an encryption rule are then sent as plain text.",
  },
  "key.subject.name.strategy": {
    ...strategy,
    doc: "Subject for keys: `TOPIC-key`, the record name, or `TOPIC-NAME`.",
  },
  "value.subject.name.strategy": {
    ...strategy,
    doc: "Subject for values: `TOPIC-value`, the record name, or `TOPIC-NAME`.",
  },
  "key.schema.id.serializer": {
    ...idSerializer,
    doc: "Whether a prefix or a header identifies the schema of a key.",
  },
  "value.schema.id.serializer": {
    ...idSerializer,
    doc: "Whether a prefix or a header identifies the schema of a value.",
  },
  "key.schema.id.deserializer": {
    ...idDeserializer,
    doc: "Whether the header is checked before the prefix of a key.",
  },
  "value.schema.id.deserializer": {
    ...idDeserializer,
    doc: "Whether the header is checked before the prefix of a value.",
  },
  "avro.fail.on.trailing.data": {
    ...flag,
    default: "false",
    doc: "Reject Avro data that has bytes after its end.",
  },
  "json.fail.invalid.schema": {
    ...flag,
    doc: "Validate JSON in both directions (true) or in neither (false). Default: only when serializing.",
  },
  "protobuf.max.decoded.bytes": {
    ...count,
    default: "134217728",
    valid: { kind: "range", min: 1 },
    doc: "Maximum estimated memory of one deserialized Protobuf key or value. A larger one is rejected.",
  },
  "id.compatibility.strict": strictness,
  "latest.compatibility.strict": strictness,
  "specific.avro.reader": javaType,
  "specific.protobuf.key.type": javaType,
  "specific.protobuf.value.type": javaType,
  "use.schema.guid": { ...unsupported, doc: "Set `use.schema.id` instead." },
  "use.latest.with.metadata": {
    ...unsupported,
    doc: "Set `use.schema.id` or `use.latest.version` instead.",
  },
  "context.name.strategy": { ...unsupported, doc: "Append `/contexts/NAME` to the URL instead." },
  "reference.subject.name.strategy": {
    ...unsupported,
    doc: "Set `subject` on each reference instead.",
  },
} as const satisfies ConfigTable;

/** All keys that a registry client accepts. */
export const registryConfigs = { ...connectionConfigs, ...serdeConfigs };
