// Covers Protobuf and header ids, which the package's own end-to-end tests omit.
const assert = require("node:assert/strict");
const { create } = require("@bufbuild/protobuf");
const sr = require("@confluentinc/schemaregistry");

const generated = (name) => require(`@confluentinc/schemaregistry/dist/test/serde/test/${name}_pb`);
const client = () => new sr.SchemaRegistryClient({ baseURLs: [process.argv[2]] });
const cases = [
  [generated("example").PizzaSchema, { size: "large" }],
  [generated("nested").NestedMessage_InnerMessageSchema, { id: "inner" }],
  [generated("dep").DependencyMessageSchema, { isActive: true }],
  [generated("cycle").LinkedListSchema, { value: 1 }],
];

async function main() {
  for (const [type, fields] of cases) {
    for (const config of [
      { autoRegisterSchemas: true },
      { schemaIdSerializer: sr.HeaderSchemaIdSerializer },
    ]) {
      const serializer = new sr.ProtobufSerializer(client(), sr.SerdeType.VALUE, config);
      serializer.registry.add(type);
      const headers = {};
      const bytes = await serializer.serialize(type.name, create(type, fields), headers);
      const deserializer = new sr.ProtobufDeserializer(client(), sr.SerdeType.VALUE, {});
      assert.deepEqual(
        await deserializer.deserialize(type.name, bytes, headers),
        create(type, fields),
      );
    }
  }
}

void main();
