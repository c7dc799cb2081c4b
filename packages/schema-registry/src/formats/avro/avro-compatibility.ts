import { Comparison, problem, withPathPrefix, type Problems } from "../comparison.ts";
import { quoted } from "../invalid-schema-error.ts";
import {
  elementKeys,
  isPromotion,
  labelOf,
  simpleNameOf,
  type AvroEnum,
  type AvroField,
  type AvroRecord,
  type AvroType,
  type NamedType,
} from "./avro-type.ts";
import { logicalMeaningOf } from "./logical-meaning.ts";

/** Applies Avro's schema resolution rules. Unlike Apache Avro, it also compares logical types. */
export class AvroCompatibility {
  readonly #comparison = new Comparison<AvroType>((reader, writer) =>
    this.#resolve(reader, writer),
  );

  problems(reader: AvroType, writer: AvroType): Problems {
    return this.#comparison.compare(reader, writer);
  }

  #resolve(reader: AvroType, writer: AvroType): Problems {
    if (writer.kind === "union")
      return writer.branches.flatMap((branch) => this.problems(reader, branch));
    if (reader.kind === "union") return this.#compareUnion(reader.branches, writer);
    if (reader.kind !== writer.kind) {
      if (isPromotion({ from: writer, to: reader })) return compareMeanings(reader, writer);
      return problem(
        "TYPE_MISMATCH",
        `The reader's ${labelOf(reader)} cannot read the writer's ${labelOf(writer)}. ` +
          "Keep the type, or use a union of both types in the reader.",
      );
    }
    if ("name" in reader) return this.#compareNamed(reader, writer as NamedType);
    if (!("element" in reader && "element" in writer)) return compareMeanings(reader, writer);
    return withPathPrefix(elementKeys[reader.kind], this.problems(reader.element, writer.element));
  }

  #compareUnion(branches: readonly AvroType[], writer: AvroType): Problems {
    const candidates = candidateBranches(branches, writer);
    if (candidates.some((branch) => this.problems(branch, writer).length === 0)) return [];
    if (candidates.length > 0) return this.problems(candidates[0]!, writer);
    return problem(
      "MISSING_UNION_BRANCH",
      `The reader's union has no branch for the writer's ${labelOf(writer)}. Add that branch to the reader.`,
    );
  }

  #compareNamed(reader: NamedType, writer: NamedType): Problems {
    if (!namesMatch(reader, writer))
      return problem(
        "NAME_MISMATCH",
        `The type is named ${reader.name} in the reader and ${writer.name} in the writer. ` +
          "Add the writer's name to the reader's aliases.",
      );

    if (reader.kind === "record")
      return [...reader.fields.values()].flatMap((field) =>
        withPathPrefix(field.name, this.#compareField(field, writer as AvroRecord)),
      );
    if (reader.kind === "enum") return this.#compareEnum(reader, writer as AvroEnum);

    const { size } = writer as typeof reader;
    return reader.size === size
      ? compareMeanings(reader, writer)
      : problem(
          "FIXED_SIZE_MISMATCH",
          `The size is ${reader.size} in the reader and ${size} in the writer. Keep the size.`,
        );
  }

  #compareEnum(reader: AvroEnum, writer: AvroEnum): Problems {
    const missing = [...writer.symbols].filter((symbol) => !reader.symbols.has(symbol));
    if (missing.length === 0 || reader.default !== undefined) return [];
    return problem(
      "MISSING_ENUM_SYMBOLS",
      `The reader's enum lacks ${quoted(missing.join(", "))}. Keep the symbols, or give the reader's enum a default.`,
    );
  }

  #compareField(field: AvroField, writer: AvroRecord): Problems {
    const [match, other] = [field.name, ...field.aliases].flatMap(
      (name) => writer.fields.get(name) ?? [],
    );
    if (other !== undefined)
      return problem(
        "AMBIGUOUS_FIELD_ALIAS",
        `The reader's field matches the writer's fields more than once. Remove the alias ${quoted(other.name)}.`,
      );
    if (match !== undefined) return this.problems(field.type, match.type);
    if (field.default !== undefined) return [];
    return problem(
      "READER_FIELD_MISSING_DEFAULT_VALUE",
      `The writer lacks the field ${quoted(field.name)}, and the reader has no default for it. ` +
        "Give the field a default, or an alias if it was renamed.",
    );
  }
}

/** Returns the branches that a reader may select. It promotes a type only if it has to. */
function candidateBranches(branches: readonly AvroType[], writer: AvroType): AvroType[] {
  const sameKind = branches.filter(({ kind }) => kind === writer.kind);
  if ("name" in writer) return sameKind.filter((each) => namesMatch(each as NamedType, writer));
  if (sameKind.length > 0) return sameKind;
  return branches.filter((to) => isPromotion({ from: writer, to })).slice(0, 1);
}

/** Adding or removing a logical type is compatible, because it only documents the stored value. */
function compareMeanings(reader: AvroType, writer: AvroType): Problems {
  // Avro promotes between bytes and strings, but the bytes of a decimal are not text.
  const hasBytes = reader.kind === "bytes" || writer.kind === "bytes";
  const [read, written] = [reader, writer].map((type) =>
    hasBytes && type.kind === "string" ? "string" : logicalMeaningOf(type),
  );
  if (read === undefined || written === undefined || read === written) return [];
  return problem(
    "LOGICAL_TYPE_MISMATCH",
    `The reader's ${read} would misread the writer's ${written}. ` +
      "Keep the logical type, and add a new field for the other one.",
  );
}

function namesMatch(reader: NamedType, writer: NamedType): boolean {
  return (
    simpleNameOf(reader.name) === simpleNameOf(writer.name) || reader.aliases.includes(writer.name)
  );
}
