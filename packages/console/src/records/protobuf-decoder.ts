import protobuf from "protobufjs";

const AS_JSON = { longs: BigInt, enums: String, defaults: true, json: true };

/**
 * Reads messages of the last of these `.proto` texts. In Confluent's wire format a message begins
 * with the path to its type: a count and so many indexes, or a single 0 for the file's first
 * message.
 */
export function protobufDecoder(texts: readonly string[]): (bytes: Buffer) => unknown {
  const root = new protobuf.Root();
  const imports = texts.flatMap(
    (text) => protobuf.parse(text, root, { keepCase: true }).imports ?? [],
  );
  // Registries do not list Google's well-known types among the references.
  for (const name of new Set(imports)) root.addJSON(protobuf.common.get(name)?.nested ?? {});
  // By itself, for the indexes count the messages of this one file.
  const file = protobuf.parse(texts.at(-1)!);
  const top =
    file.package === undefined
      ? file.root
      : (file.root.lookup(`.${file.package}`) as protobuf.Namespace);
  return (bytes) => {
    const reader = protobuf.Reader.create(bytes);
    const count = reader.sint32();
    let found: protobuf.NamespaceBase = top;
    for (let step = 0; step < Math.max(1, count); step += 1) {
      const index = count === 0 ? 0 : reader.sint32();
      const inner = found.nestedArray.filter((each) => each instanceof protobuf.Type)[index];
      if (inner === undefined) throw new RangeError(`the schema has no message number ${index}`);
      found = inner;
    }
    const type = root.lookupType(found.fullName);
    return type.toObject(type.decode(reader), AS_JSON);
  };
}
