// Reads Protobuf's binary encoding into messages in the shape of `@bufbuild/protobuf`.
//
// A field is identified by its whole tag: the number and the wire type. Data with another wire type
// is kept in `$unknown`, as in Google's runtimes. A value must end inside its enclosing message.
// A missing required field is not an error.
//
// Two bytes can encode a message with hundreds of default values, so each allocation is counted
// against a limit. The sizes are estimates for 64-bit V8. The text of strings is not counted,
// because it is proportional to the input.
import {
  create,
  ScalarType,
  type DescField,
  type DescMessage,
  type Message,
} from "@bufbuild/protobuf";
import { scalarZeroValue } from "@bufbuild/protobuf/reflect";
import { WireType } from "@bufbuild/protobuf/wire";
import type { Struct } from "@bufbuild/protobuf/wkt";
import { Input, type MemoryBudget } from "./input.ts";
import { scalarOf, wireTag, wireTypeOf } from "./scalars.ts";
import { setEntry } from "./set-entry.ts";
import { fromStruct, isJsonObject, isUnwrapped } from "./well-known-types.ts";

const sizeBytes = {
  slot: 8,
  value: 32,
  object: 56,
  hashEntry: 64,
  view: 112,
  firstItem: 152,
} as const;
/** V8 stores an object with more properties as a hash table, sooner if any are added later. */
const COMPACT_PROPERTIES_MAX = { fixed: 128, growing: 12 } as const;

type Fields = Message & Record<string, unknown>;
/** Reads the data after a tag. Returns false if the data must be kept as an unknown field. */
type ReadField = (input: Input, message: Fields) => false | void;
/** Reads one value. A message that occurs twice is merged into the previous one. */
type ReadValue = (input: Input, previous?: unknown) => unknown;

const readerCache = new WeakMap<DescMessage, MessageReader>();

/** Reads the messages of one type. */
export class MessageReader {
  /** Sparse, and indexed by tag. */
  readonly #fields: (ReadField | undefined)[] = [];
  readonly #create: () => Fields;
  readonly #sizeBytes: number;

  static of(type: DescMessage): MessageReader {
    if (!readerCache.has(type)) readerCache.set(type, new MessageReader(type));
    return readerCache.get(type)!;
  }

  private constructor(type: DescMessage) {
    for (const field of type.fields)
      for (const [wireType, read] of fieldReaders(field))
        this.#fields[wireTag(field.number, wireType)] = read;
    this.#create = factoryOf(type);
    this.#sizeBytes = sizeOfEmpty(type);
  }

  /** Reads the message that starts at `start` and extends to the end of the data. */
  decode(data: Uint8Array, start: number, budget: MemoryBudget): Message {
    const input = new Input(data, budget);
    input.pos = start;
    return this.read(input, this.create(input), data.length);
  }

  create({ budget }: Input): Fields {
    budget.use(this.#sizeBytes);
    return this.#create();
  }

  /** Reads fields up to a position, or up to the end tag of a group. */
  read(input: Input, message: Fields, end: number, endTag?: number): Fields {
    while (input.isBefore(end)) {
      const tag = input.nextTag();
      if (tag === endTag) return message;
      const start = input.pos;
      const read = this.#fields[tag];
      if (read === undefined) input.skipField(tag);
      else if (read(input, message) !== false) continue;
      input.budget.use(sizeBytes.object + sizeBytes.view);
      const data = input.data.subarray(start, input.pos);
      append(input, (message.$unknown ??= []), { no: tag >>> 3, wireType: tag & 7, data });
    }
    return message;
  }
}

/** Copying a template is faster than `create`, and the copies take a fraction of the memory. */
function factoryOf(type: DescMessage): () => Fields {
  const empty = create(type);
  if (Object.getPrototypeOf(empty) !== Object.prototype) return () => create(type);
  const template = { ...empty };
  const containers = type.members.flatMap((member): [string, () => object][] => {
    if (member.kind === "oneof") return [[member.localName, () => ({ case: undefined })]];
    if (member.fieldKind === "list") return [[member.localName, () => []]];
    return member.fieldKind === "map" ? [[member.localName, () => ({})]] : [];
  });
  return () => {
    const message: Fields = { ...template };
    for (const [name, createEmpty] of containers) message[name] = createEmpty();
    return message;
  };
}

function sizeOfEmpty(type: DescMessage): number {
  const { $typeName: _, ...empty } = create(type);
  const defaults = Object.values(empty);
  const objectCount = 1 + defaults.filter((value) => typeof value === "object").length;
  const countMax =
    COMPACT_PROPERTIES_MAX[defaults.length < type.members.length ? "growing" : "fixed"];
  const propertyBytes = defaults.length > countMax ? sizeBytes.hashEntry : sizeBytes.slot;
  return objectCount * sizeBytes.object + defaults.length * propertyBytes;
}

function append({ budget }: Input, items: unknown[], item: unknown): void {
  if (items.push(item) === 1) budget.use(sizeBytes.firstItem);
}

/** Returns a reader for each wire type that a field accepts. */
function fieldReaders(field: DescField): [WireType, ReadField][] {
  if (field.fieldKind === "map")
    return [[WireType.LengthDelimited, entryReader(field, field.mapKey)]];
  const wireType = wireTypeOf(field);
  if (field.fieldKind !== "list") return [[wireType, singularReader(field)]];
  const name = field.localName;
  const read = valueReader(field);
  const readItem: ReadField = (input, message) =>
    append(input, message[name] as unknown[], read(input));
  if (field.message !== undefined || wireType === WireType.LengthDelimited)
    return [[wireType, readItem]];
  const readPacked: ReadField = (input, message) => {
    for (const end = input.end(); input.isBefore(end);) readItem(input, message);
  };
  return [
    [wireType, readItem],
    [WireType.LengthDelimited, readPacked],
  ];
}

function singularReader(field: DescField): ReadField {
  const name = field.localName;
  const oneof = field.oneof?.localName;
  const read = valueReader(field);
  const isMessage = field.message !== undefined;
  const closedEnum = field.enum?.open === false ? field.enum.value : undefined;
  if (oneof === undefined && !isMessage && closedEnum === undefined)
    return (input, message) => void (message[name] = read(input));

  const previousIn = (message: Fields): unknown => {
    if (oneof === undefined) return Object.hasOwn(message, name) ? message[name] : undefined;
    const selected = message[oneof] as { case: unknown; value: unknown };
    return selected.case === name ? selected.value : undefined;
  };

  return (input, message) => {
    const value = read(input, isMessage ? previousIn(message) : undefined);
    if (closedEnum !== undefined && closedEnum[value as number] === undefined) return false;
    if (oneof === undefined) message[name] = value;
    else message[oneof] = { case: name, value };
    return undefined;
  };
}

function entryReader(field: DescField, keyType: ScalarType): ReadField {
  const keys = scalarOf(keyType);
  const [keyTag, valueTag] = [wireTag(1, keys.wireType), wireTag(2, wireTypeOf(field))];
  const read = valueReader(field);

  return (input, message) => {
    let key: unknown = scalarZeroValue(keyType, false);
    let value: unknown;
    let hasOtherType = false;
    for (const end = input.end(); input.isBefore(end);) {
      const tag = input.nextTag();
      if (tag === keyTag) key = keys.read(input, field.utf8Validation);
      else if (tag === valueTag) value = read(input, value);
      else {
        input.skipField(tag);
        hasOtherType ||= tag >>> 3 <= 2;
      }
    }

    if (hasOtherType) return false;
    input.budget.use(sizeBytes.hashEntry + sizeBytes.value);
    return setEntry(message[field.localName] as Fields, String(key), value ?? zeroOf(field, input));
  };
}

function zeroOf(field: DescField, input: Input): unknown {
  if (field.scalar !== undefined) return scalarZeroValue(field.scalar, false);
  if (field.enum !== undefined) return field.enum.values[0]!.number;
  return isJsonObject(field) ? {} : MessageReader.of(field.message).create(input);
}

/** Returns the reader of a singular value, a list item or a map value. */
function valueReader(field: DescField): ReadValue {
  if (field.message === undefined) return scalarReader(field);
  const read = nestedReader(field, field.message);
  if (isJsonObject(field))
    return (input, previous) => fromStruct(read(input) as Struct, previous as Fields | undefined);
  if (!isUnwrapped(field)) return read;
  return (input, value) =>
    (read(input, value === undefined ? undefined : { value }) as Fields)["value"];
}

function scalarReader(field: DescField): ReadValue {
  const { scalar, utf8Validation } = field;
  const { read } = scalarOf(scalar);
  const zero = scalarZeroValue(scalar ?? ScalarType.INT32, false);
  const isText = typeof zero === "bigint" && "longAsString" in field && field.longAsString;
  const isInline = field.fieldKind === "list" && ["number", "boolean"].includes(typeof zero);
  const boxedBytes = scalar === ScalarType.BYTES ? sizeBytes.view : sizeBytes.value;
  const valueBytes = isInline ? sizeBytes.slot : boxedBytes;
  return (input) => {
    input.budget.use(valueBytes);
    const value = read(input, utf8Validation);
    return isText ? String(value) : value;
  };
}

function nestedReader(field: DescField, type: DescMessage): ReadValue {
  const endTag =
    wireTypeOf(field) === WireType.StartGroup
      ? wireTag(field.number, WireType.EndGroup)
      : undefined;
  // Compiled on first use, because types can be recursive.
  let reader: MessageReader | undefined;
  return (input, previous) => {
    reader ??= MessageReader.of(type);
    input.enter();
    const message = (previous as Fields | undefined) ?? reader.create(input);
    reader.read(input, message, endTag === undefined ? input.end() : Infinity, endTag);
    input.leave();
    return message;
  };
}
