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
  const left = new Map(naruMessages.map((message) => [message.name, message]));
  for (const [file, text] of jsonTexts) {
    const kafkaMessage = parseKafkaJson(text);
    const our = left.get(kafkaMessage.name);
    left.delete(kafkaMessage.name);
    if (our === undefined) differences.push(`${kafkaMessage.name}: ours lacks it (${file}).`);
    else compareMessage(our, kafkaMessage, differences);
  }
  for (const name of left.keys()) differences.push(`${name}: Kafka lacks it.`);
  return differences;
}

function compareMessage(our: Message, kafkaMessage: KafkaMessage, differences: string[]): void {
  const compare = comparer(kafkaMessage.name, differences);
  compare("kind", our.kind, kafkaMessage.type);
  compare("key", our.key, kafkaMessage.apiKey);
  compare("versions", show(our.versions), show(parseVersions(kafkaMessage.validVersions)));
  compare(
    "flexible",
    show(our.flexible),
    show(parseVersions(kafkaMessage.flexibleVersions ?? "none")),
  );
  compare("unstable", our.latestVersionUnstable, kafkaMessage.latestVersionUnstable ?? false);
  compare("listeners", our.listeners.join(), (kafkaMessage.listeners ?? []).join());
  const shared = kafkaMessage.commonStructs ?? [];
  compare("shared structs", [...our.shared].join(), shared.map(({ name }) => name).join());
  compareFields(our, our, kafkaMessage, differences);
  for (const struct of shared) {
    const ourStruct = our.structs.get(struct.name);
    if (ourStruct === undefined) continue;
    const versions = show(parseVersions(struct.versions ?? "0+"));
    compare(`${struct.name} versions`, show(ourStruct.versions), versions);
    compareFields(our, ourStruct, struct, differences);
  }
}

function compareFields(
  message: Message,
  our: Struct,
  kafkaStruct: KafkaStruct,
  differences: string[],
): void {
  const where = our === message ? message.name : `${message.name}.${our.name}`;
  const fields = kafkaStruct.fields ?? [];
  const names = our.fields.map(({ name }) => name).join();
  comparer(where, differences)("fields", names, fields.map((field) => lower(field.name)).join());
  for (const field of fields) {
    const ourField = our.fields.find(({ name }) => name === lower(field.name));
    if (ourField === undefined) continue;
    compareField(ourField, field, comparer(`${where}.${ourField.name}`, differences));
    if (field.fields === undefined || !("struct" in ourField.type)) continue;
    const struct = message.structs.get(ourField.type.struct);
    if (struct === undefined) differences.push(`${where}.${ourField.name}: its struct is missing.`);
    else compareFields(message, struct, { name: struct.name, fields: field.fields }, differences);
  }
}

type Compare = (attribute: string, naruValue: unknown, kafkaValue: unknown) => void;

function compareField(our: Field, kafkaField: KafkaField, compare: Compare): void {
  const type = "struct" in our.type ? our.type.struct : our.type.primitive;
  const versions = kafkaField.versions ?? kafkaField.taggedVersions ?? "none";
  compare("type", `${our.array ? "[]" : ""}${type}`, kafkaField.type);
  compare("versions", show(our.versions), show(parseVersions(versions)));
  const nullable = parseVersions(kafkaField.nullableVersions ?? "none");
  compare("nullable", show(our.nullable), show(nullable));
  compare("tag", our.tag, kafkaField.tag);
  // Naru's schemas have no separate tagged versions. A tagged field is tagged in all its versions.
  if (our.tag !== undefined) {
    const tagged = parseVersions(kafkaField.taggedVersions ?? "none");
    compare("tagged versions", show(our.versions), show(tagged));
  }
  compare("default", showDefault(our.default), kafkaDefault(kafkaField));
  compare("ignorable", our.ignorable, kafkaField.ignorable ?? false);
  compare("mapKey", our.mapKey, kafkaField.mapKey ?? false);
  compare("classic", our.classic, kafkaField.flexibleVersions === "none");
  compare("entity", our.entity, kafkaField.entityType);
}

function comparer(where: string, differences: string[]): Compare {
  return (attribute, naruValue, kafkaValue) => {
    if (naruValue === kafkaValue) return;
    differences.push(
      `${where}: ${attribute}: ours is ${String(naruValue)}, Kafka's is ${String(kafkaValue)}.`,
    );
  };
}

function show(versions: Versions): string {
  return versions.high < versions.low ? "none" : `${versions.low}-${versions.high}`;
}

function showDefault(value: DefaultValue | undefined): string {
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

function lower(name: string): string {
  return name[0]!.toLowerCase() + name.slice(1);
}
