/** Compares Naru's schemas with Kafka's JSON definitions, field by field. */
import {
  INT64_MAX,
  parseVersions,
  type DefaultValue,
  type Field,
  type Message,
  type Struct,
  type Versions,
} from "./schema.ts";

interface KafkaField {
  readonly name: string;
  readonly type: string;
  readonly versions?: string;
  readonly nullableVersions?: string;
  readonly taggedVersions?: string;
  readonly tag?: number;
  readonly default?: string | number | boolean | null;
  readonly ignorable?: boolean;
  readonly mapKey?: boolean;
  readonly entityType?: string;
  readonly flexibleVersions?: string;
  readonly fields?: readonly KafkaField[];
}

interface KafkaStruct {
  readonly name: string;
  readonly versions?: string;
  readonly fields?: readonly KafkaField[];
}

interface KafkaMessage extends KafkaStruct {
  readonly type: string;
  readonly apiKey?: number;
  readonly validVersions: string;
  readonly flexibleVersions?: string;
  readonly latestVersionUnstable?: boolean;
  readonly listeners?: readonly string[];
  readonly commonStructs?: readonly KafkaStruct[];
}

/** Parses a Kafka definition, which is JSON with `//` comment lines. */
export function parseKafkaJson(text: string): KafkaMessage {
  return JSON.parse(text.replace(/^\s*\/\/.*$/gm, "")) as KafkaMessage;
}

/**
 * Returns one sentence per difference between `naruMessages` and Kafka's definitions, which are
 * given as text by file name. Documentation is not compared.
 */
export function compareMessages(
  naruMessages: readonly Message[],
  jsonTexts: ReadonlyMap<string, string>,
): string[] {
  const differences: string[] = [];
  const unmatched = new Map(naruMessages.map((message) => [message.name, message]));
  for (const [file, text] of jsonTexts) {
    const kafkaMessage = parseKafkaJson(text);
    const naru = unmatched.get(kafkaMessage.name);
    unmatched.delete(kafkaMessage.name);
    if (naru === undefined) differences.push(`${kafkaMessage.name}: ours lacks it (${file}).`);
    else compareMessage(naru, kafkaMessage, differences);
  }
  for (const name of unmatched.keys()) differences.push(`${name}: Kafka lacks it.`);
  return differences;
}

function compareMessage(naru: Message, kafkaMessage: KafkaMessage, differences: string[]): void {
  const compare = comparer(kafkaMessage.name, differences);
  compare("kind", naru.kind, kafkaMessage.type);
  compare("key", naru.key, kafkaMessage.apiKey);
  compare(
    "versions",
    formatVersions(naru.versions),
    formatVersions(parseVersions(kafkaMessage.validVersions)),
  );
  compare(
    "flexible",
    formatVersions(naru.flexible),
    formatVersions(parseVersions(kafkaMessage.flexibleVersions ?? "none")),
  );
  compare("unstable", naru.latestVersionUnstable, kafkaMessage.latestVersionUnstable ?? false);
  compare("listeners", naru.listeners.join(), (kafkaMessage.listeners ?? []).join());
  const shared = kafkaMessage.commonStructs ?? [];
  compare("shared structs", [...naru.shared].join(), shared.map(({ name }) => name).join());
  compareFields(naru, naru, kafkaMessage, differences);
  for (const struct of shared) {
    const naruStruct = naru.structs.get(struct.name);
    if (naruStruct === undefined) continue;
    const versions = formatVersions(parseVersions(struct.versions ?? "0+"));
    compare(`${struct.name} versions`, formatVersions(naruStruct.versions), versions);
    compareFields(naru, naruStruct, struct, differences);
  }
}

function compareFields(
  message: Message,
  naru: Struct,
  kafkaStruct: KafkaStruct,
  differences: string[],
): void {
  const where = naru === message ? message.name : `${message.name}.${naru.name}`;
  const fields = kafkaStruct.fields ?? [];
  const names = naru.fields.map(({ name }) => name).join();
  comparer(where, differences)(
    "fields",
    names,
    fields.map((field) => lowerFirst(field.name)).join(),
  );
  for (const field of fields) {
    const naruField = naru.fields.find(({ name }) => name === lowerFirst(field.name));
    if (naruField === undefined) continue;
    compareField(naruField, field, comparer(`${where}.${naruField.name}`, differences));
    if (field.fields === undefined || !("struct" in naruField.type)) continue;
    const struct = message.structs.get(naruField.type.struct);
    if (struct === undefined)
      differences.push(`${where}.${naruField.name}: its struct is missing.`);
    else compareFields(message, struct, { name: struct.name, fields: field.fields }, differences);
  }
}

type Compare = (attribute: string, naruValue: unknown, kafkaValue: unknown) => void;

function compareField(naru: Field, kafkaField: KafkaField, compare: Compare): void {
  const type = "struct" in naru.type ? naru.type.struct : naru.type.primitive;
  const versions = kafkaField.versions ?? kafkaField.taggedVersions ?? "none";
  compare("type", `${naru.array ? "[]" : ""}${type}`, kafkaField.type);
  compare("versions", formatVersions(naru.versions), formatVersions(parseVersions(versions)));
  const nullable = parseVersions(kafkaField.nullableVersions ?? "none");
  compare("nullable", formatVersions(naru.nullable), formatVersions(nullable));
  compare("tag", naru.tag, kafkaField.tag);
  // Naru's schemas have no separate tagged versions. A tagged field is tagged in all its versions.
  if (naru.tag !== undefined) {
    const tagged = parseVersions(kafkaField.taggedVersions ?? "none");
    compare("tagged versions", formatVersions(naru.versions), formatVersions(tagged));
  }
  compare("default", formatDefault(naru.default), kafkaDefault(kafkaField));
  compare("ignorable", naru.ignorable, kafkaField.ignorable ?? false);
  compare("mapKey", naru.mapKey, kafkaField.mapKey ?? false);
  compare("classic", naru.classic, kafkaField.flexibleVersions === "none");
  compare("entity", naru.entity, kafkaField.entityType);
}

function comparer(where: string, differences: string[]): Compare {
  return (attribute, naruValue, kafkaValue) => {
    if (naruValue === kafkaValue) return;
    differences.push(
      `${where}: ${attribute}: ours is ${String(naruValue)}, Kafka's is ${String(kafkaValue)}.`,
    );
  };
}

function formatVersions(versions: Versions): string {
  return versions.high < versions.low ? "none" : `${versions.low}-${versions.high}`;
}

function formatDefault(value: DefaultValue | undefined): string {
  if (value === undefined) return "the type's";
  return value === INT64_MAX ? "9223372036854775807" : JSON.stringify(value);
}

function kafkaDefault(field: KafkaField): string {
  const value = field.default;
  // Kafka's generator treats JSON null as no default. Only the string "null" is a null default.
  if (value === undefined || value === null) return "the type's";
  if (value === "null") return "null";
  if (field.type === "string") return JSON.stringify(value);
  // Convert hexadecimal to decimal. Keep decimal text as is, because it may not fit in a double.
  const text = String(value);
  return text.startsWith("0x") ? String(Number(text)) : text;
}

function lowerFirst(name: string): string {
  return name[0]!.toLowerCase() + name.slice(1);
}
