/** The value that `typedJsonSchema` returns for a validator, a TypeBox type or a schema literal. */
// prettier-ignore
export type JsonSchemaOutput<Schema> =
  Schema extends { "~standard": { types?: { output: infer Output } | undefined } } ? Output
  : Schema extends { static: infer Static; params: unknown[] } ? Static
  : JsonSchemaInference.Value<Schema, Schema>;

/** The values that `typedJsonSchema` accepts. Only a validator has a separate input type. */
// prettier-ignore
export type JsonSchemaInput<Schema> =
  Schema extends { "~standard": { types?: { input: infer Input } | undefined } } ? Input
  : JsonSchemaOutput<Schema>;

/**
 * Helper types of `JsonSchemaOutput`, exported only for declaration files. The types of TypeBox 1
 * have the structure of schema literals.
 */
// prettier-ignore
export declare namespace JsonSchemaInference {
  interface Scalars {
    null: null;
    boolean: boolean;
    integer: number;
    number: number;
    string: string;
  }

  type Value<S, Root> =
    0 extends 1 & S ? unknown
    : S extends false ? never
    : S extends { "~unsafe": infer Type } ? Type
    : S extends { const: infer Constant } ? Constant
    : S extends { enum: readonly (infer Constant)[] } ? Constant
    : S extends { $ref: infer Ref } ? Reference<Ref, S extends { "~kind": "Cyclic" } ? S : Root>
    // An intersection would lose the alias that a declaration file needs for a recursive type.
    : [keyof S & ("anyOf" | "oneOf" | "allOf")] extends [never] ? OfType<TypeNames<S>, S, Root>
    : OfType<TypeNames<S>, S, Root>
      & (S extends { anyOf: readonly (infer Each)[] } ? Value<Each, Root> : unknown)
      & (S extends { oneOf: readonly (infer Each)[] } ? Value<Each, Root> : unknown)
      & (S extends { allOf: infer All } ? Intersection<All, Root> : unknown);

  type TypeNames<S> =
    | (S extends { type: infer Type } ? Type extends readonly (infer Each)[] ? Each : Type : "any")
    | (S extends { nullable: true } ? "null" : never);

  type OfType<Name, S, Root> =
    Name extends keyof Scalars ? Scalars[Name]
    : Name extends "array" ? Items<S, Root>
    : Name extends "object" ?
      S extends { properties: infer All }
        ? Properties<All, S extends { required: readonly (infer Key)[] } ? Key : never, Root>
        : { [key: string]: Value<EntrySchema<S>, Root> }
    : unknown;

  type Items<S, Root> =
    S extends { "~kind": "Tuple"; items: infer All } ? { [At in keyof All]: Value<All[At], Root> }
    : S extends { prefixItems: unknown } ? unknown[]
    : S extends { items: infer Item } ? Value<Item, Root>[]
    : unknown[];

  type Properties<All, Needed, Root> =
    & { [Key in keyof All & Needed]: Value<All[Key], Root> }
    & { [Key in Exclude<keyof All, Needed>]?: Value<All[Key], Root> };

  type EntrySchema<S> =
    S extends { patternProperties: infer All } ?
      S extends { "~kind": "Record" } | { additionalProperties: false } ? All[keyof All] : true
    : S extends { additionalProperties: infer Other } ? Other
    : true;

  type Intersection<All, Root> =
    All extends readonly [infer First, ...infer Rest]
      ? Value<First, Root> & Intersection<Rest, Root>
      : unknown;

  type Reference<Ref, Root> =
    Ref extends "#" ? Value<Root, Root>
    : Ref extends `#/${infer Section}/${infer Name}` ? Value<At<At<Root, Section>, Name>, Root>
    : Value<At<At<Root, "$defs">, Ref>, Root>;

  type At<Parent, Key> = Key extends keyof Parent ? Parent[Key] : unknown;
}
