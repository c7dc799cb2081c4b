/**
 * Avro's schema resolution: compiles a function that reads a writer's data as a reader's type.
 *
 * A union branch or the element of a collection is compiled when data first contains it. A mismatch
 * there, like an unknown enum symbol, fails only the records that have it. Any other
 * mismatch affects every record, and fails the compilation.
 */
import {
  labelOf,
  logicalTypeOf,
  type AvroEnum,
  type AvroField,
  type AvroRecord,
  type AvroType,
} from "../../formats/avro/avro-type.ts";
import type { BinaryDecoder } from "./binary-decoder.ts";
import { generateFunction, literal, memoizeByPair } from "./code-generation.ts";
import { defaultValueFactory } from "./default-values.ts";
import { conversionOf, differInMeaning } from "./logical-types.ts";
import { hasSeveralRecords, matchingBranches, selectsByName } from "./type-matching.ts";

type Read = (input: BinaryDecoder) => unknown;

interface Pair<Type = AvroType> {
  readonly writer: Type;
  readonly reader: Type;
  /** The enclosing field, for error messages. */
  readonly location: string;
}

const primitiveReaders = {
  null: () => null,
  boolean: (input) => input.byte() !== 0,
  int: (input) => input.int(),
  long: (input) => input.long(),
  float: (input) => input.float(),
  double: (input) => input.double(),
  bytes: (input) => input.fixed(input.length()),
  string: (input) => input.string(),
} satisfies Record<string, Read>;

/** Compiles the function that reads one value. */
export function datumReader(pair: Pair): Read {
  const { writer, reader } = pair;
  const requiresName = selectsByName(writer) || selectsByName(reader);
  if (writer.kind !== "union") return branchReader(pair, { requiresName });
  const reads = writer.branches.map((branch, index): Read => (input) => {
    reads[index] = branchReader({ ...pair, writer: branch }, { requiresName });
    return reads[index](input);
  });
  return (input) => input.choice(reads)(input);
}

/** Uses the first of the reader's branches that can read the writer's type. */
function branchReader(pair: Pair, { requiresName }: { requiresName: boolean }): Read {
  const { writer, reader } = pair;
  let failure: unknown;
  for (const branch of matchingBranches(writer, { target: reader, requiresName })) {
    try {
      const read = convertingReader({ ...pair, reader: branch });
      if (branch.kind !== "record" || !hasSeveralRecords(reader)) return read;
      return (input) => ({ $type: branch.name, ...(read(input) as object) });
    } catch (error) {
      failure ??= error;
    }
  }
  const problemPrefix =
    reader.kind === "union"
      ? "no branch of the reader's union can"
      : `the reader's ${labelOf(reader)} cannot`;
  throw failure ?? mismatchError(pair, `${problemPrefix} read the writer's ${labelOf(writer)}`);
}

/**
 * Applies logical types. Other registries accept a changed scale or time unit, but values must not
 * change.
 */
function convertingReader(pair: Pair): Read {
  const { writer, reader } = pair;
  if (differInMeaning(writer, reader))
    throw mismatchError(pair, `cannot read ${logicalTypeOf(writer)} as ${logicalTypeOf(reader)}`);
  const read = underlyingReader(pair);
  if (conversionOf(reader) === undefined) return read;
  const conversion = conversionOf(writer) ?? conversionOf(reader)!;
  return (input) => conversion.read(read(input) as never);
}

function underlyingReader(pair: Pair): Read {
  const { writer, reader, location } = pair;
  switch (reader.kind) {
    case "record":
      return recordReader(writer as AvroRecord, reader);
    case "enum":
      return enumReader(pair as Pair<AvroEnum>);
    case "array":
    case "map": {
      const elements = {
        writer: (writer as typeof reader).element,
        reader: reader.element,
        location,
      };
      return reader.kind === "array" ? arrayReader(elements) : mapReader(elements);
    }
    case "fixed": {
      const { size } = writer as typeof reader;
      if (size !== reader.size)
        throw mismatchError(pair, `cannot read ${size} bytes as ${reader.size}`);
      return (input) => input.fixed(size);
    }
    default:
      return primitiveReader(pair as Pair<{ kind: keyof typeof primitiveReaders }>);
  }
}

/** Only promotions to float and double change the encoding. */
function primitiveReader({ writer, reader }: Pair<{ kind: keyof typeof primitiveReaders }>): Read {
  if (reader.kind !== "float" && reader.kind !== "double") return primitiveReaders[reader.kind];
  return writer.kind === "long" ? (input) => Number(input.long()) : primitiveReaders[writer.kind];
}

function enumReader(pair: Pair<AvroEnum>): Read {
  const { writer, reader } = pair;
  const symbols = [...writer.symbols];
  return (input) => {
    const symbol = input.choice(symbols);
    if (reader.symbols.has(symbol)) return symbol;
    if (reader.default !== undefined) return reader.default;
    throw mismatchError(
      pair,
      `the reader's enum ${reader.name} has no symbol ${symbol} and no default`,
    );
  };
}

function arrayReader(elements: Pair): Read {
  let read: Read | undefined;
  return (input) => {
    const items = [];
    for (
      let remaining = input.blockCount();
      remaining > 0;
      remaining = remaining - 1 || input.blockCount()
    )
      items.push((read ??= datumReader(elements))(input));
    return items;
  };
}

function mapReader(elements: Pair): Read {
  let read: Read | undefined;
  return (input) => {
    const entries = [];
    for (
      let remaining = input.blockCount();
      remaining > 0;
      remaining = remaining - 1 || input.blockCount()
    )
      entries.push([input.string(), (read ??= datumReader(elements))(input)] as const);
    // Unlike assignment, this keeps the key `__proto__` as data.
    return Object.fromEntries(entries);
  };
}

/** Reads the fields in the writer's order, and returns them in the reader's order. */
const recordReader = memoizeByPair((writer: AvroRecord, reader: AvroRecord): Read => {
  const reads: Read[] = [];
  const call = (read: Read): string => `reads[${reads.push(read) - 1}](input)`;
  const statementsByField = new Map<AvroField, string[]>();

  const members = Array.from(reader.fields.values(), (field, index) => {
    const location = `${reader.name}.${field.name}`;
    const key = field.name === "__proto__" ? '["__proto__"]' : literal(field.name);
    const source = writerFieldOf(field, { writer, reader, location });
    if (source === undefined) return `${key}: ${call(defaultValueFactory(field))}`;
    const read = datumReader({ writer: source.type, reader: field.type, location });
    statementsByField.set(source, [
      ...(statementsByField.get(source) ?? []),
      `const field${index} = ${call(read)};`,
    ]);
    return `${key}: field${index}`;
  });

  const steps = Array.from(writer.fields.values(), (field) => {
    const { type, name: location } = field;
    const statements = statementsByField.get(field);
    if (statements === undefined)
      return `${call(datumReader({ writer: type, reader: type, location }))};`;
    // Through aliases, several of the reader's fields can have the same source.
    return `start = input.position; ${statements.join("input.position = start;")}`;
  });

  return generateFunction(
    `(input) => { let start; input.spend(1); ${steps.join("\n")} return { ${members.join()} }; }`,
    { reads },
  );
});

/** Returns the writer's field, or undefined if the reader's default applies. */
function writerFieldOf(
  field: AvroField,
  { writer, location }: Pair<AvroRecord>,
): AvroField | undefined {
  const sameNameField = writer.fields.get(field.name);
  // Aliases that the writer also has are from an earlier rename, and may now name other fields.
  if (sameNameField?.aliases.join() === field.aliases.join()) return sameNameField;
  const [source, other] = new Set(
    [field.name, ...field.aliases].flatMap((name) => writer.fields.get(name) ?? []),
  );
  if (other !== undefined)
    throw mismatchError({ location }, `the writer has both ${source!.name} and ${other.name}`);
  if (source === undefined && field.default === undefined)
    throw mismatchError(
      { location },
      "the writer lacks the field, and the reader has no default for it",
    );
  return source;
}

function mismatchError({ location }: Pick<Pair, "location">, problem: string): TypeError {
  return new TypeError(location === "" ? problem : `at ${location}, ${problem}`);
}
