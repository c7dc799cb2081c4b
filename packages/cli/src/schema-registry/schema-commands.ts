import { extname } from "node:path";
import {
  SchemaRegistryClient,
  type SchemaDefinition,
  type SchemaType,
  type SchemaRegistryError,
  type SchemaVersion,
} from "@naru/schema-registry/tools";
import { printText, type Io } from "../io.ts";
import { readCommandConfig, type Services } from "../services.ts";
import { table, type Column } from "../table.ts";
import { registryConnection } from "./registry-connection.ts";
import type {
  CheckOptions,
  DeleteOptions,
  GetOptions,
  ListOptions,
  SchemaFileOptions,
} from "./schema-options.ts";

const CONCURRENT_REQUESTS_MAX = 16;
const SUBJECT_NOT_FOUND = 40401;
const typesByExtension: Readonly<Record<string, string>> = {
  ".avsc": "avro",
  ".json": "json",
  ".proto": "protobuf",
};

const columns: readonly Column<SchemaVersion>[] = [
  { title: "SUBJECT", cell: ({ subject }) => subject },
  { title: "VERSION", isNumber: true, cell: ({ version }) => version },
  { title: "ID", isNumber: true, cell: ({ id }) => id },
  { title: "TYPE", cell: ({ schemaType = "AVRO" }) => schemaType },
];

/** Runs `schema list`. */
export async function listSchemas(
  options: ListOptions,
  services: Services,
  io: Io,
): Promise<number> {
  const { subject } = options;
  const client = await connect(options, services);
  const requested: [subject: string, version?: number][] =
    subject === undefined
      ? (await client.listSubjects()).map((name) => [name])
      : (await client.listVersions(subject)).map((version) => [subject, version]);

  const rows: SchemaVersion[] = [];
  while (requested.length > 0) {
    const requests = requested
      .splice(0, CONCURRENT_REQUESTS_MAX)
      .map((each) => client.getVersion(...each));
    rows.push(...(await Promise.all(requests)));
  }

  if (options.json) io.out(JSON.stringify(rows));
  else if (rows.length === 0) io.err("No schemas are registered.");
  else for (const line of table(columns, rows)) io.out(line);
  return 0;
}

/** Runs `schema get`. */
export async function getSchema(options: GetOptions, services: Services, io: Io): Promise<number> {
  const { subject, version, id } = options;
  if ((subject === undefined) === (id === undefined))
    throw new Error("Specify either a subject or --id.");
  const client = await connect(options, services);
  const found =
    id === undefined
      ? await client.getVersion(subject, versionOf(version ?? "latest"))
      : await client.getSchemaById(id);
  printText(
    io,
    options.json ? JSON.stringify(found) : found.schema.replaceAll("\r\n", "\n").trimEnd(),
  );
  return 0;
}

/** Runs `schema register`. */
export async function registerSchema(
  options: SchemaFileOptions,
  services: Services,
  io: Io,
): Promise<number> {
  const { subject } = options;
  const definition = await readSchema(options, services);
  const client = await connect(options, services);
  const { id, version } = await client.register(subject, definition);
  io.out(
    options.json
      ? JSON.stringify({ subject, version, id })
      : `The schema is version ${version} of ${subject}, with ID ${id}.`,
  );
  return 0;
}

/** Runs `schema check`. */
export async function checkSchema(
  options: CheckOptions,
  services: Services,
  io: Io,
): Promise<number> {
  const { subject, file } = options;
  const definition = await readSchema(options, services);
  const client = await connect(options, services);
  // A registry reports any valid schema as compatible with a subject that has no versions.
  const subjectExists = await hasSubject(client, subject);
  if (!subjectExists && !options.allowNewSubject)
    throw new Error(
      `Subject ${subject} does not exist, so ${file} was not checked. ` +
        "Run 'naru schema list' to see the subjects, or pass --allow-new-subject for a first version.",
    );

  const { isCompatible, messages } = await client.checkCompatibility(subject, definition);
  if (options.json) io.out(JSON.stringify({ subject, subjectExists, isCompatible, messages }));
  else {
    const verb = isCompatible ? "is" : "is not";
    io.out(
      subjectExists
        ? `${file} ${verb} compatible with ${subject}.`
        : `Subject ${subject} does not exist. ${file} ${verb} valid as its first version.`,
    );
    for (const message of messages) io.out(`  ${message}`);
  }

  return isCompatible ? 0 : 1;
}

/** Runs `schema delete`. */
export async function deleteSchema(
  options: DeleteOptions,
  services: Services,
  io: Io,
): Promise<number> {
  const { subject, version, permanent } = options;
  const client = await connect(options, services);
  const versions =
    version === undefined
      ? await client.deleteSubject(subject, { permanent })
      : [await client.deleteVersion(subject, versionOf(version), { permanent })];
  const versionsText = `${versions.length === 1 ? "version" : "versions"} ${versions.join(", ")} of ${subject}`;
  if (options.json) io.out(JSON.stringify({ subject, versions, permanent }));
  else io.out(`${permanent ? "Permanently deleted" : "Soft-deleted"} ${versionsText}.`);
  return 0;
}

/** Creates a client that does not retry. */
export async function connect(
  options: Pick<ListOptions, "commandConfig" | "schemaRegistry">,
  services: Services,
): Promise<SchemaRegistryClient> {
  const { settings } = await readCommandConfig(options.commandConfig, services);
  return new SchemaRegistryClient({
    ...registryConnection(options.schemaRegistry, settings),
    maxRetries: 0,
  });
}

async function hasSubject(client: SchemaRegistryClient, subject: string): Promise<boolean> {
  try {
    await client.listVersions(subject);
    return true;
  } catch (error) {
    if ((error as SchemaRegistryError).errorCode === SUBJECT_NOT_FOUND) return false;
    throw error;
  }
}

function versionOf(text: string): number | "latest" {
  if (text === "latest") return text;
  if (/^\d+$/.test(text)) return Number(text);
  throw new Error(`The version is '${text}', expected a number or 'latest'.`);
}

/** Returns the schema type from --type or from the file's extension. */
export function schemaTypeOf(
  file: string,
  { type }: Pick<SchemaFileOptions, "type">,
): SchemaType | undefined {
  const name = type ?? typesByExtension[extname(file).toLowerCase()];
  return name?.toUpperCase() as SchemaType | undefined;
}

async function readSchema(
  { file, type, reference, normalize }: SchemaFileOptions,
  { readText }: Services,
): Promise<SchemaDefinition> {
  const schemaType = schemaTypeOf(file, { type });
  if (schemaType === undefined)
    throw new Error(
      `${file} does not end in .avsc, .json or .proto. Specify the schema type with --type.`,
    );
  const references = reference.map((text) => {
    const [, name, subject, version = -1] = /^(.+?)=(.+?)(?::(\d+))?$/.exec(text) ?? [];
    if (name === undefined || subject === undefined)
      throw new Error(`--reference is '${text}', expected NAME=SUBJECT or NAME=SUBJECT:VERSION.`);
    return { name, subject, version: Number(version) };
  });
  const schema = await readText(file);
  if (schema.trim() === "") throw new Error(`${file} is empty.`);
  return { schemaType, schema, references, normalize };
}
