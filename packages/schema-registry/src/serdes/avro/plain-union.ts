import { isRecord } from "../codec.ts";
import {
  builtIn,
  rejected,
  type AvroType,
  type CheckArguments,
  type Reader,
  type Tap,
} from "./avsc-types.ts";

const NO_UNDECLARED_FIELDS = 1;

interface ResolverOptions {
  /** The resolvers of records, including those that are still being built. */
  readonly registry?: Record<string, Reader>;
}

/**
 * A union whose values are never wrapped, so that adding a branch does not change their shape. If
 * it has several records, the property `$type` holds the full name of a value's record.
 */
export class PlainUnion extends builtIn.WrappedUnionType {
  override _read(tap: Tap): unknown {
    const branch = readBranch(tap, this.types);
    return this.named(branch, branch._read(tap));
  }

  override _write(tap: Tap, value: unknown): void {
    const branch = this.branchOf(value);
    if (branch === undefined) throw new TypeError("the value matches no branch of a union");
    tap.writeLong(this.types.indexOf(branch));
    branch._write(tap, value ?? null);
  }

  override _check(value: unknown, ...rest: CheckArguments): boolean {
    // Choosing a branch checks it too, which would double the work at each level of recursion.
    const [flags, hook] = rest;
    if (hook === undefined)
      return this.candidatesFor(value).some((type) => type._check(value ?? null, flags));
    return this.branchOf(value)?._check(value ?? null, ...rest) ?? rejected(this, value, rest);
  }

  /** A default may match any branch, as in Avro 1.12. */
  override _copy(value: unknown, options?: object): unknown {
    for (const branch of options === undefined || value === null
      ? [this.branchOf(value)]
      : this.types) {
      const copy = branch && attempt(() => this.named(branch, branch._copy(value, options)));
      if (copy !== undefined) return copy;
    }
    throw new TypeError("the value matches no branch of the union");
  }

  /** Prefers the writer's own type to a promotion. As in Java, no match fails only when read. */
  override _update(resolver: Reader, writer: AvroType, options: ResolverOptions): void {
    const same = this.types.filter(({ branchName }) => branchName === writer.branchName);
    for (const branch of same.length > 0 ? same : this.types) {
      // A failed attempt leaves incomplete resolvers in the registry, so each gets a copy.
      const registry = { ...options.registry };
      const inner = attempt(() => branch.createResolver(writer, { ...options, registry }));
      if (inner === undefined) continue;
      Object.assign(options.registry ?? {}, registry);
      resolver._read = (tap) => this.named(branch, inner._read(tap));
      return;
    }
    resolver._read = () => {
      throw new TypeError(
        `no branch of the reader's union can read the writer's ${writer.branchName}`,
      );
    };
  }

  /** Returns the branch to write a value with. An optional value is validated by its branch. */
  branchOf(value: unknown): AvroType | undefined {
    const { types } = this;
    if (value === null || value === undefined) return types.find(isNull);
    if (types.length === 2 && types.some(isNull)) return types[isNull(types[0]!) ? 1 : 0];
    const candidates = this.candidatesFor(value).sort((a, b) => rankOf(a) - rankOf(b));
    if (candidates.length === 1) return candidates[0];
    return (
      candidates.find((type) => type._check(value, NO_UNDECLARED_FIELDS)) ??
      candidates.find((type) => type._check(value))
    );
  }

  candidatesFor(value: unknown): AvroType[] {
    const { types } = this;
    if (!isRecord(value)) return types.filter((type) => !isRecordType(type));
    if ("$type" in value && types.some(isRecordType))
      return types.filter(({ name }) => name === value["$type"]);
    return types.filter((type) => isRecordType(type) || type.typeName === "map");
  }

  named(branch: AvroType, value: unknown): unknown {
    const isAmbiguous =
      isRecordType(branch) && this.types.some((type) => type !== branch && isRecordType(type));
    return isAmbiguous ? { $type: branch.name, ...(value as object) } : value;
  }
}

/** Types that would change a value come last: a number stays a number, and is not rounded. */
function rankOf(type: AvroType): number {
  if (type.typeName === "float") return 2;
  return type.typeName === "long" || type.underlyingType !== undefined ? 1 : 0;
}

function readBranch(tap: Tap, branches: readonly AvroType[]): AvroType {
  const index = tap.readLong();
  const branch = branches[index];
  if (branch === undefined) throw new RangeError(`a union has no branch ${index}`);
  return branch;
}

function isNull({ typeName }: AvroType): boolean {
  return typeName === "null";
}

function isRecordType({ typeName }: AvroType): boolean {
  return typeName === "record" || typeName === "error";
}

function attempt<Result>(work: () => Result): Result | undefined {
  try {
    return work();
  } catch {
    return undefined;
  }
}
