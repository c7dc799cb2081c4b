// The types of avsc's extension points, which its own declarations omit. Members that start with an
// underscore are not a stable API, so the version is pinned and the tests cover each override.
import avsc from "avsc";

/** A position in a buffer. It may move past the end, which avsc checks afterwards. */
export interface Tap {
  readonly buf: Buffer;
  pos: number;
  readLong(): number;
  writeLong(value: number): void;
  readString(): string;
}

/** A type, or a resolver that reads a writer's data as a reader's type. */
export interface Reader {
  _read(tap: Tap): unknown;
}

/** Flags (1 rejects undeclared fields), a callback for each invalid value, and the current path. */
export type CheckArguments = [
  flags?: number,
  hook?: (value: unknown, type: AvroType) => void,
  path?: string[],
];

/** The state of one `forSchema` call. */
export interface ParseOptions {
  readonly registry: Record<string, AvroType>;
  readonly namespace?: string;
  readonly omitRecordMethods: true;
  readonly typeHook: (schema: unknown, options: ParseOptions) => AvroType | undefined;
}

/** The members of all of avsc's type classes. Each class has those that apply to it. */
export interface AvroType extends Reader {
  readonly name: string | undefined;
  readonly typeName: string;
  readonly branchName: string;
  readonly types: readonly AvroType[];
  readonly fields: readonly { readonly name: string; readonly type: AvroType }[];
  readonly symbols: readonly string[];
  readonly size: number;
  readonly itemsType: AvroType;
  readonly valuesType: AvroType;
  readonly underlyingType: AvroType | undefined;
  readonly _indices: object;
  /** Returns the end position, or the negated number of missing bytes. */
  encode(value: unknown, into: Buffer, position: number): number;
  /** The offset is -1 if the data is truncated. */
  decode(bytes: Buffer, position: number, resolver?: Reader): { value: unknown; offset: number };
  isValid(
    value: unknown,
    options: { errorHook(path: string[], value: unknown, type: AvroType): void },
  ): boolean;
  createResolver(writer: AvroType, options: object): Reader;
  _write(tap: Tap, value: unknown): void;
  _skip(tap: Tap): void;
  _check(value: unknown, ...rest: CheckArguments): boolean;
  /** With options, converts a default from its JSON form. Without, clones a value. */
  _copy(value: unknown, options?: object): unknown;
  /** Sets the resolver's `_read` if this type can read the writer's. */
  _update(resolver: Reader, writer: AvroType, options: object): void;
  _createConstructor(...options: unknown[]): { prototype: unknown };
  _createReader(): (tap: Tap) => unknown;
  _createSkipper(): (tap: Tap) => void;
  _createWriter(): (tap: Tap, value: unknown) => void;
}

/** One of avsc's type classes. */
export type TypeClass = new (schema?: unknown, options?: ParseOptions) => AvroType;

type Kind =
  | "Array"
  | "Bytes"
  | "Enum"
  | "Fixed"
  | "Logical"
  | "Long"
  | "Map"
  | "Record"
  | "WrappedUnion";

/** The classes to extend. */
export const builtIn = avsc.types as unknown as Record<`${Kind}Type`, TypeClass>;

/** Compiles a schema. */
export function forSchema(schema: unknown, options: ParseOptions): AvroType {
  return avsc.Type.forSchema(schema as never, options as never) as unknown as AvroType;
}

/** Reports an invalid value to the hook of a `_check` call. */
export function rejected(type: AvroType, value: unknown, [, hook]: CheckArguments): false {
  hook?.(value, type);
  return false;
}
