import { withCheckTimeout } from "../formats/comparison.ts";
import { InvalidSchemaError, quoted } from "../formats/invalid-schema-error.ts";
import type { ParsedSchema } from "../formats/schema-format.ts";
import { sortedJson } from "../node/schema-guid.ts";
import type { StoredVersion } from "../store/registry-state.ts";
import type { SchemaContent, SchemaReference } from "../store/schema-records.ts";
import type { SchemaResolver } from "./schema-resolver.ts";
import { configOf } from "./settings.ts";
import { hasVersionProperty, withVersionProperty } from "./version-property.ts";
import { LATEST, visibleVersions } from "./versions.ts";

const MESSAGES_MAX = 20;

/** A schema that a client registers, looks up or tests under a subject. */
export interface SchemaRequest extends SchemaContent {
  readonly subject: string;
  readonly normalize: boolean;
  readonly id?: number | undefined;
  readonly version?: number | undefined;
}

/** A requested schema in the form in which it would be stored. */
export class CandidateSchema {
  readonly content: SchemaContent;
  readonly #resolver: SchemaResolver;
  readonly #request: SchemaRequest;
  readonly #config: ReturnType<typeof configOf>;
  readonly #form: "canonical" | "normalized";
  readonly #parsed: ParsedSchema;

  /** Parses leniently, so that a schema that another registry accepted can still be found. */
  constructor(resolver: SchemaResolver, request: SchemaRequest) {
    const { schemaType, metadata, ruleSet } = request;
    if (request.schema.trim() === "")
      throw new InvalidSchemaError('The schema is empty. Send its text in the "schema" field.');

    this.#resolver = resolver;
    this.#config = configOf(resolver.state, request.subject);
    this.#form = request.normalize || this.#config.normalize ? "normalized" : "canonical";
    const references = this.#orderReferences(
      request.references?.map((reference) => {
        const latest =
          reference.version === LATEST
            ? visibleVersions(resolver.state.versions(reference.subject)).at(-1)
            : undefined;
        return { ...reference, version: (latest ?? reference).version };
      }),
    );

    this.#request = { ...request, references };
    this.#parsed = resolver.parse(this.#request);
    this.content = {
      schemaType,
      schema: this.#parsed[this.#form](),
      references,
      metadata,
      ruleSet,
    };
  }

  /** Applies the stricter checks for new schemas. */
  validate(): void {
    const deleted = this.content.references?.find(
      (each) => this.#resolver.state.version(each)?.deleted,
    );
    if (deleted !== undefined)
      throw new InvalidSchemaError(
        `Reference ${quoted(deleted.name)} points to a deleted version. Use a version that is not deleted.`,
      );
    if (this.#config.validateNewSchemas !== false)
      this.#resolver.parse(this.#request, { isStored: false });
  }

  /** The content as earlier releases stored it, which may already have an id. */
  legacyContent(): SchemaContent {
    if (this.#form === "canonical") return this.content;
    return { ...this.content, schema: this.#parsed.legacyNormalized() };
  }

  /** Returns the latest version with this schema, preferring those that keep its earlier id. */
  findIn(versions: readonly StoredVersion[]): StoredVersion | undefined {
    let found = versions.filter((stored) => this.matches(stored));
    const prefer = (isBetter: (stored: StoredVersion) => boolean): void => {
      if (found.some(isBetter)) found = found.filter(isBetter);
    };

    if (this.#form === "normalized" && found.length > 1) {
      const { schema } = this.legacyContent();
      prefer((stored) => this.#resolver.formOf(stored, "legacyNormalized") === schema);
    }
    const usesVersionProperty = hasVersionProperty(this.content.metadata);
    prefer(({ metadata }) => hasVersionProperty(metadata) === usesVersionProperty);
    return found.at(-1);
  }

  /** Returns whether a stored version has this schema. Omitted metadata and rules are ignored. */
  matches(stored: StoredVersion): boolean {
    const { schemaType, schema, references, ruleSet = stored.ruleSet } = this.content;
    if (schemaType !== stored.schemaType) return false;
    // Java's Avro serializer sends referenced types inline.
    const isInlined =
      schemaType === "AVRO" && references === undefined && stored.references !== undefined;
    const hasSameText = isInlined
      ? this.#resolver.formOf(stored, "resolved") === this.#parsed.canonical()
      : stored.schema === schema || this.#resolver.formOf(stored, this.#form) === schema;
    const storedReferences = isInlined ? undefined : this.#orderReferences(stored.references);
    return (
      hasSameText &&
      this.#hasMetadataOf(stored) &&
      sortedJson([references, ruleSet]) === sortedJson([storedReferences, stored.ruleSet])
    );
  }

  /** Returns the violations of the subject's compatibility level, given its earlier versions. */
  incompatibilities(versions: readonly StoredVersion[]): string[] {
    const { compatibilityLevel: level, compatibilityGroup: group } = this.#config;
    if (level === "NONE") return [];
    const groupOf = ({ metadata }: SchemaContent): unknown =>
      group && metadata?.properties?.[group];
    const versionsInGroup = versions.filter((stored) => groupOf(stored) === groupOf(this.content));
    for (const stored of level.endsWith("TRANSITIVE")
      ? versionsInGroup.toReversed()
      : versionsInGroup.slice(-1)) {
      const messages = this.#compare(stored);
      if (messages.length > 0) return messages.slice(0, MESSAGES_MAX);
    }
    return [];
  }

  /** If only one side has `confluent:version`, the other defaults to the stored version. */
  #hasMetadataOf(stored: StoredVersion): boolean {
    const metadataPair = [this.content.metadata ?? stored.metadata, stored.metadata];
    const usesVersionProperty = metadataPair.some(hasVersionProperty);

    const [ownMetadata, other] = metadataPair.map((each) =>
      usesVersionProperty && !hasVersionProperty(each)
        ? withVersionProperty(each, stored.version)
        : each,
    );
    return sortedJson([ownMetadata]) === sortedJson([other]);
  }

  #compare(stored: StoredVersion): string[] {
    const { compatibilityLevel: level, compatibilityPolicy } = this.#config;
    const label = `version ${stored.version}`;
    if (stored.schemaType !== this.content.schemaType)
      return [
        `SCHEMA_TYPE_CHANGED: The type of ${label} is ${stored.schemaType}. Use another subject, or set the compatibility level to NONE.`,
      ];

    const options = { isLenient: compatibilityPolicy === "LENIENT" };
    const check = (reader: ParsedSchema, writer: ParsedSchema, roles: string): string[] =>
      withCheckTimeout(() => reader.problemsReading(writer, options)).map(
        ({ kind, path, description }) => `${kind} at ${path || "/"} (${roles}): ${description}`,
      );
    const previous = this.#parseStored(stored);

    return [
      ...(level.startsWith("FORWARD")
        ? []
        : check(this.#parsed, previous, `reader: new schema, writer: ${label}`)),
      ...(level.startsWith("BACKWARD")
        ? []
        : check(previous, this.#parsed, `reader: ${label}, writer: new schema`)),
    ];
  }

  #parseStored(stored: StoredVersion): ParsedSchema {
    try {
      return this.#resolver.parse(stored);
    } catch (cause) {
      if (!(cause instanceof InvalidSchemaError)) throw cause;
      throw new InvalidSchemaError(
        `Stored version ${stored.version} is invalid. Delete it, or set the compatibility level to NONE. ${cause.message}`,
        { cause },
      );
    }
  }

  #orderReferences(
    references: readonly SchemaReference[] | undefined,
  ): readonly SchemaReference[] | undefined {
    return this.#form === "normalized"
      ? references?.toSorted((a, b) => (a.name < b.name ? -1 : 1))
      : references;
  }
}
