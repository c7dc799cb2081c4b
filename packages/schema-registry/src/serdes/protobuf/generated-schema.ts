import type { DescFile, DescMessage } from "@bufbuild/protobuf";
import { builtInProto } from "../../formats/protobuf/parse-proto.ts";
import { printProto } from "../../formats/protobuf/print-proto.ts";
import type { SchemaOptions, SchemaReference } from "../serde-options.ts";

/** Converts a message schema from `protoc-gen-es` to text, with its imports as references. */
export function generatedSchema({
  schema,
  references = [],
}: SchemaOptions): { schema: string; message: string; references: SchemaReference[] } | undefined {
  const type = schema as DescMessage | undefined;
  if (type?.kind !== "message") return undefined;

  const files = new Map([[type.file.proto.name, type.file]]);
  // The map grows while it is iterated.
  for (const { dependencies } of files.values())
    for (const each of dependencies) files.set(each.proto.name, each);

  const print = ({ proto }: DescFile): string =>
    printProto(proto, { imports: (path) => files.get(path)?.proto });
  const imported = [...files]
    .filter(([name, file]) => file !== type.file && builtInProto(name) === undefined)
    .map(([name, file]) => ({ name, schema: print(file) }));
  return {
    schema: print(type.file),
    message: type.typeName,
    references: [...references, ...imported],
  };
}
