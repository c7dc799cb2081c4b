import { toBinary } from "@bufbuild/protobuf";
import { FileDescriptorProtoSchema } from "@bufbuild/protobuf/wkt";
import type { Problems } from "../comparison.ts";
import type { ParsedSchema, SchemaSource } from "../schema-format.ts";
import { wrapDescriptorErrors, isDescriptor, parseWithReferences } from "./parse-proto.ts";
import { printProto } from "./print-proto.ts";
import type { ProtoSymbols } from "./proto-symbols.ts";
import { ProtobufCompatibility } from "./protobuf-compatibility.ts";

/** A Protobuf file, given as `.proto` text or as a base64 descriptor. */
export class ProtobufSchema implements ParsedSchema {
  readonly #symbols: ProtoSymbols;
  readonly #keepsMapEntries: boolean;

  constructor({ text, references = [], isStored = false }: SchemaSource) {
    // The registry stores text, so a descriptor is printed first and that text is validated.
    const source = isDescriptor(text)
      ? wrapDescriptorErrors(() => {
          const { file, imports } = parseWithReferences({ text, references });
          return printProto(file, { imports, keepsMapEntries: true });
        })
      : text;
    this.#symbols = parseWithReferences({ text: source, references, isStored });
    this.#keepsMapEntries = /\boption\s+map_entry\b/.test(source);
  }

  canonical(): string {
    return this.#print({ keepsMapEntries: this.#keepsMapEntries });
  }

  normalized(): string {
    return this.#print({ isNormalized: true, sortsDeclarations: true });
  }

  legacyNormalized(): string {
    return this.#print({ isNormalized: true });
  }

  formatted(format: string): string | undefined {
    if (format === "ignore_extensions")
      return this.#print({ keepsMapEntries: this.#keepsMapEntries, omitsExtensions: true });
    if (format !== "serialized") return undefined;
    return Buffer.from(toBinary(FileDescriptorProtoSchema, this.#symbols.file)).toString("base64");
  }

  problemsReading(writer: this): Problems {
    return new ProtobufCompatibility({ reader: this.#symbols, writer: writer.#symbols }).problems();
  }

  #print(style: Parameters<typeof printProto>[1]): string {
    return wrapDescriptorErrors(() =>
      printProto(this.#symbols.file, { ...style, imports: this.#symbols.imports }),
    );
  }
}
