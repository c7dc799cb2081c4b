// The schemas and records of the `registry` fixture.
import type * as Client from "@naru/client";
import type * as Serdes from "@naru/schema-registry/serdes";

export const invoice: object = { item: "tea", total: { cents: 250 } };

const record = (name: string, fields: Record<string, string>): object => ({
  type: "record",
  name,
  fields: Object.entries(fields).map(([field, type]) => ({ name: field, type })),
});

const formats = {
  avro: {
    schema: record("shop.Invoice", { item: "string", total: "shop.Money" }),
    references: [{ name: "shop.Money", schema: record("shop.Money", { cents: "int" }) }],
  },
  protobuf: {
    schema:
      'syntax = "proto3"; import "money.proto"; message Invoice { string item = 1; Money total = 2; }',
    references: [
      { name: "money.proto", schema: 'syntax = "proto3"; message Money { int32 cents = 1; }' },
    ],
  },
  jsonSchema: {
    schema: { type: "object", properties: { total: { $ref: "money.json" } } },
    references: [{ name: "money.json", schema: { type: "object", required: ["cents"] } }],
  },
};

/** Returns two topics per format, one with a schema ID prefix and one with a GUID header. */
export function invoiceTopics(
  packages: Pick<typeof Client, "topic"> & Pick<typeof Serdes, keyof typeof formats>,
  registry: Serdes.SchemaRegistryClient,
): Client.Topic[] {
  const header = { valueSchemaIdSerializer: "HeaderSchemaIdSerializer" } as const;
  return (["avro", "protobuf", "jsonSchema"] as const).flatMap((format) =>
    Object.entries({ prefix: {}, header }).map(([name, options]) => {
      const value = packages[format]<object>(registry, { ...formats[format], ...options });
      return packages.topic(`${format}-${name}`, { value });
    }),
  );
}

/** Returns every version in a registry, including the soft-deleted ones. */
export async function schemasOf(registry: Serdes.SchemaRegistryClient): Promise<unknown[]> {
  const all = await registry.request<Record<string, unknown>[]>("GET", "/schemas?deleted=true");
  return all.map(({ subject, version, id, schema }) => ({ subject, version, id, schema }));
}
