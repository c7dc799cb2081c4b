import {
  FieldDescriptorProto_Label as Label,
  FieldDescriptorProto_Type as Type,
  type DescriptorProto,
  type EnumDescriptorProto,
  type FieldDescriptorProto,
  type FileDescriptorProto,
} from "@bufbuild/protobuf/wkt";
import { InvalidSchemaError, quoted } from "../invalid-schema-error.ts";
import { keywordOf, mapEntryNameOf } from "./proto-fields.ts";
import type { ProtoSymbols } from "./proto-symbols.ts";

const RANGES_MAX = 1_000;
const IMPLEMENTATION_RANGE = { start: 19_000, end: 20_000 };

/** Checks the rules on names and numbers that Protobuf runtimes enforce when they load a file. */
export function validateProto(symbols: ProtoSymbols): void {
  const { file } = symbols;
  checkUnique("The file", "import", file.dependency);
  checkUnique("The file", "name", namesIn(file));
  for (const symbol of symbols.ownSymbols()) {
    const label = quoted(symbol.fullName.slice(1));
    if (symbol.kind === "enum") validateEnum(symbol.proto, label, file);
    if (symbol.kind !== "message") continue;
    validateMessage(symbol.proto, label);
    for (const field of symbol.proto.field) validateField(field, symbol.fullName, symbols);
  }
}

function validateMessage(message: DescriptorProto, label: string): void {
  checkUnique(label, "name", namesIn(message));
  checkUnique(
    label,
    "field number",
    message.field.map(({ number }) => number),
  );
  const ranges = [IMPLEMENTATION_RANGE, ...message.reservedRange, ...message.extensionRange];
  checkNotReserved(label, message.field, ranges, message.reservedName);
  if (!message.options?.mapEntry) return;
  const layout = message.field.map(({ name, number }) => `${name}=${number}`).join();
  if (layout !== "key=1,value=2" || !/\d|bool|string/.test(keywordOf(message.field[0]!.type)))
    throw new InvalidSchemaError(
      `${label} is not a valid map entry. Use an integer, bool or string key.`,
    );
}

function validateField(field: FieldDescriptorProto, scope: string, symbols: ProtoSymbols): void {
  const label = quoted(`${scope.slice(1)}.${field.name}`);
  const isRepeated = field.label === Label.REPEATED;
  if (Object.hasOwn(field, "defaultValue")) validateDefault(field, label, symbols);
  const isMap = isRepeated && field.typeName === `${scope}.${mapEntryNameOf(field.name)}`;
  if (symbols.message(field.typeName)?.options?.mapEntry && !isMap)
    throw new InvalidSchemaError(`${label} uses a map entry as its type. Use map<key, value>.`);
}

function validateDefault(field: FieldDescriptorProto, label: string, symbols: ProtoSymbols): void {
  if (
    symbols.file.syntax === "proto3" ||
    field.label === Label.REPEATED ||
    field.type === Type.MESSAGE
  )
    throw new InvalidSchemaError(`${label} cannot have a default value. Remove the default.`);
  const type = symbols.get(field.typeName);
  if (type?.kind === "enum" && !type.proto.value.some(({ name }) => name === field.defaultValue))
    throw new InvalidSchemaError(
      `The default of ${label} is not a value of its enum. Choose one of the values.`,
    );
}

function validateEnum(type: EnumDescriptorProto, label: string, file: FileDescriptorProto): void {
  const numbers = type.value.map(({ number }) => number);
  if (numbers.length === 0 || (file.syntax === "proto3" && numbers[0] !== 0))
    throw new InvalidSchemaError(`${label} has no default value. Add a first value with number 0.`);
  if (!type.options?.allowAlias) checkUnique(label, "number", numbers);
  const ranges = type.reservedRange.map(({ start, end }) => ({ start, end: end + 1 }));
  checkNotReserved(label, type.value, ranges, type.reservedName);
}

/** Enum values belong to the scope that contains the enum. */
function namesIn(scope: FileDescriptorProto | DescriptorProto): string[] {
  return [
    ...("field" in scope
      ? [...scope.field, ...scope.oneofDecl, ...scope.nestedType]
      : scope.messageType),
    ...scope.enumType,
    ...scope.enumType.flatMap(({ value }) => value),
  ].map(({ name }) => name);
}

function checkUnique(label: string, kind: string, values: readonly (string | number)[]): void {
  const seen = new Set<string | number>();
  for (const value of values) {
    if (seen.has(value))
      throw new InvalidSchemaError(
        `${label} uses the ${kind} ${quoted(String(value))} twice. Change or remove one.`,
      );
    seen.add(value);
  }
}

function checkNotReserved(
  label: string,
  members: readonly { name: string; number: number }[],
  ranges: readonly { start: number; end: number }[],
  reservedNames: readonly string[],
): void {
  if (ranges.length > RANGES_MAX)
    throw new InvalidSchemaError(
      `${label} exceeds the limit of ${RANGES_MAX} reserved ranges. Merge adjacent ranges.`,
    );
  const names = new Set(reservedNames);
  for (const { name, number } of members) {
    if (names.has(name) || ranges.some(({ start, end }) => number >= start && number < end))
      throw new InvalidSchemaError(
        `${label} uses a reserved name or number in ${quoted(`${name} = ${number}`)}. Choose another.`,
      );
  }
}
