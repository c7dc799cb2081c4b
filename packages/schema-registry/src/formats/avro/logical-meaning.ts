import { printJson } from "../exact-json.ts";
import { logicalTypeOf, type AvroType } from "./avro-type.ts";

const INTEGERS = ["int", "long"] as const;

/** The logical types of the Avro specification, with the types that each can annotate. */
const underlyingKinds: ReadonlyMap<string, readonly AvroType["kind"][]> = new Map(
  Object.entries({
    decimal: ["bytes", "fixed"],
    "big-decimal": ["bytes"],
    uuid: ["string", "fixed"],
    duration: ["fixed"],
    date: ["int"],
    "time-millis": INTEGERS,
    "time-micros": INTEGERS,
    "timestamp-millis": INTEGERS,
    "timestamp-micros": INTEGERS,
    "timestamp-nanos": INTEGERS,
  } as const),
);

/**
 * Describes how a logical type interprets a stored value. A decimal's precision is omitted, and a
 * local timestamp counts as a timestamp, because neither changes the digits that are read. Returns
 * undefined without a known logical type, since Avro requires ignoring any other.
 */
export function logicalMeaningOf(type: AvroType): string | undefined {
  const name = logicalTypeOf(type).replace(/^local-(?=timestamp)/, "");
  if (type.kind === "union" || !underlyingKinds.get(name)?.includes(type.kind)) return undefined;
  if (name !== "decimal") return name;

  const declared = type.properties.get("scale");
  const scale = declared === undefined ? 0 : Number(printJson(declared));
  return Number.isInteger(scale) ? `decimal with scale ${scale}` : undefined;
}
