import type { SchemaSource } from "../client/schema-source.ts";
import { parseAvro } from "../formats/avro/avro-parser.ts";
import { AvroPrinter } from "../formats/avro/avro-printer.ts";
import {
  logicalTypeOf,
  simpleNameOf,
  type AvroField,
  type AvroType,
  type NamedType,
} from "../formats/avro/avro-type.ts";
import type { AvroInference } from "../serdes/avro/avro-inference.ts";
import { conversionOf } from "../serdes/avro/logical-types.ts";
import { hasSeveralRecords } from "../serdes/avro/type-matching.ts";
import { arrayType, objectType, unionType, type Declarations, type Side } from "./declarations.ts";

const scalars: Record<keyof AvroInference.Scalars | "fixed uuid", Record<Side, string>> = {
  null: { output: "null", input: "null" },
  boolean: { output: "boolean", input: "boolean" },
  int: { output: "number", input: "number" },
  long: { output: "bigint", input: "bigint | number" },
  float: { output: "number", input: "number" },
  double: { output: "number", input: "number" },
  string: { output: "string", input: "string" },
  bytes: { output: "Buffer", input: "Uint8Array" },
  fixed: { output: "Buffer", input: "Uint8Array" },
  "bytes decimal": { output: "string", input: "string | number" },
  "fixed decimal": { output: "string", input: "string | number" },
  "fixed uuid": { output: "string", input: "string" },
  "int date": { output: "string", input: "string | number" },
  "long timestamp-millis": { output: "Date", input: "Date | bigint | number" },
  "long timestamp-micros": { output: "bigint", input: "Date | bigint | number" },
  "long timestamp-nanos": { output: "bigint", input: "Date | bigint | number" },
};

/** Declares the types of an Avro schema, and of its records and enums. */
export function declareAvro(name: string, source: SchemaSource, module: Declarations): void {
  const { root } = parseAvro(source, "serde");
  for (const side of ["output", "input"] as const)
    module.alias({ name, side }, typeOf(root, side, module));
}

function typeOf(type: AvroType, side: Side, module: Declarations): string {
  const nested = (inner: AvroType): string => typeOf(inner, side, module);
  switch (type.kind) {
    case "record":
      return module.declare({ ...identityOf(type), side }, () =>
        objectType(
          Array.from(type.fields.values(), (field) => ({
            ...field,
            type: nested(field.type),
            isOptional: side === "input" && mayBeOmitted(field),
          })),
        ),
      );
    case "enum":
      return module.declare({ ...identityOf(type), side: "output" }, () =>
        unionType(Array.from(type.symbols, (symbol) => JSON.stringify(symbol))),
      );
    case "array":
      return arrayType(nested(type.element), side);
    case "map":
      return objectType([], nested(type.element));
    case "union": {
      const tag = side === "input" ? "$type?" : "$type";
      return unionType(
        type.branches.map((branch) =>
          branch.kind === "record" && hasSeveralRecords(type)
            ? `({ ${tag}: ${JSON.stringify(branch.name)} } & ${nested(branch)})`
            : nested(branch),
        ),
      );
    }
    default: {
      const name = conversionOf(type) ? `${type.kind} ${logicalTypeOf(type)}` : type.kind;
      return scalars[name as keyof typeof scalars][side];
    }
  }
}

/** Two schemas share a declaration only if they have the same version of the type. */
function identityOf(type: NamedType): { key: string; name: string; doc: string | undefined } {
  return { key: new AvroPrinter({}).print(type), name: simpleNameOf(type.name), doc: type.doc };
}

function mayBeOmitted({ type, default: fallback }: AvroField): boolean {
  return (
    fallback !== undefined ||
    (type.kind === "union" && type.branches.some(({ kind }) => kind === "null"))
  );
}
