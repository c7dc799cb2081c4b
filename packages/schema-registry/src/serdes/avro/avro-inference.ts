// Computes the types of an Avro serde's values from a schema literal. `typescript/avro-types.ts`
// prints the same types for a parsed schema.

/** The value that a serde returns for an Avro schema written `as const`. */
export type AvroOutput<Schema, References = never> = AvroInference.Value<
  Schema,
  "",
  AvroInference.Definitions<Schema | References, "">,
  "output"
>;

/** The values that a serde accepts for an Avro schema written `as const`. */
export type AvroInput<Schema, References = never> = AvroInference.Value<
  Schema,
  "",
  AvroInference.Definitions<Schema | References, "">,
  "input"
>;

/**
 * Helper types of `AvroInput` and `AvroOutput`, exported only for declaration files. `S` is a
 * schema, `Ns` its enclosing namespace, and `Defs` the union of all named types.
 */
// prettier-ignore
export declare namespace AvroInference {
  type Side = "input" | "output";

  interface Scalars {
    null: { output: null; input: null };
    boolean: { output: boolean; input: boolean };
    int: { output: number; input: number };
    long: { output: bigint; input: bigint | number };
    float: { output: number; input: number };
    double: { output: number; input: number };
    string: { output: string; input: string };
    bytes: { output: Buffer; input: Uint8Array };
    fixed: { output: Buffer; input: Uint8Array };
    "bytes decimal": { output: string; input: string | number };
    "fixed decimal": { output: string; input: string | number };
    "int date": { output: string; input: string | number };
    "long timestamp-millis": { output: Date; input: Date | bigint | number };
    "long timestamp-micros": { output: bigint; input: Date | bigint | number };
    "long timestamp-nanos": { output: bigint; input: Date | bigint | number };
  }

  type Value<S, Ns extends string, Defs, Io extends Side> =
    S extends keyof Scalars ? Scalars[S][Io]
    : S extends string ? Reference<Lookup<S, Ns, Defs>, Defs, Io>
    : S extends readonly (infer Each)[] ? Branch<Each, RecordName<Each, Ns, Defs>, Ns, Defs, Io>
    : S extends RecordSchema ? Expanded<Fields<S, Ns, Defs, Io>>
    : S extends { type: "enum"; symbols: readonly (infer Name)[] } ? Name
    : S extends { type: "array"; items: infer Item } ?
      Io extends "output" ? Value<Item, Ns, Defs, Io>[] : readonly Value<Item, Ns, Defs, Io>[]
    : S extends { type: "map"; values: infer Item } ? { [key: string]: Value<Item, Ns, Defs, Io> }
    : S extends { type: "fixed"; logicalType: "uuid"; size: 16 } ? string
    : S extends { type: infer Type extends string; logicalType: infer Logical extends string } ?
      Value<`${Type} ${Logical}` extends keyof Scalars ? `${Type} ${Logical}` : Type, Ns, Defs, Io>
    : S extends { type: infer Type extends string } ? Value<Type, Ns, Defs, Io>
    : unknown;

  /** A record that is used by name may be recursive, so it is not expanded. */
  type Reference<Found, Defs, Io extends Side> =
    [Found] extends [never] ? unknown
    : Found extends { schema: infer S; namespace: infer Ns extends string } ?
      S extends RecordSchema ? Fields<S, Ns, Defs, Io> : Value<S, Ns, Defs, Io>
    : never;

  /** If a union has several records, each has its name in `$type`. */
  type Branch<S, Names, Ns extends string, Defs, Io extends Side> =
    S extends unknown ? Tag<RecordName<S, Ns, Defs>, Names, Io> & Value<S, Ns, Defs, Io> : never;

  type Tag<Name, Names, Io> =
    [Name] extends [never] ? unknown
    : [Names] extends [Name] ? unknown
    : Io extends "output" ? { $type: Name } : { $type?: Name };

  interface RecordSchema {
    type: "record" | "error";
    fields: readonly { name: string; type: unknown }[];
  }

  type Fields<S extends RecordSchema, Ns extends string, Defs, Io extends Side> = {
    [F in Exclude<S["fields"][number], OptionalField<S["fields"][number], Io>> as F["name"]]:
      Value<F["type"], NamespaceOf<FullName<S, Ns>>, Defs, Io>;
  } & {
    [F in OptionalField<S["fields"][number], Io> as F["name"]]?:
      Value<F["type"], NamespaceOf<FullName<S, Ns>>, Defs, Io> | undefined;
  };

  type OptionalField<F, Io> =
    Io extends "output" ? never
    : F extends { default: unknown } ? F
    : F extends { type: readonly (infer Each)[] } ? ("null" extends Each ? F : never)
    : never;

  /** Makes editors show the properties instead of the schema. */
  type Expanded<T> = { [Key in keyof T]: T[Key] } & {};

  type Definitions<S, Ns extends string> =
    0 extends 1 & S ? never
    : S extends readonly (infer Each)[] ? Definitions<Each, Ns>
    : S extends { items: infer Item } | { values: infer Item } ? Definitions<Item, Ns>
    : S extends { name: string } ?
      | { name: FullName<S, Ns>; schema: S; namespace: Ns }
      | (S extends RecordSchema
          ? Definitions<S["fields"][number]["type"], NamespaceOf<FullName<S, Ns>>> : never)
    : never;

  type Lookup<Name extends string, Ns extends string, Defs> =
    string extends Name ? never
    : [Extract<Defs, { name: Qualified<Name, Ns> }>] extends [never] ? Extract<Defs, { name: Name }>
    : Extract<Defs, { name: Qualified<Name, Ns> }>;

  /** The full name of a record or of a reference to a record. `never` for other types. */
  type RecordName<S, Ns extends string, Defs> =
    S extends RecordSchema ? FullName<S, Ns>
    : S extends string ?
      Extract<Lookup<S, Ns, Defs>, { name: string; schema: RecordSchema }>["name"]
    : S extends { type: infer Name extends string } ? RecordName<Name, Ns, Defs>
    : never;

  type FullName<S, Ns extends string> =
    S extends { name: infer Name extends string }
      ? Qualified<Name, S extends { namespace: infer Own extends string } ? Own : Ns>
      : string;

  type Qualified<Name extends string, Ns extends string> =
    Name extends `.${infer Bare}` ? Bare
    : Name extends `${string}.${string}` ? Name
    : Ns extends "" ? Name : `${Ns}.${Name}`;

  type NamespaceOf<Name> =
    Name extends `${infer First}.${infer Rest}`
      ? Rest extends `${string}.${string}` ? `${First}.${NamespaceOf<Rest>}` : First
      : "";
}
