/** A message schema from `protoc-gen-es` 2, which carries the type of its messages. */
export type GeneratedMessageSchema<Message> = { readonly kind: "message" } & (
  | { readonly $codegenv2: { a: Message } }
  | { readonly $codegenv1: { a: Message } }
);

/** The values that a serde accepts for a generated message type, or for one of its fields. */
// prettier-ignore
export type ProtobufInput<Value> =
  unknown extends Value ? unknown
  : Value extends bigint ? bigint | number
  : Value extends string | number | boolean | null | undefined | Uint8Array ? Value
  : Value extends readonly (infer Item)[] ? readonly ProtobufInput<Item>[]
  : Value extends { $typeName: "google.protobuf.Timestamp" } ? ProtobufFields<Value> | Date
  : Value extends { $typeName: string } ? ProtobufFields<Value>
  : { [Key in keyof Value]: ProtobufInput<Value[Key]> };

/** The fields of a message, all of which a producer may omit. */
export type ProtobufFields<Message> = {
  [Key in keyof Message]?: ProtobufInput<Message[Key]> | undefined;
};
