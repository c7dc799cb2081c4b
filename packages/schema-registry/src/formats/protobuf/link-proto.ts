import {
  FieldDescriptorProto_Type as Type,
  type FieldDescriptorProto,
} from "@bufbuild/protobuf/wkt";
import { InvalidSchemaError, quoted } from "../invalid-schema-error.ts";
import { parentOf, type ProtoSymbol, type ProtoSymbols } from "./proto-symbols.ts";

/** Replaces each type name in a file with the full name of its definition. */
export function linkProto(symbols: ProtoSymbols): void {
  const visible = new Set(symbols.file.dependency.map((path) => symbols.imports(path)!));
  for (const file of visible)
    for (const index of file.publicDependency)
      visible.add(symbols.imports(file.dependency[index]!)!);
  visible.add(symbols.file);

  const find = (
    name: string,
    { user, kinds = ["message"] }: { user: string; kinds?: string[] },
  ): ProtoSymbol => {
    const symbol = symbols.resolve(name, { scope: parentOf(user) });
    if (symbol !== undefined && kinds.includes(symbol.kind) && visible.has(symbol.file))
      return symbol;
    throw new InvalidSchemaError(
      `${quoted(user.slice(1))} uses the unknown type ${quoted(name)}. Define the type, or import its file.`,
    );
  };
  const linkField = (field: FieldDescriptorProto, user: string): void => {
    if (field.extendee !== "") field.extendee = find(field.extendee, { user }).fullName;
    if (field.typeName === "") return;
    const { kind, fullName } = find(field.typeName, { user, kinds: ["message", "enum"] });
    field.typeName = fullName;
    if (kind === "enum") field.type = Type.ENUM;
    else if (field.type !== Type.GROUP) field.type = Type.MESSAGE;
  };

  for (const symbol of symbols.own()) {
    if (symbol.kind === "extension") linkField(symbol.proto, symbol.fullName);
    if (symbol.kind === "message")
      for (const field of symbol.proto.field) linkField(field, `${symbol.fullName}.${field.name}`);
    if (symbol.kind !== "service") continue;
    for (const method of symbol.proto.method) {
      const user = `${symbol.fullName}.${method.name}`;
      method.inputType = find(method.inputType, { user }).fullName;
      method.outputType = find(method.outputType, { user }).fullName;
    }
  }
}
