import { dirname, parse, relative, resolve, sep } from "node:path";
import { messageOf } from "@naru/runtime";
import {
  loadTypePrinter,
  lookupsOf,
  type SchemaSource,
  type SchemaType,
} from "@naru/schema-registry/tools";
import { printText, type Io } from "../io.ts";
import type { Services } from "../services.ts";
import { connect, schemaTypeOf } from "./schema-commands.ts";
import type { TypesOptions } from "./schema-options.ts";

interface NamedSchema {
  readonly name: string;
  readonly source: SchemaSource;
}

/** Runs `schema types`. */
export async function printSchemaTypes(
  options: TypesOptions,
  services: Services,
  io: Io,
): Promise<number> {
  const isFile = (arg: string): boolean =>
    !options.subjects && schemaTypeOf(arg, options) !== undefined;
  if (options.subjects && options.type !== undefined)
    throw new Error("--type applies only to files. Remove --type or --subjects.");

  const args = [...new Set(options.schemas)];
  const schemas = [
    ...(await readFiles(args.filter(isFile), options, services)),
    ...(await fetchSubjects(
      args.filter((arg) => !isFile(arg)),
      options,
      services,
    )),
  ];

  printText(io, (await loadTypePrinter()).printTypes(schemas));
  return 0;
}

async function readFiles(
  paths: readonly string[],
  options: TypesOptions,
  { readText }: Services,
): Promise<NamedSchema[]> {
  const { linkSchema } = await loadTypePrinter();
  const files: { path: string; type: SchemaType; schema: string }[] = [];
  for (const path of paths) {
    const schema = await readText(path);
    if (schema.trim() === "") throw new Error(`${path} is empty.`);
    files.push({ path, type: schemaTypeOf(path, options)!, schema });
  }

  return files.map(({ path, type, schema }) => {
    const candidates = files
      .filter((other) => other.type === type && other.path !== path)
      .flatMap((other) =>
        referenceNames(other, path).map((name) => ({ name, schema: other.schema })),
      );
    try {
      return { name: parse(path).name, source: linkSchema(type, schema, candidates) };
    } catch (cause) {
      throw new Error(`${path}: ${messageOf(cause)}`, { cause });
    }
  });
}

/**
 * Returns the names by which `from` may reference a file. A `$ref` is relative to the referring
 * file, and a Protobuf import may be relative to any parent directory.
 */
function referenceNames(
  { path, type }: { path: string; type: SchemaType },
  from: string,
): string[] {
  if (type !== "PROTOBUF") return [relative(dirname(from), path).replaceAll(sep, "/")];
  const segments = resolve(path).split(sep);
  return segments.map((_, index) => segments.slice(index).join("/"));
}

async function fetchSubjects(
  args: readonly string[],
  options: TypesOptions,
  services: Services,
): Promise<NamedSchema[]> {
  const client = await connect(options, services);
  const schemas: NamedSchema[] = [];
  for (const arg of args) {
    const [, subject = arg, version] = /^(.+):(\d+)$/.exec(arg) ?? [];
    const found = await client.getVersion(
      subject,
      version === undefined ? "latest" : Number(version),
    );
    schemas.push({ name: subject, source: await lookupsOf(client).sourceOf(found, subject) });
  }
  return schemas;
}
