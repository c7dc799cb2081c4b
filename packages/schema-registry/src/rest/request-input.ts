import { messageOf } from "@naru/runtime";
import type { Context } from "hono";
import { parseJson } from "../formats/exact-json.ts";
import { quoted } from "../formats/invalid-schema-error.ts";
import { schemaTypes } from "../formats/parse-schema.ts";
import { reject } from "../registry-error.ts";
import type { SchemaRequest } from "../registry/candidate.ts";
import { rejectTooLarge, SCHEMA_BYTES_MAX } from "../registry/registration.ts";
import { LATEST, type Visibility } from "../registry/versions.ts";
import {
  INT32_MAX,
  isObject,
  MAX_ID_SUBJECT,
  parseObject,
  type SchemaReference,
} from "../store/schema-records.ts";

const SUBJECT_LENGTH_MAX = 1_000;
/** Leaves space for JSON escapes in a schema of the maximum size. */
const BODY_BYTES_MAX = 2 * SCHEMA_BYTES_MAX;
const MEDIA_TYPE = /^application\/(json|octet-stream|vnd\.schemaregistry(\.v1)?\+json)\b/i;

/** Returns a boolean query parameter. Python sends `True`. */
export function flag(c: Context, name: string): boolean {
  return c.req.query(name)?.toLowerCase() === "true";
}

/** Returns the `deleted` and `deletedOnly` query parameters. */
export function visibilityOf(c: Context): Visibility {
  return { deleted: flag(c, "deleted"), deletedOnly: flag(c, "deletedOnly") };
}

/** Applies the `offset` and `limit` query parameters. */
export function paginate<Item>(c: Context, items: readonly Item[], limitMax = Infinity): Item[] {
  const integer = (name: string): number => {
    const text = c.req.query(name) || "-1";
    return /^-?\d+$/.test(text)
      ? Number(text)
      : reject("BAD_REQUEST", `${name} must be an integer.`);
  };
  const [offset, limit] = [Math.max(0, integer("offset")), integer("limit")];
  return items.slice(offset, offset + Math.min(limitMax, limit < 0 ? Infinity : limit));
}

/** Removes the prefix of the default or wildcard context, and rejects any other context. */
export function stripContext(name: string): string {
  const subject = name.replace(/^:[.*]:/, "");
  return subject.startsWith(":.")
    ? reject(
        "INVALID_SUBJECT",
        `Schema contexts are not supported. Remove the context from ${quoted(name)}.`,
      )
    : subject;
}

/** Validates a subject name. */
export function subjectName(name: string): string {
  const subject = stripContext(name);
  if (["", "__GLOBAL", "__EMPTY", MAX_ID_SUBJECT].includes(subject))
    reject("INVALID_SUBJECT", `The subject name ${quoted(subject)} is reserved. Choose another.`);
  if (subject.length > SUBJECT_LENGTH_MAX || /\p{Cc}/u.test(subject))
    reject(
      "INVALID_SUBJECT",
      `A subject name must have at most ${SUBJECT_LENGTH_MAX} characters and no control characters.`,
    );
  return subject;
}

/** Returns the version in the path. */
export function versionOf(c: Context): number {
  const text = c.req.param("version")!;
  if (/^(latest|-1)$/i.test(text)) return LATEST;
  if (/^\d+$/.test(text) && Number(text) >= 1 && Number(text) <= INT32_MAX) return Number(text);
  return reject(
    "INVALID_VERSION",
    `${quoted(text)} is not a version. Use 'latest' or an integer from 1 to ${INT32_MAX}.`,
  );
}

/** Reads a JSON request body of bounded size and depth. Null fields are omitted by default. */
export async function bodyOf(
  { req }: Context,
  { keepsNulls = false } = {},
): Promise<Record<string, unknown>> {
  if (!MEDIA_TYPE.test(req.header("content-type") ?? "application/json"))
    reject(
      "UNSUPPORTED_MEDIA_TYPE",
      "Set Content-Type to application/vnd.schemaregistry.v1+json or application/json.",
    );

  const contentLength = req.header("content-length");
  if (Number(contentLength) > BODY_BYTES_MAX) rejectTooLarge();
  const text = contentLength === undefined ? await chunkedText(req.raw) : await req.text();

  try {
    parseJson(text);
    const body = parseObject(text.trim());
    return keepsNulls ? (JSON.parse(text.trim()) as typeof body) : body;
  } catch (error) {
    return reject("BAD_REQUEST", `The request body is not a JSON object. ${messageOf(error)}`);
  }
}

async function chunkedText({ body }: Request): Promise<string> {
  const chunks: Uint8Array[] = [];
  let sizeBytes = 0;
  for await (const chunk of (body?.values({ preventCancel: true }) ??
    []) as AsyncIterable<Uint8Array>) {
    sizeBytes += chunk.length;
    if (sizeBytes > BODY_BYTES_MAX) rejectTooLarge();
    chunks.push(chunk);
  }
  return Buffer.concat(chunks).toString();
}

/** Reads the body of a registration, lookup or compatibility test. */
export async function schemaRequestOf(c: Context, subject: string): Promise<SchemaRequest> {
  const { schema = "", schemaType, references, metadata, ruleSet, id, version } = await bodyOf(c);
  if (typeof schema !== "string")
    reject(
      "INVALID_SCHEMA",
      '"schema" must be a string. Encode a JSON schema with JSON.stringify.',
    );
  if (schema.length > SCHEMA_BYTES_MAX) rejectTooLarge();
  if (metadata !== undefined && !isObject(metadata))
    reject("INVALID_SCHEMA", '"metadata" must be an object.');
  if (ruleSet !== undefined && !isObject(ruleSet))
    reject("INVALID_RULE_SET", '"ruleSet" must be an object.');

  return {
    subject,
    schema: schema.replace(/^\ufeff/, ""),
    schemaType:
      schemaTypes.find((type) => type === (schemaType || "AVRO")) ??
      reject("INVALID_SCHEMA", `"schemaType" must be one of ${schemaTypes.join(", ")}.`),
    references: referencesOf(references),
    metadata,
    ruleSet,
    id: positiveInteger("id", id),
    version: positiveInteger("version", version),
    normalize: flag(c, "normalize"),
  };
}

function referencesOf(input: unknown = []): SchemaReference[] | undefined {
  const errorMessage =
    '"references" must be an array of objects with a name, a subject and a version.';
  if (!Array.isArray(input) || !input.every(isObject)) reject("INVALID_SCHEMA", errorMessage);
  if (input.length === 0) return undefined;
  return input.map(({ name, subject, version }) => {
    if (typeof name !== "string" || typeof subject !== "string" || version === undefined)
      reject("INVALID_SCHEMA", errorMessage);
    return {
      name,
      subject: subjectName(subject),
      version: positiveInteger("version", version) ?? LATEST,
    };
  });
}

/** Clients send 0 or -1 for an unset number, and scripts often send numbers as strings. */
function positiveInteger(name: string, input: unknown = 0): number | undefined {
  const value = typeof input === "string" || typeof input === "number" ? Number(input) : NaN;
  if (!Number.isInteger(value) || value < -1 || value > INT32_MAX)
    reject("INVALID_SCHEMA", `"${name}" must be an integer from 1 to ${INT32_MAX}.`);
  return value > 0 ? value : undefined;
}
