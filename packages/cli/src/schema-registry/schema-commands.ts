import { extname } from "node:path";
import {
  RestClient,
  subjectPath,
  type SchemaRegistryError,
  type SchemaVersion,
} from "@naru/schema-registry/tools";
import { printText, type Io } from "../io.ts";
import { settingsIn, type Services } from "../services.ts";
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
  const paths =
    subject === undefined
      ? (await client.request<string[]>("GET", "/subjects")).map((name) => pathOf(name, "latest"))
      : (await client.request<number[]>("GET", `${pathOf(subject)}/versions`)).map((version) =>
          pathOf(subject, version),
        );
  const rows: SchemaVersion[] = [];
  while (paths.length > 0) {
    const requests = paths
      .splice(0, CONCURRENT_REQUESTS_MAX)
      .map((path) => client.request<SchemaVersion>("GET", path));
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
  const found = await client.request<SchemaVersion>(
    "GET",
    id === undefined ? pathOf(subject, version ?? "latest") : `/schemas/ids/${id}`,
  );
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
  const { subject, normalize } = options;
  const body = await readSchema(options, services);
  const client = await connect(options, services);
  const post = (path: string): Promise<SchemaVersion> =>
    client.request("POST", `${path}?normalize=${normalize}`, body);
  const registered = await post(`${pathOf(subject)}/versions`);
  // Older registries return only the id.
  const { id, version } = "version" in registered ? registered : await post(pathOf(subject));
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
  const { subject, file, normalize } = options;
  const body = await readSchema(options, services);
  const client = await connect(options, services);
  const { is_compatible: isCompatible, messages = [] } = await client.request<{
    is_compatible: boolean;
    messages?: string[];
  }>("POST", `/compatibility${pathOf(subject)}/versions?verbose=true&normalize=${normalize}`, body);
  // A registry reports any valid schema as compatible with a subject that has no versions.
  const subjectExists = await hasSubject(client, subject);
  if (options.json) io.out(JSON.stringify({ subject, subjectExists, isCompatible, messages }));
  else {
    const is = isCompatible ? "is" : "is not";
    io.out(
      subjectExists
        ? `${file} ${is} compatible with ${subject}.`
        : `Subject ${subject} does not exist. ${file} ${is} valid as its first version.`,
    );
    for (const message of messages) io.out(`  ${message}`);
  }
  return isCompatible && (subjectExists || !options.requireSubject) ? 0 : 1;
}

/** Runs `schema delete`. */
export async function deleteSchema(
  options: DeleteOptions,
  services: Services,
  io: Io,
): Promise<number> {
  const { subject, version, permanent } = options;
  const client = await connect(options, services);
  const versions = [
    await client.request<number | number[]>(
      "DELETE",
      `${pathOf(subject, version)}?permanent=${permanent}`,
    ),
  ].flat();
  const what = `${versions.length === 1 ? "version" : "versions"} ${versions.join(", ")} of ${subject}`;
  if (options.json) io.out(JSON.stringify({ subject, versions, permanent }));
  else io.out(`${permanent ? "Permanently deleted" : "Soft-deleted"} ${what}.`);
  return 0;
}

async function connect(options: ListOptions, services: Services): Promise<RestClient> {
  const { settings } = await settingsIn(options.commandConfig, services);
  return new RestClient({ ...registryConnection(options.schemaRegistry, settings), maxRetries: 0 });
}

async function hasSubject(client: RestClient, subject: string): Promise<boolean> {
  try {
    await client.request("GET", `${pathOf(subject)}/versions`);
    return true;
  } catch (error) {
    if ((error as SchemaRegistryError).errorCode === SUBJECT_NOT_FOUND) return false;
    throw error;
  }
}

function pathOf(subject: string, version?: string | number): string {
  if (!/^(\d+|latest)$/.test(String(version ?? 1)))
    throw new Error(`The version is '${version}', expected a number or 'latest'.`);
  return `${subjectPath(subject)}${version === undefined ? "" : `/versions/${version}`}`;
}

async function readSchema(
  { file, type, reference }: SchemaFileOptions,
  { readText }: Services,
): Promise<object> {
  const schemaType = (type ?? typesByExtension[extname(file).toLowerCase()])?.toUpperCase();
  if (schemaType === undefined)
    throw new Error(
      `${file} does not end in .avsc, .json or .proto. Specify the schema type with --type.`,
    );
  const references = reference.map((text) => {
    const [, name, subject, version = -1] = /^(.+?)=(.+?)(?::(\d+))?$/.exec(text) ?? [];
    if (name === undefined)
      throw new Error(`--reference is '${text}', expected NAME=SUBJECT or NAME=SUBJECT:VERSION.`);
    return { name, subject, version: Number(version) };
  });
  const schema = await readText(file);
  // The registry would take an empty schema to mean the latest version.
  if (schema.trim() === "") throw new Error(`${file} is empty.`);
  return { schemaType, schema, references };
}
