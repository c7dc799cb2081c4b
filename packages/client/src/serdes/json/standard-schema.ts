/** A schema from any Standard Schema library, such as zod, valibot or arktype. */
export interface StandardSchema<Out = unknown, In = unknown> {
  readonly "~standard": {
    readonly version: 1;
    readonly vendor: string;
    readonly validate: (value: unknown) => SchemaResult<Out> | Promise<SchemaResult<Out>>;
    readonly types?: { readonly input: In } | undefined;
  };
}

/** The output of a schema, or its validation errors. */
export type SchemaResult<Out = unknown> =
  | { readonly value: Out; readonly issues?: undefined }
  | { readonly issues: readonly SchemaIssue[] };

/** One validation error. */
export interface SchemaIssue {
  readonly message: string;
  readonly path?: unknown;
}

/** Runs a schema synchronously. */
export function validate(schema: StandardSchema, value: unknown, topic: string): SchemaResult {
  const result = schema["~standard"].validate(value);
  if (!(result instanceof Promise)) return result;
  result.catch(() => {});
  throw new TypeError(
    `topic ${topic}: its schema validates asynchronously. Write a serde with async: true for it.`,
  );
}

/** Returns a schema's output, or throws its validation errors. */
export function outputOf(result: SchemaResult, topic: string): unknown {
  if (result.issues === undefined) return result.value;
  throw new TypeError(
    `topic ${topic}: the value does not match its schema. ${describeIssues(result.issues)}`,
  );
}

/** Returns the input for an output of a schema with Zod's codecs, or undefined. */
export function tryZodEncode(schema: StandardSchema, output: unknown): unknown {
  if (schema["~standard"].vendor !== "zod") return undefined;
  try {
    return (schema as { encode?(output: unknown): unknown }).encode?.(output);
  } catch {
    // The output is invalid, or the schema has a one-way transform.
    return undefined;
  }
}

/** Formats errors as "items[0].price: Expected a number". */
export function describeIssues(issues: readonly SchemaIssue[]): string {
  const describe = (issue: SchemaIssue): string => {
    const field = pathOf(issue)
      .map((key) => (typeof key === "number" ? `[${key}]` : `.${String(key)}`))
      .join("");
    const message = issueMessage(issue);
    return field === "" ? message : `${field.replace(/^\./, "")}: ${message}`;
  };
  return issues.map(describe).join("; ");
}

/** Returns an error's message without the value, which Valibot, ArkType and Zod 3 quote. */
export function issueMessage(issue: SchemaIssue): string {
  const { message, received, code, kind } = issue as SchemaIssue & Record<string, unknown>;
  if (code === "invalid_enum_value") return message.replace(/, received '.*/s, "");

  if (" arkKind" in issue)
    return message
      .replace(/\(.*\) (?=must be\.\.\.\n)/s, "")
      .replace(/ \(was (?!(?:an? \w+|missing|null|undefined|boolean)\)$).*/s, "");

  // Valibot reports a missing key as "undefined", and an object by the name of its class.
  const { input } = issue as { input?: unknown };
  const isQuoted = kind !== undefined && typeof received === "string" && input !== undefined;
  const isDate = Object.prototype.toString.call(input) === "[object Date]";
  if (!isQuoted || (typeof input === "object" && !isDate)) return message;

  const type = isDate ? "Date" : typeof input;
  if (received.startsWith('"')) return message.replaceAll(received, type);
  // The length of a string is not its value.
  return typeof input !== "string" && message.endsWith(` ${received}`)
    ? message.slice(0, -received.length) + type
    : message;
}

/** Returns the keys that lead to an error. A path segment is a key, or an object with `key`. */
export function pathOf({ path }: SchemaIssue): unknown[] {
  return Array.from(Array.isArray(path) ? path : [], (segment: unknown) =>
    typeof segment === "object" && segment !== null && "key" in segment ? segment.key : segment,
  );
}
