// JSON Schema with values that are checked against the inferred type in both directions.
//
// A record holds a validator's output, which is what the registered schema describes. A record that
// matches the schema is therefore returned as it is. Any other record, such as one of another
// version, is adapted by the validator or by the schema's defaults, or else rejected.
import type { StandardSchema } from "@naru/client";
import { hasRoundedInteger, parseJsonText } from "@naru/client/tools";
import { SchemaDocuments } from "../../formats/json-schema/schema-documents.ts";
import type { Decode } from "../codec.ts";
import type { SerdeFormat } from "../registry-serde.ts";
import { jsonFormat, jsonPayload } from "./json-codec.ts";
import { jsonValidator, type Validate } from "./json-validator.ts";
import { SchemaBundle } from "./schema-bundle.ts";
import { parseWith } from "./standard-schema.ts";

type Convert = (value: unknown) => unknown;

/**
 * Returns the format of `typedJsonSchema`. Stream state mostly holds validator outputs, which must
 * not be transformed again. For state, the validator therefore runs only on invalid outputs.
 */
export function typedJsonFormat(schema: object, use: "topic" | "state"): SerdeFormat {
  const parse: Convert | undefined =
    "~standard" in schema ? (value) => parseWith(schema as StandardSchema, value) : undefined;
  return {
    ...jsonFormat,
    codec(localSchema, settings) {
      const untyped = jsonFormat.codec(localSchema, settings);
      // An output has all its defaults, although Valibot does not list them as required.
      const bundle = new SchemaBundle(
        new SchemaDocuments(localSchema!),
        parse && { defaulted: "required" },
      );
      const validate = jsonValidator(bundle);
      const decode = decoder(
        settings.jsonFailInvalidSchema === false ? undefined : validate,
        parse ?? defaultsFiller(bundle),
      );

      return {
        encoder(target) {
          const encoder = untyped.encoder(target);
          if (parse === undefined) return encoder;
          const outputOf: Convert = (value) =>
            use === "state" && validate(value) === undefined ? value : parse(value);
          return { ...encoder, encode: (value, prefix) => encoder.encode(outputOf(value), prefix) };
        },
        decoder: () => decode,
      };
    },
  };
}

function decoder(validate: Validate | undefined, adapt: Convert): Decode {
  return (bytes, header) => {
    const text = jsonPayload(bytes, header);
    const value = parseJsonText(text);
    if (hasRoundedInteger(text))
      throw new RangeError(
        "an integer beyond 2^53 would be rounded. Use jsonSchema, which reads it as a bigint",
      );
    return validate?.(value) === undefined ? value : adapt(value);
  };
}

function defaultsFiller(bundle: SchemaBundle): Convert {
  let validate: Validate | undefined;
  return (value) => {
    const problem = (validate ??= jsonValidator(bundle, { useDefaults: true }))(value);
    if (problem !== undefined) throw new TypeError(problem);
    return value;
  };
}
