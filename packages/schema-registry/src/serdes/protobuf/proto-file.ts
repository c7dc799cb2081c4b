import { createFileRegistry, type DescMessage, type FileRegistry } from "@bufbuild/protobuf";
import type { DescriptorProto, FileDescriptorProto } from "@bufbuild/protobuf/wkt";
import type { SchemaSource } from "../../client/schema-source.ts";
import { parseProto, withBuiltIns } from "../../formats/protobuf/parse-proto.ts";

/** A message type, and the message indexes that identify it on the wire. */
export interface IndexedMessage {
  readonly type: DescMessage;
  readonly indexes: readonly number[];
}

/** The message types of one schema. */
export class ProtoFile {
  /** Also contains the imported types. */
  readonly registry: FileRegistry;
  /** By their joined indexes, in the order of declaration. */
  readonly #messages = new Map<string, IndexedMessage>();

  constructor({ text, references }: SchemaSource) {
    const files = new Map<string, FileDescriptorProto>();
    const imports = withBuiltIns((path) => files.get(path));
    for (const { name, text } of references)
      files.set(name, parseProto(text, { name, imports, isStored: true }));
    const file = parseProto(text, { imports, isStored: true });
    this.registry = createFileRegistry(file, imports);
    // The parser lists implicit map entry types last, so they shift no index.
    const visit = (
      protos: readonly DescriptorProto[],
      scope: string,
      path: readonly number[],
    ): void => {
      for (const [index, { name, nestedType }] of protos.entries()) {
        const type = this.registry.getMessage(scope + name);
        const indexes = [...path, index];
        if (type !== undefined) this.#messages.set(indexes.join(), { type, indexes });
        visit(nestedType, `${scope}${name}.`, indexes);
      }
    };
    visit(file.messageType, file.package === "" ? "" : `${file.package}.`, []);
  }

  /** Returns the message with this name, or without a name the first. */
  named(name: string | undefined): IndexedMessage {
    const all = [...this.#messages.values()];
    const found = all.find(
      ({ type }) =>
        name === undefined || [name, `${type.file.proto.package}.${name}`].includes(type.typeName),
    );
    if (found !== undefined) return found;
    if (all.length === 0) throw new RangeError("it declares no message");
    throw new RangeError(
      `it has no message ${name}. Choose from ${all.map(({ type }) => type.typeName).join(", ")}`,
    );
  }

  at(indexes: readonly number[]): DescMessage {
    const found = this.#messages.get(indexes.length === 1 ? String(indexes[0]) : indexes.join());
    if (found === undefined) throw new RangeError(`no message has the indexes [${indexes.join()}]`);
    return found.type;
  }
}
