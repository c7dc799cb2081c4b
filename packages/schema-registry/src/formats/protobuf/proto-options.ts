import {
  create,
  createFileRegistry,
  createRegistry,
  mergeFromBinary,
  toBinary,
  type DescMessage,
  type Message,
  type Registry,
} from "@bufbuild/protobuf";
import { fromText, toText } from "@bufbuild/protobuf/txtpb";
import { file_google_protobuf_descriptor, FileDescriptorSetSchema } from "@bufbuild/protobuf/wkt";
import { messageOf } from "@naru/runtime";
import { InvalidSchemaError, quoted } from "../invalid-schema-error.ts";
import type { PendingOption } from "./proto-parser.ts";
import { scopeOf, type ProtoSymbols } from "./proto-symbols.ts";

/** A descriptor of a file, message, field or other element that can have options. */
export type ProtoElement = Message & { options?: Message | undefined };

const descriptorTypes = createRegistry(file_google_protobuf_descriptor);

/** Converts standard and custom options between `.proto` text and descriptors. */
export class ProtoOptions {
  readonly #symbols: ProtoSymbols;
  #registry: Registry | undefined;

  constructor(symbols: ProtoSymbols) {
    this.#symbols = symbols;
  }

  /** Sets an option on its element. */
  apply({ element, path, value, scope }: PendingOption): void {
    const type = optionsTypeOf(element);
    try {
      const isCustom = value.includes("[") || path.some((part) => part.startsWith("("));
      const registry = isCustom ? this.#extensions() : undefined;
      const names = path.map((part) => this.#textName(part, scopeOf(this.#symbols.file) + scope));
      const text = `${names.join("{")}: ${value}${"}".repeat(names.length - 1)}`;
      const options = ((element as ProtoElement).options ??= create(type));
      mergeFromBinary(type, options, toBinary(type, fromText(type, text, { registry })));
    } catch (cause) {
      throw new InvalidSchemaError(
        `Option ${quoted(path.join("."))} is invalid: ${messageOf(cause)}.`,
        { cause },
      );
    }
  }

  /** Returns an element's options as `name = value`. A value may have several lines. */
  print(element: ProtoElement, scope: string): string[] {
    const { options } = element;
    if (options === undefined) return [];
    const registry = options.$unknown || "features" in options ? this.#extensions() : undefined;
    const text = toText(optionsTypeOf(element), options, { registry }).trimEnd();
    if (text === "") return [];
    return text.split(/\n(?=[\w[])/).map((option) =>
      option.replace(/^(?:\[(.+?)\]|(\w+)):? /, (_, extension: string, standard?: string) => {
        if (standard !== undefined) return `${standard} = `;
        const isShadowed =
          this.#symbols.resolve(extension, { scope })?.fullName !== `.${extension}`;
        return `(${isShadowed ? "." : ""}${extension}) = `;
      }),
    );
  }

  #textName(part: string, scope: string): string {
    if (!part.startsWith("(")) return part;
    const symbol = this.#symbols.resolve(part.slice(1, -1), { scope });
    if (symbol?.kind !== "extension")
      throw new Error("it is not defined. Import the file that defines it");
    return `[${symbol.fullName.slice(1)}]`;
  }

  #extensions(): Registry {
    const symbols = this.#symbols;
    // Kafka Connect's converter uses these options without importing their file.
    if (symbols.get(".confluent.Meta") === undefined && symbols.file.package !== "google.protobuf")
      symbols.addImport("confluent/meta.proto");
    return (this.#registry ??= registryOf(symbols));
  }
}

/** Loads a file and its imports into the Protobuf runtime, which throws if they are invalid. */
export function registryOf({ files }: ProtoSymbols): Registry {
  return createFileRegistry(create(FileDescriptorSetSchema, { file: [...files] }));
}

function optionsTypeOf(element: Message): DescMessage {
  return descriptorTypes.getMessage(element.$typeName)!.field["options"]!.message!;
}
