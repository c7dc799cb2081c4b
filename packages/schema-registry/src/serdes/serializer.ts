import type { SerdeContext } from "@naru/client";
import { OutageLog } from "@naru/client/tools";
import { messageOf } from "@naru/runtime";
import type { LookupCache } from "../client/lookup-cache.ts";
import { invalidOption } from "../client/registry-options.ts";
import type { SchemaLookups } from "../client/schema-lookups.ts";
import type { SchemaVersion } from "../client/schema-source.ts";
import { compileOrReject, serdeError, type Codec, type Encoder } from "./codec.ts";
import type { OwnSchema } from "./local-schema.ts";
import type { RuleGuard } from "./rule-guard.ts";
import type { SerdeSettings } from "./serde-options.ts";
import { subjectName } from "./subject-name.ts";
import { schemaHeaderName, writeSchemaId } from "./wire-format.ts";

/** The prefix of a payload whose schema is identified elsewhere. */
export const NO_PREFIX: Buffer = Buffer.alloc(0);

/** The parts that a serde is built from. */
export interface SerdeParts {
  readonly lookups: SchemaLookups;
  readonly settings: SerdeSettings;
  readonly codec: Codec;
  readonly rules: RuleGuard;
  readonly own: (OwnSchema & { readonly encoder: Encoder }) | undefined;
}

/** The registered schema that the keys or values of one topic are written with. */
export interface WriterSchema {
  readonly subject: string;
  readonly encoder: Encoder;
  readonly prefix: Buffer;
  readonly header: Buffer | undefined;
  /** If set, every send fails. Unlike a failed lookup, it replaces the old version on refresh. */
  readonly ruleError: Error | undefined;
  isExpired: boolean;
  refreshOutages?: OutageLog;
}

/** Serializes either keys or values. Only the first call for a topic is asynchronous. */
export class Serializer {
  readonly #parts: SerdeParts;
  readonly #part: "key" | "value";
  readonly #byTopic: LookupCache<string, WriterSchema>;

  constructor(parts: SerdeParts, part: "key" | "value") {
    this.#parts = parts;
    this.#part = part;
    this.#byTopic = parts.lookups.createCache();
  }

  serialize(value: unknown, to: SerdeContext): Buffer | Promise<Buffer> {
    const schema = this.#byTopic.get(to.topic, this.#selectSchema);
    if (schema instanceof Promise) return schema.then((loaded) => write(loaded, value, to));
    if (schema.isExpired) this.#refresh(to.topic, schema);
    return write(schema, value, to);
  }

  /** Registers or looks up the serde's own schema. */
  async registerOrLookUp(subject: string): Promise<WriterSchema> {
    const { lookups, settings, own } = this.#parts;
    if (own === undefined)
      throw invalidOption("schema", "To serialize, set schema, useLatestVersion or useSchemaId.");
    const registration = {
      autoRegister: settings.autoRegisterSchemas ?? true,
      normalize: settings.normalizeSchemas,
    };
    const found = await lookups.identify(subject, own, registration);
    const ruleSet = settings.ignoreRules ? undefined : await lookups.rulesOf(found, subject);
    return this.#writerSchema(subject, own.encoder, { ...found, ruleSet });
  }

  subjectOf(topic: string): string {
    const { settings, own } = this.#parts;
    const subject = subjectName(settings, { topic, part: this.#part }, own?.encoder.recordName);
    if (subject !== undefined) return subject;
    const option = `${this.#part}SubjectNameStrategy` as const;
    throw invalidOption(
      option,
      `${settings[option]} requires a schema with a name (in JSON Schema, a title).`,
    );
  }

  readonly #selectSchema = async (topic: string): Promise<WriterSchema> => {
    const { lookups, settings, codec, own } = this.#parts;
    const subject = this.subjectOf(topic);
    const id = settings.useSchemaId;
    if (id === -1 && !(settings.useLatestVersion ?? own === undefined))
      return this.registerOrLookUp(subject);
    const found =
      id === -1 ? await lookups.latest(subject) : { ...(await lookups.byId(id, subject)), id };
    const source = await lookups.sourceOf(found, subject);
    const schema = this.#writerSchema(
      subject,
      compileOrReject(`schema ${found.id}`, () => codec.encoder(source)),
      found,
    );
    if (id === -1) this.#expireLater(schema);
    return schema;
  };

  #writerSchema(
    subject: string,
    encoder: Encoder,
    { id, guid, ruleSet }: Pick<SchemaVersion, "id" | "guid" | "ruleSet">,
  ): WriterSchema {
    const usesHeader =
      this.#parts.settings[`${this.#part}SchemaIdSerializer`] === "HeaderSchemaIdSerializer";
    const prefix = writeSchemaId(id, encoder.messageIndexes);
    const header = usesHeader ? writeSchemaId(guid ?? id, encoder.messageIndexes) : undefined;
    const ruleError = this.#parts.rules.checkWriting(subject, ruleSet);
    return { subject, encoder, prefix, header, ruleError, isExpired: false };
  }

  #expireLater(schema: WriterSchema): void {
    const { latestCacheTtlSec, runtime } = this.#parts.settings;
    if (latestCacheTtlSec !== -1)
      runtime.clock.schedule(1_000 * latestCacheTtlSec, () => (schema.isExpired = true));
  }

  /**
   * Refreshes in the background and keeps the old version, so an outage does not stop a producer.
   */
  #refresh(topic: string, old: WriterSchema): void {
    const outages = (old.refreshOutages ??= new OutageLog(this.#parts.settings.logger));
    const operation = `Refreshing subject ${old.subject}`;

    old.isExpired = false;
    this.#selectSchema(topic).then(
      (latest) => {
        outages.recovered(operation);
        this.#byTopic.set(topic, latest);
      },
      (error: unknown) => {
        outages.failed(operation, `Cannot refresh subject ${old.subject}. ${messageOf(error)}`);
        this.#expireLater(old);
      },
    );
  }
}

/** Serializes a value, and replaces or removes a schema header copied from another record. */
export function write(
  { subject, encoder, prefix, header, ruleError }: WriterSchema,
  value: unknown,
  to: SerdeContext,
): Buffer {
  if (ruleError !== undefined) throw ruleError;
  const name = schemaHeaderName(to);
  if (header !== undefined && to.setHeader === undefined)
    throw new TypeError("HeaderSchemaIdSerializer requires a context with setHeader.");
  if (header !== undefined || (to.headers.length > 0 && to.headers.get(name) !== undefined))
    to.setHeader?.(name, header);
  try {
    return encoder.encode(value, header === undefined ? prefix : NO_PREFIX);
  } catch (cause) {
    throw serdeError("INVALID_VALUE", `Cannot serialize for subject ${subject}`, cause);
  }
}
