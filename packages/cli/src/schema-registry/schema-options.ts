import { clusterOptions, json, type CommandDeclaration, type OptionsOf } from "../command.ts";

export const REGISTRY_PORT = 8081;
export const SCHEMAS_TOPIC = "_schemas";

export const serverDeclaration = {
  name: "schema-registry",
  summary: "Run a schema registry for a Kafka cluster.",
  details:
    "Serves Confluent's REST API and stores schemas in a Kafka topic. Several instances can share the topic.",
  arguments: [],
  options: [
    ...clusterOptions,
    {
      name: "host",
      kind: "text",
      value: "ADDRESS",
      default: "localhost",
      doc: "Address to listen on.",
    },
    {
      name: "port",
      kind: "integer",
      value: "N",
      default: REGISTRY_PORT,
      doc: "Port to listen on. 0 selects a free port.",
    },
    {
      name: "topic",
      kind: "text",
      value: "TOPIC",
      default: SCHEMAS_TOPIC,
      doc: "Topic that stores the schemas, created if missing.",
    },
    { name: "tls-cert", kind: "text", value: "FILE", doc: "PEM certificate chain for HTTPS." },
    {
      name: "tls-key",
      kind: "text",
      value: "FILE",
      doc: "PEM private key for HTTPS. Default: the --tls-cert file.",
    },
    {
      name: "authenticate",
      kind: "switch",
      doc:
        "Require the name and password of a Kafka user. Changes also require the WRITE ACL on the " +
        "topic. This is the default if --command-config has a password, except with --token-file or --insecure-listen.",
    },
    {
      name: "token-file",
      kind: "text",
      value: "FILE",
      doc:
        "File containing a token of at least 16 characters that grants full access. Clients send it " +
        "as a bearer token, or as the password of any user name.",
    },
    {
      name: "subject-acls",
      kind: "switch",
      doc: "With --authenticate, also allow changes to a subject based on the ACLs of the subject's topic.",
    },
    {
      name: "insecure-listen",
      kind: "switch",
      doc: "Allow a non-loopback address without TLS or without authentication, and Kafka credentials without authentication.",
    },
  ],
  examples: [
    {
      line: "naru schema-registry --bootstrap-server kafka:9092",
      doc: "Listen on localhost:8081.",
    },
    {
      line: "naru schema-registry --command-config registry.properties --host 0.0.0.0 --tls-cert server.pem",
      doc: "Serve the cluster's users over HTTPS.",
    },
  ],
} as const satisfies CommandDeclaration;

const connection = [
  {
    name: "schema-registry",
    kind: "text",
    value: "URL",
    doc: "Registry URL. Default: schema.registry.url from --command-config, or localhost:8081.",
  },
  clusterOptions[1],
  { ...json, doc: "Print JSON." },
] as const;
const subject = { name: "subject", doc: "Subject name, such as orders-value." } as const;
const file = { name: "file", doc: "Schema file." } as const;
const schemaFileOptions = [
  {
    name: "type",
    kind: "text",
    value: "TYPE",
    choices: ["avro", "json", "protobuf"],
    doc: "Schema type. Default: from the extension .avsc, .json or .proto.",
  },
  {
    name: "reference",
    kind: "list",
    value: "NAME=SUBJECT[:VERSION]",
    doc: "Registered schema for an Avro type name, $ref or import path. May be repeated.",
  },
  { name: "normalize", kind: "switch", doc: "Normalize the schema first." },
  ...connection,
] as const;

export const listDeclaration = {
  name: "schema list",
  summary: "List subjects, or the versions of one subject.",
  arguments: [{ ...subject, isOptional: true }],
  options: connection,
  examples: [{ line: "naru schema list", doc: "Show the latest version of each subject." }],
} as const satisfies CommandDeclaration;

export const getDeclaration = {
  name: "schema get",
  summary: "Print a schema.",
  arguments: [
    { ...subject, isOptional: true },
    { name: "version", isOptional: true, doc: "Version number. Default: latest." },
  ],
  options: [
    { name: "id", kind: "integer", value: "N", doc: "Schema ID, instead of a subject." },
    ...connection,
  ],
  examples: [
    { line: "naru schema get orders-value 2", doc: "Print version 2 of a subject." },
    { line: "naru schema get --id 7", doc: "Print the schema with an ID." },
  ],
} as const satisfies CommandDeclaration;

export const registerDeclaration = {
  name: "schema register",
  summary: "Register a schema under a subject.",
  arguments: [subject, file],
  options: schemaFileOptions,
  examples: [
    { line: "naru schema register orders-value order.avsc", doc: "Register an Avro schema." },
    {
      line: "naru schema register orders-value order.proto --reference money.proto=money:1",
      doc: "Resolve an import with version 1 of the subject money.",
    },
  ],
} as const satisfies CommandDeclaration;

export const checkDeclaration = {
  name: "schema check",
  summary: "Check a schema's compatibility without registering it.",
  details:
    "Exits with code 1 if the schema is invalid or incompatible, or the subject does not exist.",
  arguments: [subject, file],
  options: [
    {
      name: "allow-new-subject",
      kind: "switch",
      doc: "If the subject does not exist, check only that the schema is valid as its first version.",
    },
    ...schemaFileOptions,
  ],
  examples: [
    { line: "naru schema check orders-value order.avsc", doc: "Check a change in CI." },
    {
      line: "naru schema check refunds-value refund.avsc --allow-new-subject",
      doc: "Check a schema that may not be registered yet.",
    },
  ],
} as const satisfies CommandDeclaration;

export const deleteDeclaration = {
  name: "schema delete",
  summary: "Delete a subject or one version.",
  details: "A soft-deleted schema remains available by ID, so existing records stay readable.",
  arguments: [
    subject,
    { name: "version", isOptional: true, doc: "Version number. Default: all versions." },
  ],
  options: [
    {
      name: "permanent",
      kind: "switch",
      doc: "Remove soft-deleted versions. Records that use them may become unreadable.",
    },
    ...connection,
  ],
  examples: [{ line: "naru schema delete orders-value 1", doc: "Soft-delete version 1." }],
} as const satisfies CommandDeclaration;

export const typesDeclaration = {
  name: "schema types",
  summary: "Print TypeScript types for subjects or schema files.",
  details:
    "The types describe the values of Naru's serdes. List the files that a schema file refers to as well.",
  arguments: [
    {
      name: "schemas",
      isRest: true,
      doc: "SUBJECT, SUBJECT:VERSION, or a file that ends in .avsc, .json or .proto.",
    },
  ],
  options: [
    { ...schemaFileOptions[0], doc: "Treat all arguments as files of this schema type." },
    {
      name: "subjects",
      kind: "switch",
      doc: "Treat all arguments as subjects, even one such as money.proto.",
    },
    connection[0],
    connection[1],
  ],
  examples: [
    {
      line: "naru schema types orders-value payments-value:3",
      doc: "Print the types of two subjects.",
    },
    {
      line: "naru schema types order.proto money.proto",
      doc: "Print the types of files, without a registry.",
    },
  ],
} as const satisfies CommandDeclaration;

export type ServerOptions = OptionsOf<typeof serverDeclaration>;
export type ListOptions = OptionsOf<typeof listDeclaration>;
export type GetOptions = OptionsOf<typeof getDeclaration>;
export type SchemaFileOptions = OptionsOf<typeof registerDeclaration>;
export type CheckOptions = OptionsOf<typeof checkDeclaration>;
export type TypesOptions = OptionsOf<typeof typesDeclaration>;
export type DeleteOptions = OptionsOf<typeof deleteDeclaration>;
