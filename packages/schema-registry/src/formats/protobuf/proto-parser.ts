// The grammar of `.proto` files: proto2, proto3 and edition 2023.
//
//   text -> ProtoParser -> linkProto (type names, rules) -> ProtoOptions.apply -> descriptor
//
// The descriptor equals protoc's, except that the entries of map fields follow the declared nested
// messages. A record's message indexes then mean the same in the text and in the descriptor.
// Comments and source positions are not kept.
import { create, type Message } from "@bufbuild/protobuf";
import * as pb from "@bufbuild/protobuf/wkt";
import { readDefault, readOption, type UnresolvedOption } from "./option-syntax.ts";
import {
  ENUM_NUMBER_MAX,
  FIELD_NUMBER_MAX,
  jsonNameOf,
  mapEntryNameOf,
  scalarTypes,
} from "./proto-fields.ts";
import { ProtoTokens } from "./proto-tokens.ts";

const Label = pb.FieldDescriptorProto_Label;
const labels = new Map([
  ["optional", Label.OPTIONAL],
  ["required", Label.REQUIRED],
  ["repeated", Label.REPEATED],
]);

/** An option with the element that it belongs to. */
export interface PendingOption extends UnresolvedOption {
  readonly element: Message;
  /** The enclosing messages, as in `.Outer.Inner`, without the package. */
  readonly scope: string;
}

/** Parses `.proto` text into a descriptor whose type names and options are not yet resolved. */
export class ProtoParser {
  readonly file = create(pb.FileDescriptorProtoSchema);
  readonly options: PendingOption[] = [];
  readonly #tokens: ProtoTokens;
  #scope = "";

  constructor(text: string) {
    this.#tokens = new ProtoTokens(text);
    this.#syntax();
    while (this.#tokens.token !== "") this.#fileStatement();
  }

  #syntax(): void {
    const tokens = this.#tokens;
    if (tokens.token !== "syntax" && tokens.token !== "edition") return;
    const keyword = tokens.take();
    tokens.expect("=");
    const syntax = `${keyword} ${tokens.string()}`;
    if (syntax === "syntax proto3") this.file.syntax = "proto3";
    else if (syntax === "edition 2023") {
      this.file.syntax = "editions";
      this.file.edition = pb.Edition.EDITION_2023;
    } else if (syntax !== "syntax proto2")
      tokens.fail(`this ${keyword} is not supported. Use proto2, proto3 or edition 2023.`);
    tokens.expect(";");
  }

  #fileStatement(): void {
    const tokens = this.#tokens;
    const { file } = this;
    if (tokens.accept("message")) file.messageType.push(this.#message(tokens.identifier()));
    else if (tokens.accept("enum")) file.enumType.push(this.#enum());
    else if (tokens.accept("service")) file.service.push(this.#service());
    else if (tokens.accept("extend")) this.#extend(file.extension, file.messageType);
    else if (tokens.accept("option")) this.#optionStatement(file);
    else if (tokens.accept("import")) this.#import();
    else if (file.package === "" && tokens.accept("package")) {
      file.package = tokens.isIdentifier ? tokens.name() : tokens.expected("a name");
      tokens.expect(";");
    } else if (!tokens.accept(";")) tokens.expected("a declaration such as 'message'");
  }

  #import(): void {
    const { dependency, publicDependency, weakDependency } = this.file;
    if (this.#tokens.accept("public")) publicDependency.push(dependency.length);
    else if (this.#tokens.accept("weak")) weakDependency.push(dependency.length);
    dependency.push(this.#tokens.string());
    this.#tokens.expect(";");
  }

  #message(name: string): pb.DescriptorProto {
    const tokens = this.#tokens;
    const message = create(pb.DescriptorProtoSchema, { name });
    const mapEntries: pb.DescriptorProto[] = [];

    const outer = this.#scope;
    this.#scope = `${outer}.${name}`;
    tokens.block(() => {
      if (tokens.accept("message")) message.nestedType.push(this.#message(tokens.identifier()));
      else if (tokens.accept("enum")) message.enumType.push(this.#enum());
      else if (tokens.accept("extend")) this.#extend(message.extension, message.nestedType);
      else if (tokens.accept("option")) this.#messageOption(message);
      else if (tokens.accept("oneof")) this.#oneof(message);
      else if (tokens.accept("extensions")) this.#extensionRanges(message);
      else if (tokens.accept("reserved")) this.#reserved(message);
      else if (tokens.token === "map" && tokens.peek() === "<") mapEntries.push(this.#map(message));
      else message.field.push(this.#labeledField(message.nestedType));
    });
    this.#scope = outer;

    message.nestedType = [...message.nestedType, ...mapEntries];
    addSyntheticOneofs(message);
    return message;
  }

  /** Java's serializer writes map entry messages out, and linking needs to recognize them. */
  #messageOption(message: pb.DescriptorProto): void {
    this.#optionStatement(message);
    const { path, value } = this.options.at(-1)!;
    if (path[0] === "map_entry")
      message.options = create(pb.MessageOptionsSchema, { mapEntry: value === "true" });
  }

  #labeledField(siblings: pb.DescriptorProto[]): pb.FieldDescriptorProto {
    const tokens = this.#tokens;
    const { syntax } = this.file;
    const label = labels.get(tokens.token);
    if (label === undefined) {
      if (syntax === "")
        tokens.fail(
          'a proto2 field must be optional, required or repeated. Add a label, or declare syntax = "proto3".',
        );
      return this.#field(siblings);
    }

    if (
      label === Label.REQUIRED ? syntax !== "" : label === Label.OPTIONAL && syntax === "editions"
    )
      tokens.fail(`'${tokens.token}' is not allowed in ${syntax}. Remove the label.`);

    tokens.take();
    const field = this.#field(siblings);
    field.label = label;
    if (label === Label.OPTIONAL && syntax === "proto3") field.proto3Optional = true;
    return field;
  }

  #field(siblings: pb.DescriptorProto[]): pb.FieldDescriptorProto {
    const tokens = this.#tokens;
    if (this.file.syntax === "" && tokens.accept("group")) {
      if (!/^[A-Z]/.test(tokens.token)) tokens.expected("a capitalized group name");
      const name = tokens.identifier();
      const group = this.#numberAndOptions(newField(name, name.toLowerCase()));
      group.type = pb.FieldDescriptorProto_Type.GROUP;
      siblings.push(this.#message(name));
      return group;
    }
    const field = this.#numberAndOptions(newField(tokens.name(), tokens.identifier()));
    tokens.expect(";");
    return field;
  }

  /** Reads `= 1 [options]`. */
  #numberAndOptions(field: pb.FieldDescriptorProto): pb.FieldDescriptorProto {
    const tokens = this.#tokens;
    tokens.expect("=");
    field.number = Number(tokens.integer(1, FIELD_NUMBER_MAX));
    this.#optionList(() => {
      if (tokens.token !== "default" && tokens.token !== "json_name") return this.#option(field);
      const name = tokens.take();
      tokens.expect("=");
      if (name === "default") field.defaultValue = readDefault(tokens, field);
      else field.jsonName = tokens.string();
    });
    return field;
  }

  /** Adds a map field, and returns its entry message. */
  #map(message: pb.DescriptorProto): pb.DescriptorProto {
    const tokens = this.#tokens;
    tokens.expect("map");
    tokens.expect("<");
    const key = Object.assign(newField(tokens.name(), "key"), { number: 1 });
    tokens.expect(",");
    const value = Object.assign(newField(tokens.name(), "value"), { number: 2 });
    tokens.expect(">");

    const fieldName = tokens.identifier();
    const name = mapEntryNameOf(fieldName);
    const field = this.#numberAndOptions(newField(name, fieldName));
    tokens.expect(";");

    field.label = Label.REPEATED;
    message.field.push(field);
    return create(pb.DescriptorProtoSchema, {
      name,
      field: [key, value],
      options: { mapEntry: true },
    });
  }

  #oneof(message: pb.DescriptorProto): void {
    const tokens = this.#tokens;
    const oneof = create(pb.OneofDescriptorProtoSchema, { name: tokens.identifier() });
    const oneofIndex = message.oneofDecl.push(oneof) - 1;
    const fieldCount = message.field.length;
    tokens.block(() => {
      if (labels.has(tokens.token)) tokens.fail("a field in a oneof cannot have a label.");
      if (tokens.accept("option")) this.#optionStatement(oneof);
      else message.field.push(Object.assign(this.#field(message.nestedType), { oneofIndex }));
    });
    if (message.field.length === fieldCount) tokens.fail("a oneof needs at least one field.");
  }

  #extend(extensions: pb.FieldDescriptorProto[], siblings: pb.DescriptorProto[]): void {
    const extendee = this.#tokens.name();
    this.#tokens.block(() => {
      extensions.push(Object.assign(this.#labeledField(siblings), { extendee }));
    });
  }

  #extensionRanges(message: pb.DescriptorProto): void {
    const ranges: pb.DescriptorProto_ExtensionRange[] = [];
    do ranges.push(create(pb.DescriptorProto_ExtensionRangeSchema, this.#fieldRange()));
    while (this.#tokens.accept(","));
    // The ranges share one options message.
    if (this.#tokens.token === "[") {
      const options = create(pb.ExtensionRangeOptionsSchema);
      for (const range of ranges) range.options = options;
    }
    this.#optionList(() => this.#option(ranges[0]!));
    this.#tokens.expect(";");
    for (const range of ranges) message.extensionRange.push(range);
  }

  #reserved(owner: pb.DescriptorProto | pb.EnumDescriptorProto): void {
    const tokens = this.#tokens;
    do {
      if (this.file.syntax === "editions" ? tokens.isIdentifier : tokens.isString)
        owner.reservedName.push(tokens.isString ? tokens.string() : tokens.take());
      else if ("field" in owner)
        owner.reservedRange.push(
          create(pb.DescriptorProto_ReservedRangeSchema, this.#fieldRange()),
        );
      else {
        const range = this.#range(-ENUM_NUMBER_MAX - 1, ENUM_NUMBER_MAX);
        owner.reservedRange.push(create(pb.EnumDescriptorProto_EnumReservedRangeSchema, range));
      }
    } while (tokens.accept(","));
    tokens.expect(";");
  }

  /** Unlike a range of enum values, a range of field numbers excludes its end. */
  #fieldRange(): { start: number; end: number } {
    const { start, end } = this.#range(1, FIELD_NUMBER_MAX);
    return { start, end: end + 1 };
  }

  #range(min: number, max: number): { start: number; end: number } {
    const tokens = this.#tokens;
    const start = Number(tokens.integer(min, max));
    if (!tokens.accept("to")) return { start, end: start };
    return { start, end: tokens.accept("max") ? max : Number(tokens.integer(start, max)) };
  }

  #enum(): pb.EnumDescriptorProto {
    const tokens = this.#tokens;
    const type = create(pb.EnumDescriptorProtoSchema, { name: tokens.identifier() });
    tokens.block(() => {
      if (tokens.accept("option")) return this.#optionStatement(type);
      if (tokens.accept("reserved")) return this.#reserved(type);
      const value = create(pb.EnumValueDescriptorProtoSchema, { name: tokens.identifier() });
      tokens.expect("=");
      value.number = Number(tokens.integer(-ENUM_NUMBER_MAX - 1, ENUM_NUMBER_MAX));
      this.#optionList(() => this.#option(value));
      tokens.expect(";");
      type.value.push(value);
    });
    return type;
  }

  #service(): pb.ServiceDescriptorProto {
    const tokens = this.#tokens;
    const service = create(pb.ServiceDescriptorProtoSchema, { name: tokens.identifier() });
    tokens.block(() => {
      if (tokens.accept("option")) this.#optionStatement(service);
      else service.method.push(this.#method());
    });
    return service;
  }

  #method(): pb.MethodDescriptorProto {
    const tokens = this.#tokens;
    tokens.expect("rpc");
    const method = create(pb.MethodDescriptorProtoSchema, { name: tokens.identifier() });
    tokens.expect("(");
    if (tokens.accept("stream")) method.clientStreaming = true;
    method.inputType = tokens.name();
    for (const token of [")", "returns", "("]) tokens.expect(token);
    if (tokens.accept("stream")) method.serverStreaming = true;
    method.outputType = tokens.name();
    tokens.expect(")");
    if (tokens.accept(";")) return method;
    tokens.block(() => {
      tokens.expect("option");
      this.#optionStatement(method);
    });
    return method;
  }

  #optionList(readItem: () => void): void {
    if (!this.#tokens.accept("[")) return;
    do readItem();
    while (this.#tokens.accept(","));
    this.#tokens.expect("]");
  }

  #optionStatement(element: Message): void {
    this.#option(element);
    this.#tokens.expect(";");
  }

  #option(element: Message): void {
    this.options.push({ ...readOption(this.#tokens), element, scope: this.#scope });
  }
}

function newField(typeName: string, name: string): pb.FieldDescriptorProto {
  const type = scalarTypes.get(typeName);
  return create(pb.FieldDescriptorProtoSchema, {
    name,
    jsonName: jsonNameOf(name),
    label: Label.OPTIONAL,
    ...(type === undefined ? { typeName } : { type }),
  });
}

/** A descriptor represents each proto3 optional field as a oneof with one field. */
function addSyntheticOneofs(message: pb.DescriptorProto): void {
  const usedNames = new Set([...message.field, ...message.oneofDecl].map(({ name }) => name));
  for (const field of message.field.filter(({ proto3Optional }) => proto3Optional)) {
    let name = field.name.replace(/^_?/, "_");
    while (usedNames.has(name)) name = `X${name}`;
    field.oneofIndex = message.oneofDecl.push(create(pb.OneofDescriptorProtoSchema, { name })) - 1;
  }
}
