import type {
  DescriptorProto,
  EnumDescriptorProto,
  FieldDescriptorProto,
  FileDescriptorProto,
  ServiceDescriptorProto,
} from "@bufbuild/protobuf/wkt";
import { InvalidSchemaError, quoted } from "../invalid-schema-error.ts";

const FULL_NAME_LENGTH_MAX = 512;

/** Returns the file with an import path, or undefined if there is none. */
export type ProtoImports = (path: string) => FileDescriptorProto | undefined;

type Definition =
  | { readonly kind: "package" }
  | { readonly kind: "message"; readonly proto: DescriptorProto }
  | { readonly kind: "enum"; readonly proto: EnumDescriptorProto }
  | { readonly kind: "service"; readonly proto: ServiceDescriptorProto }
  | { readonly kind: "extension"; readonly proto: FieldDescriptorProto };

/** A named definition. Its `fullName` starts with a dot. */
export type ProtoSymbol = Definition & {
  readonly fullName: string;
  readonly file: FileDescriptorProto;
};

/** The definitions of a file and of its direct and indirect imports. */
export class ProtoSymbols {
  readonly file: FileDescriptorProto;
  /** All files, each after its imports. */
  readonly files = new Set<FileDescriptorProto>();
  readonly imports: ProtoImports;
  readonly #symbols = new Map<string, ProtoSymbol>();
  readonly #paths = new Set<string>();

  constructor(file: FileDescriptorProto, imports: ProtoImports) {
    this.file = file;
    this.imports = imports;
    this.#addFile(file);
  }

  /** Adds the definitions of an imported file. */
  addImport(path: string): void {
    if (this.#paths.has(path)) return;
    this.#paths.add(path);
    const file = this.imports(path);
    if (file === undefined)
      throw new InvalidSchemaError(
        `Import ${quoted(path)} was not found. Register that file, and add a reference with this name.`,
      );
    this.#addFile(file);
  }

  /** Returns the definitions of the file itself. */
  ownSymbols(): ProtoSymbol[] {
    return [...this.#symbols.values()].filter(({ file }) => file === this.file);
  }

  get(fullName: string): ProtoSymbol | undefined {
    return this.#symbols.get(fullName);
  }

  message(fullName: string): DescriptorProto | undefined {
    const symbol = this.get(fullName);
    return symbol?.kind === "message" ? symbol.proto : undefined;
  }

  /** Resolves a name in the innermost scope that defines its first part, as protoc does. */
  resolve(name: string, { scope }: { scope: string }): ProtoSymbol | undefined {
    if (name.startsWith(".")) return this.get(name);
    const [first] = name.split(".", 1);
    for (let outer = scope; ; outer = parentOf(outer)) {
      const kind = this.get(`${outer}.${first}`)?.kind;
      const isMatch = kind !== undefined && kind !== (first === name ? "package" : "extension");
      if (isMatch || outer === "") return this.get(`${outer}.${name}`);
    }
  }

  #addFile(file: FileDescriptorProto): void {
    for (const path of file.dependency) this.addImport(path);
    this.files.add(file);
    const scope = scopeOf(file);
    for (let name = scope; name !== ""; name = parentOf(name))
      this.#add(file, name, { kind: "package" });
    for (const proto of file.service)
      this.#add(file, `${scope}.${proto.name}`, { kind: "service", proto });
    this.#addMembers(file, scope, file);
  }

  #addMembers(
    file: FileDescriptorProto,
    scope: string,
    parent: FileDescriptorProto | DescriptorProto,
  ): void {
    for (const proto of "field" in parent ? parent.nestedType : parent.messageType) {
      this.#add(file, `${scope}.${proto.name}`, { kind: "message", proto });
      this.#addMembers(file, `${scope}.${proto.name}`, proto);
    }
    for (const proto of parent.enumType)
      this.#add(file, `${scope}.${proto.name}`, { kind: "enum", proto });
    for (const proto of parent.extension)
      this.#add(file, `${scope}.${proto.name}`, { kind: "extension", proto });
  }

  #add(file: FileDescriptorProto, fullName: string, definition: Definition): void {
    const existing = this.get(fullName);
    if (existing?.kind === "package" && definition.kind === "package") return;
    if (existing !== undefined)
      throw new InvalidSchemaError(
        `${quoted(fullName.slice(1))} is defined twice. Rename one definition.`,
      );
    if (fullName.length > FULL_NAME_LENGTH_MAX)
      throw new InvalidSchemaError(
        `The name ${quoted(fullName.slice(1))} exceeds ${FULL_NAME_LENGTH_MAX} characters.`,
      );
    this.#symbols.set(fullName, { ...definition, fullName, file });
  }
}

/** Returns the scope of a file's top-level definitions. */
export function scopeOf(file: FileDescriptorProto): string {
  return file.package === "" ? "" : `.${file.package}`;
}

/** Returns the scope that contains a definition. */
export function parentOf(fullName: string): string {
  return fullName.slice(0, fullName.lastIndexOf("."));
}
