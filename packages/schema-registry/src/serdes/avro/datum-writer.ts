/**
 * Compiles a function that validates a value and writes it as the target type.
 *
 * With useLatestVersion or useSchemaId, the target differs from the serde's own type. The own type
 * then determines a value's union branch, field aliases and time unit. The value is not validated
 * against the own type, so a field or branch that only the target has is still written.
 */
import {
  isPromotion,
  labelOf,
  logicalTypeOf,
  type AvroField,
  type AvroRecord,
  type AvroType,
} from "../../formats/avro/avro-type.ts";
import { isRecord } from "../codec.ts";
import type { BinaryEncoder } from "./binary-encoder.ts";
import { BranchValue, fits, propertyOf, selectBranch } from "./branch-selection.ts";
import { generateFunction, literal, memoizeByPair } from "./code-generation.ts";
import { defaultValueFactory } from "./default-values.ts";
import { InvalidValue } from "./invalid-value.ts";
import { conversionOf, differInMeaning, storedValue } from "./logical-types.ts";
import { scalarOf } from "./scalar-types.ts";
import { branchesOf, matchingBranches, selectsByName } from "./type-matching.ts";

type Write = (output: BinaryEncoder, value: unknown) => void;

interface Pair {
  readonly target: AvroType;
  readonly localType: AvroType;
}

/** Compiles the function that writes one value. Branches and elements are compiled on first use. */
export const datumWriter: (target: AvroType, localType: AvroType) => Write = memoizeByPair(
  (target, localType): Write => {
    if (target.kind === "union" && haveSameBranches({ target, localType }))
      return unionWriter({ target, localType });
    if (target.kind === "union" || localType.kind === "union")
      return mappingWriter({ target, localType });
    if (target.kind === "record")
      return recordWriter(target, localType.kind === "record" ? localType : target);
    if (!("element" in target)) return scalarWriter({ target, localType });
    const elements = {
      target: target.element,
      localType: ("element" in localType ? localType : target).element,
    };
    return target.kind === "array" ? arrayWriter(elements) : mapWriter(elements);
  },
);

/** Returns the branches of the target that correspond to the own type, by the aliases of either. */
export function counterpartsOf({ target, localType }: Pair): AvroType[] {
  const requiresName = true;
  const matches = matchingBranches(localType, { target, requiresName });
  if (matches.length > 0) return matches;
  return branchesOf(target).filter(
    (branch) => matchingBranches(branch, { target: localType, requiresName }).length > 0,
  );
}

/** An optional value has only one possible branch, so it needs no mapping. */
function haveSameBranches({ target, localType }: Pair): boolean {
  const [first, second] = [target, localType].map((type) => branchesOf(type).map(labelOf));
  return (
    target === localType ||
    (first!.length === 2 && first!.includes("null") && first!.join() === second!.join())
  );
}

function unionWriter({ target, localType }: Pair): Write {
  const branches = branchesOf(target);
  const writes: Write[] = [];
  return (output, input) => {
    const hasExplicitBranch = input instanceof BranchValue;
    const value = hasExplicitBranch ? input.value : input;
    const branch = hasExplicitBranch ? input.branch : selectBranch(branches, value ?? null);
    if (branch === undefined) throw new InvalidValue(value, target);
    const index = branches.indexOf(branch);
    output.int(index);
    (writes[index] ??= datumWriter(branch, branchesOf(localType)[index]!))(output, value ?? null);
  };
}

/** Finds the branch of a value in the own type, and writes the target's corresponding branch. */
function mappingWriter({ target, localType }: Pair): Write {
  const requiresName = selectsByName(target) || selectsByName(localType);
  const counterparts = new Map(
    branchesOf(localType).map((from) => [from, counterpartsOf({ target, localType: from })]),
  );
  return (output, value = null) => {
    const from = localBranchOf({ target, localType }, value);
    if (from === undefined) return datumWriter(target, target)(output, value);
    const matches = counterparts.get(from)!;
    if (matches.length === 0 && from.kind === "record" && requiresName)
      throw new InvalidValue(value, `but the schema has no type or alias for ${from.name}`);
    const to = targetBranchOf(target, matches, value);
    if (to === undefined) throw new InvalidValue(value, target);
    if (target.kind === "union") output.int(target.branches.indexOf(to));
    datumWriter(to, from)(output, value);
  };
}

/** Returns undefined for a value that the own type does not describe. */
function localBranchOf({ target, localType }: Pair, value: unknown): AvroType | undefined {
  const branch = selectBranch(branchesOf(localType), value);
  if (branch === undefined) return undefined;
  if (branch.kind === "array") return Array.isArray(value) ? branch : undefined;
  if (branch.kind !== "record" && branch.kind !== "map")
    return fits(branch, value) ? branch : undefined;
  if (!isRecord(value)) return undefined;
  const { $type = labelOf(branch) } = value;
  return $type !== labelOf(branch) && branch.kind === "record" && selectsByName(target)
    ? undefined
    : branch;
}

/** A scalar that no counterpart accepts may fit another branch, or need a promotion. */
function targetBranchOf(
  target: AvroType,
  matches: readonly AvroType[],
  value: unknown,
): AvroType | undefined {
  if (target.kind !== "union") return target;
  if (matches.length === 1 && scalarOf(matches[0]!) === undefined) return matches[0];
  const fittingBranches = matches.filter((branch) => fits(branch, value));
  if (fittingBranches.length > 0) return selectBranch(fittingBranches, value) ?? fittingBranches[0];
  if (matches[0]?.kind === "record") return matches[0];
  const other = selectBranch(target.branches, value);
  return other !== undefined && fits(other, value) ? other : (matches[0] ?? other);
}

function scalarWriter({ target, localType }: Pair): Write {
  const { accepts, write } = scalarOf(target)!;
  const conversion = conversionOf(target);
  const isAmbiguous = differInMeaning(localType, target);
  return (output, value) => {
    if (isAmbiguous && (typeof value === "number" || typeof value === "bigint"))
      throw new InvalidValue(
        value,
        `but cannot write ${logicalTypeOf(localType)} as ${logicalTypeOf(target)}`,
      );
    const stored = conversion === undefined ? value : conversion.write(value);
    if (accepts(stored)) return write(output, stored as never);
    const adapted =
      conversion === undefined && !isAmbiguous ? adapt({ target, localType }, value) : undefined;
    if (!accepts(adapted)) throw new InvalidValue(value, target);
    write(output, adapted as never);
  };
}

/** Converts a value to the target's representation, if that loses nothing. */
function adapt({ target, localType }: Pair, value: unknown): unknown {
  // An instance of an enum class is converted to its symbol with `toString`.
  if (target.kind === "enum") return (value as { toString?(): string } | null)?.toString?.();
  if (!fits(localType, value)) return undefined;
  const stored = storedValue(localType, value);
  if (localType.kind === target.kind) return stored;
  if (typeof stored === "bigint") return exactNumber(target, stored);
  if (!isPromotion({ from: localType, to: target })) return undefined;
  if (typeof stored === "number") return exactNumber(target, BigInt(stored));
  if (typeof stored === "string") return Buffer.from(stored);
  const text = Buffer.from(stored as Uint8Array).toString();
  return Buffer.from(text).equals(stored as Uint8Array) ? text : undefined;
}

function exactNumber({ kind }: AvroType, integer: bigint): number | undefined {
  const rounded = kind === "float" ? Math.fround(Number(integer)) : Number(integer);
  return BigInt(rounded) === integer ? rounded : undefined;
}

function arrayWriter({ target, localType }: Pair): Write {
  let write: Write | undefined;
  return (output, items) => {
    if (!Array.isArray(items)) throw new InvalidValue(items, "expected array");
    if (items.length > 0) output.int(items.length);
    for (let index = 0; index < items.length; index += 1) {
      try {
        (write ??= datumWriter(target, localType))(output, items[index]);
      } catch (error) {
        throw InvalidValue.prependPath(index, error);
      }
    }
    output.int(0);
  };
}

function mapWriter({ target, localType }: Pair): Write {
  let write: Write | undefined;
  return (output, map) => {
    if (!isRecord(map)) throw new InvalidValue(map, "expected map");
    const keys = Object.keys(map);
    if (keys.length > 0) output.int(keys.length);
    for (const key of keys) {
      output.string(key);
      try {
        (write ??= datumWriter(target, localType))(output, map[key]);
      } catch (error) {
        throw InvalidValue.prependPath(key, error);
      }
    }
    output.int(0);
  };
}

function recordWriter(target: AvroRecord, localType: AvroRecord): Write {
  const writes: Write[] = [];
  const call = (write: Write): string => `writes[${writes.push(write) - 1}](output, item);`;
  const writeIfDefinedCode = (field: AvroField, { name, type }: AvroField): string => {
    const property =
      name in Object.prototype ? "propertyOf(value, name)" : `value[${literal(name)}]`;
    return `if ((name = ${literal(name)}, item = ${property}) !== undefined) ${call(datumWriter(field.type, type))} else`;
  };

  const steps = Array.from(target.fields.values(), (field) => {
    const source = localFieldOf(field, localType) ?? field;
    const sources = source.name === field.name ? [source] : [field, source];
    return `${sources.map((each) => writeIfDefinedCode(field, each)).join(" ")} ${call(missingFieldWriter(field, source))}`;
  });

  return generateFunction(
    `(output, value) => {
      if (!isRecord(value)) throw new InvalidValue(value, target);
      let name, item;
      try { ${steps.join("\n")} } catch (error) { throw InvalidValue.prependPath(name, error); }
    }`,
    { writes, target, isRecord, propertyOf, InvalidValue },
  );
}

function localFieldOf({ name, aliases }: AvroField, { fields }: AvroRecord): AvroField | undefined {
  const [found] = [name, ...aliases].flatMap((each) => fields.get(each) ?? []);
  return found ?? [...fields.values()].find((field) => field.aliases.includes(name));
}

/** Without a default in either schema, only a union with null accepts a missing value. */
function missingFieldWriter(field: AvroField, localField: AvroField): Write {
  const source = [field, localField].find((each) => each.default !== undefined);
  const write = datumWriter(field.type, (source ?? field).type);
  if (source === undefined) return write;
  const create = defaultValueFactory(source);
  return (output) => write(output, create());
}
