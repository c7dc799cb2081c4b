/**
 * Parses schema files. A message is a header line followed by one line per field.
 *
 *   # What the message is for.
 *   request FetchRequest key 1 versions 4-18 flexible 12+ listeners broker,controller
 *     # What the field is for.
 *     clusterId  string? = null  12+   tag 0, ignorable
 *     topics     []FetchTopic
 *       topic    string          0-12  ignorable, topicName
 *     struct Shared 3+
 *       name     string
 *
 * A field has a name, a type, an optional "= default", versions and flags.
 *
 * - Omitted versions are inherited from the enclosing struct, or are "0+" at the top level.
 * - "?" makes a field nullable in all its versions, and the flag "nullable 7+" in some.
 * - A struct's fields are indented below the field of that type. Shared structs come at the end.
 * - "= max" is Long.MAX_VALUE, used as a sentinel.
 * - "opaque" keeps all 64 bits of an int64, as a bigint.
 * - "clamped" decodes an int64 beyond 2^53 as the nearest safe integer.
 * - "classic" writes a string with a non-compact length.
 */
import {
  INT64_MAX,
  NO_VERSIONS,
  messageKinds,
  parseVersions,
  primitives,
  type DefaultValue,
  type ElementType,
  type Field,
  type Message,
  type MessageKind,
  type Primitive,
  type Struct,
  type Versions,
} from "./schema.ts";

interface Line {
  readonly number: number;
  readonly depth: number;
  readonly text: string;
  readonly doc: string | undefined;
}

const ALL_VERSIONS: Versions = { low: 0, high: Infinity };
const entities = ["transactionalId", "producerId", "groupId", "topicName", "brokerId"];

/** Parses all messages of one schema file. `fileName` is the file name for errors. */
export function parseSchema(text: string, fileName: string): Message[] {
  const lines = text.split("\n").map((line, index) => toLine(line, index + 1));
  const messages: Message[] = [];
  let doc: string[] = [];
  for (let at = 0; at < lines.length;) {
    const line = lines[at]!;
    let end = at + 1;
    if (line.text === "") {
      if (line.doc === undefined) doc = [];
      else doc.push(line.doc);
    } else {
      while (end < lines.length && (lines[end]!.depth > 0 || isComment(lines[end]!))) end += 1;
      try {
        messages.push(parseMessage(line, lines.slice(at + 1, end), doc));
      } catch (error) {
        throw new Error(`${fileName}: ${(error as Error).message}`, { cause: error });
      }
      doc = [];
    }
    at = end;
  }
  return messages;
}

function isComment(line: Line): boolean {
  return line.text === "" && line.doc !== undefined && line.depth > 0;
}

function toLine(raw: string, number: number): Line {
  const match = /^((?:[^"#]|"[^"]*")*)(?:#\s?(.*))?$/.exec(raw);
  const code = match?.[1] ?? "";
  const indent = raw.length - raw.trimStart().length;
  return { number, depth: indent / 2, text: code.trim(), doc: match?.[2]?.trim() };
}

function parseMessage(header: Line, body: readonly Line[], doc: readonly string[]): Message {
  const [kind, name, ...tokens] = header.text.split(/\s+/);
  if (!messageKinds.includes(kind as MessageKind) || name === undefined) {
    throw new Error(`line ${header.number}: found "${header.text}", expected a message.`);
  }
  const attributes = parseAttributes(tokens);
  const key = attributes.get("key");
  return {
    kind: kind as MessageKind,
    name,
    key: key === undefined ? undefined : Number(key),
    versions: parseVersions(attributes.get("versions")!),
    flexible: parseVersions(attributes.get("flexible") ?? "none"),
    latestVersionUnstable: attributes.has("unstable"),
    listeners: attributes.get("listeners")?.split(",") ?? [],
    ...parseBody(withDocs(body)),
    doc,
  };
}

/** Removes comment lines, and attaches each comment to the next line as its documentation. */
function withDocs(body: readonly Line[]): Line[] {
  const lines: Line[] = [];
  let doc: string[] = [];
  for (const line of body) {
    if (line.text !== "") {
      lines.push({ ...line, doc: doc.length === 0 ? undefined : doc.join(" ") });
      doc = [];
    } else if (line.doc !== undefined) doc.push(line.doc);
  }
  return lines;
}

/** Parses name-value pairs. "unstable" is the only attribute without a value. */
function parseAttributes(tokens: readonly string[]): Map<string, string> {
  const attributes = new Map<string, string>();
  for (let at = 0; at < tokens.length; at += 1) {
    const token = tokens[at]!;
    attributes.set(token, token === "unstable" ? "" : tokens[(at += 1)]!);
  }
  return attributes;
}

function parseBody(lines: readonly Line[]): Pick<Message, "fields" | "structs" | "shared"> {
  const structs = new Map<string, Struct>();
  const shared = new Set<string>();
  const firstStruct = lines.findIndex((line) => line.text.startsWith("struct "));
  const end = firstStruct === -1 ? lines.length : firstStruct;
  const reader = new FieldReader(structs);
  const fields = reader.fields(lines.slice(0, end), 1, ALL_VERSIONS);
  for (const [head, ...rest] of splitStructs(lines.slice(end))) {
    const [, name, versionsText] = head!.text.split(/\s+/);
    const versions = versionsText === undefined ? ALL_VERSIONS : parseVersions(versionsText);
    shared.add(name!);
    structs.set(name!, { name: name!, versions, fields: reader.fields(rest, 2, versions) });
  }
  return { fields, structs, shared };
}

function splitStructs(lines: readonly Line[]): Line[][] {
  const parts: Line[][] = [];
  for (const line of lines) {
    if (line.depth === 1) parts.push([line]);
    else parts.at(-1)!.push(line);
  }
  return parts;
}

class FieldReader {
  readonly #structs: Map<string, Struct>;

  constructor(structs: Map<string, Struct>) {
    this.#structs = structs;
  }

  /** Parses the fields at `depth`. Lines indented below a field define its struct. */
  fields(lines: readonly Line[], depth: number, inherited: Versions): Field[] {
    const fields: Field[] = [];
    for (let at = 0; at < lines.length;) {
      const line = lines[at]!;
      if (line.depth !== depth) throw new Error(`line ${line.number}: unexpected indentation.`);
      let end = at + 1;
      while (end < lines.length && lines[end]!.depth > depth) end += 1;
      const field = parseField(line, inherited);
      fields.push(field);
      if (end > at + 1) {
        if (!("struct" in field.type)) throw new Error(`line ${line.number}: no struct type.`);
        const name = field.type.struct;
        if (this.#structs.has(name)) throw new Error(`line ${line.number}: second ${name}.`);
        // Register the struct before its nested structs, to preserve the order of the file.
        this.#structs.set(name, { name, versions: field.versions, fields: [] });
        const inner = this.fields(lines.slice(at + 1, end), depth + 1, field.versions);
        this.#structs.set(name, { name, versions: field.versions, fields: inner });
      }
      at = end;
    }
    return fields;
  }
}

function parseField(line: Line, inherited: Versions): Field {
  const tokens = line.text.match(/"[^"]*"|[^\s,]+/g) ?? [];
  const [name, typeText] = [tokens.shift(), tokens.shift()];
  if (name === undefined || typeText === undefined) {
    throw new Error(`line ${line.number}: found "${line.text}", expected a field.`);
  }
  const array = typeText.startsWith("[]");
  const type = parseType(typeText.replace(/^\[\]/, "").replace(/\?$/, ""));
  let defaultText: string | undefined;
  if (tokens[0] === "=") {
    tokens.shift();
    defaultText = tokens.shift();
  }
  const versions = /^\d/.test(tokens[0] ?? "") ? parseVersions(tokens.shift()!) : inherited;
  const flags = parseFlags(tokens, line);
  return {
    name,
    type,
    array,
    versions,
    nullable: typeText.endsWith("?") ? versions : flags.nullable,
    default: defaultText === undefined ? undefined : parseDefault(defaultText),
    tag: flags.tag,
    ignorable: flags.names.has("ignorable"),
    mapKey: flags.names.has("mapKey"),
    classic: flags.names.has("classic"),
    opaque: flags.names.has("opaque"),
    clamped: flags.names.has("clamped"),
    entity: entities.find((entity) => flags.names.has(entity)),
    doc: line.doc,
  };
}

interface Flags {
  readonly names: ReadonlySet<string>;
  readonly tag: number | undefined;
  readonly nullable: Versions;
}

function parseFlags(tokens: readonly string[], line: Line): Flags {
  const known = ["ignorable", "mapKey", "classic", "opaque", "clamped", ...entities];
  const names = new Set<string>();
  let tag: number | undefined;
  let nullable = NO_VERSIONS;
  for (let at = 0; at < tokens.length; at += 1) {
    const token = tokens[at]!;
    if (token === "tag") tag = Number(tokens[(at += 1)]);
    else if (token === "nullable") nullable = parseVersions(tokens[(at += 1)]!);
    else if (known.includes(token)) names.add(token);
    else throw new Error(`line ${line.number}: found flag "${token}".`);
  }
  return { names, tag, nullable };
}

function parseType(text: string): ElementType {
  if (primitives.includes(text as Primitive)) return { primitive: text as Primitive };
  if (/^[A-Z]\w*$/.test(text)) return { struct: text };
  throw new Error(`found type "${text}", expected a primitive or a struct's name.`);
}

function parseDefault(text: string): DefaultValue {
  if (text === "null") return null;
  if (text === "max") return INT64_MAX;
  if (text === "true" || text === "false") return text === "true";
  if (text.startsWith('"')) return JSON.parse(text) as string;
  const number = Number(text);
  if (Number.isNaN(number)) throw new Error(`found default "${text}".`);
  return number;
}
