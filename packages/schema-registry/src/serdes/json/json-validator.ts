import type { ErrorObject, Options } from "ajv";
import { Ajv2020 } from "ajv/dist/2020.js";
import { fieldProblem } from "../codec.ts";
import type { SchemaBundle } from "./schema-bundle.ts";

/** Allows for the rounding errors of arithmetic, as in 0.1 + 0.2. */
const MULTIPLE_TOLERANCE = 1e-6;

const TOO_WIDE =
  "the schema is too wide for the validator, which supports about 1,000 properties in one " +
  "object. Split the object with $ref, or set jsonFailInvalidSchema to false";

/** Returns the first problem of a JSON value. */
export type Validate = (value: unknown) => string | undefined;

const options: Options = {
  strict: false,
  strictNumbers: true,
  meta: false,
  validateSchema: false,
  verbose: true,
  logger: false,
  code: { regExp: Object.assign(lenientRegExp, { code: "lenientRegExp" }) },
};

/** Compiles a bundled schema with Ajv. With `useDefaults`, validation fills in defaults. */
export function jsonValidator({ schema }: SchemaBundle, { useDefaults = false } = {}): Validate {
  // Checking for own properties is slow, and matters only for names like `valueOf`.
  const text = JSON.stringify(schema);
  const ownProperties = Object.getOwnPropertyNames(Object.prototype).some((name) =>
    text.includes(`"${name}"`),
  );
  const ajv = new Ajv2020({ ...options, ownProperties, useDefaults })
    .removeKeyword("multipleOf")
    .addKeyword({
      keyword: "multipleOf",
      type: "number",
      schemaType: "number",
      errors: false,
      compile: multipleTest,
      error: { message: ({ schema: step }) => `must be multiple of ${step}` },
    });

  try {
    const validate = ajv.compile(schema);
    return (value) => {
      try {
        return validate(value) ? undefined : problemOf(validate.errors!);
      } catch (error) {
        // The engine compiles the generated code at its first call.
        throw explainOverflow(error, `the value is nested too deeply, or ${TOO_WIDE}`);
      }
    };
  } catch (error) {
    throw explainOverflow(error, TOO_WIDE);
  }
}

/** Ajv nests the code for each property in that of the previous one, and overflows the stack. */
function explainOverflow(cause: unknown, problem: string): unknown {
  return (cause as Error).name === "RangeError" ? new RangeError(problem, { cause }) : cause;
}

/** Replaces Ajv's `multipleOf`, whose floating-point error grows with the value. */
function multipleTest(step: number): (value: number) => boolean {
  const divisor = decimalOf(step);
  return (value) => {
    if (Number.isSafeInteger(value) && Number.isSafeInteger(step)) return value % step === 0;
    if (Math.abs(value / step - Math.round(value / step)) <= MULTIPLE_TOLERANCE) return true;
    const { digits, exponent } = decimalOf(value);
    const shift = exponent - divisor.exponent;
    return shift >= 0n && (digits * 10n ** shift) % divisor.digits === 0n;
  };
}

/** Splits a number's shortest decimal form into digits and a power of ten. */
function decimalOf(value: number): { digits: bigint; exponent: bigint } {
  const [, whole = "", fraction = "", exponent = 0] =
    /(\d)\.?(\d*)e(.+)/.exec(value.toExponential()) ?? [];
  return { digits: BigInt(whole + fraction), exponent: BigInt(Number(exponent) - fraction.length) };
}

/** Among the branches of a `oneOf`, the deepest error is the most specific. */
function problemOf(errors: readonly ErrorObject[]): string {
  const { instancePath, data, message, params } = errors.toSorted(
    (a, b) => b.instancePath.length - a.instancePath.length,
  )[0]!;
  const path = instancePath.split("/").slice(1);
  const { missingProperty, additionalProperty, unevaluatedProperty } = params as Record<
    string,
    string
  >;
  if (missingProperty !== undefined)
    return fieldProblem([...path, missingProperty], undefined, "but is required");
  const extra = additionalProperty ?? unevaluatedProperty;
  if (extra === undefined) return fieldProblem(path, data, `but ${message}`);
  return fieldProblem(
    [...path, extra],
    (data as Record<string, unknown>)[extra],
    "but is not in the schema",
  );
}

/**
 * Patterns written for Java may start with flags, or have escapes such as `\_` that Unicode mode
 * rejects. A pattern that JavaScript cannot compile fails only the values that need it.
 */
function lenientRegExp(pattern: string): Pick<RegExp, "test"> & { toString(): string } {
  const [prefix = "", flags = ""] = /^\(\?([ims]+)\)/.exec(pattern) ?? [];
  for (const mode of ["u", ""]) {
    try {
      return new RegExp(pattern.slice(prefix.length), flags + mode);
    } catch {
      continue;
    }
  }
  return {
    // Ajv identifies a pattern by its text.
    toString: () => pattern,
    test() {
      throw new TypeError(
        `JavaScript cannot compile the pattern ${pattern}. Change it, or set jsonFailInvalidSchema to false`,
      );
    },
  };
}
