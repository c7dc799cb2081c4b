import {
  FieldDescriptorProto_Type as Type,
  type FieldDescriptorProto,
} from "@bufbuild/protobuf/wkt";
import { InvalidSchemaError, quoted } from "../invalid-schema-error.ts";
import { parentOf, type ProtoSymbol, type ProtoSymbols } from "./proto-symbols.ts";

/** Replaces each type name in a file with the full name of its definition. */
export function linkProto(symbols: ProtoSymbols): void {
  const visibleFiles = new Set(symbols.file.dependency.map((path) => symbols.imports(path)!));
  for (const file of visibleFiles)
    for (const index of file.publicDependency)
      visibleFiles.add(symbols.imports(file.dependency[index]!)!);
  visibleFiles.add(symbols.file);

  const find = (
    name: string,
    { referrer, kinds = ["message"] }: { referrer: string; kinds?: string[] },
  ): ProtoSymbol => {
    const symbol = symbols.resolve(name, { scope: parentOf(referrer) });
    if (symbol !== undefined && kinds.includes(symbol.kind) && visibleFiles.has(symbol.file))
      return symbol;
    throw new InvalidSchemaError(
      `${quoted(referrer.slice(1))} uses the unknown type ${quoted(name)}. Define the type, or import its file.`,
    );
  };
  const linkField = (field: FieldDescriptorProto, referrer: string): void => {
    if (field.extendee !== "") field.extendee = find(field.extendee, { referrer }).fullName;
    if (field.typeName === "") return;
    const { kind, fullName } = find(field.typeName, { referrer, kinds: ["message", "enum"] });
    field.typeName = fullName;
    if (kind === "enum") field.type = Type.ENUM;
    else if (field.type !== Type.GROUP) field.type = Type.MESSAGE;
  };

  for (const symbol of symbols.ownSymbols()) {
    if (symbol.kind === "extension") linkField(symbol.proto, symbol.fullName);
    if (symbol.kind === "message")
      for (const field of symbol.proto.field) linkField(field, `${symbol.fullName}.${field.name}`);
    if (symbol.kind !== "service") continue;
    for (const method of symbol.proto.method) {
      const referrer = `${symbol.fullName}.${method.name}`;
      method.inputType = find(method.inputType, { referrer }).fullName;
      method.outputType = find(method.outputType, { referrer }).fullName;
    }
  }
}
