import type { SeededRandom } from "@naru/harness/seeded-random";

const integers = ["int", "uint", "sint", "fixed", "sfixed"].flatMap((name) => [
  `${name}32`,
  `${name}64`,
]);
const keyTypes = [...integers, "bool", "string"];
const packable = [...integers, "bool", "float", "double", "Kind", "Kind"];
const imports = {
  Timestamp: "timestamp",
  Struct: "struct",
  Int64Value: "wrappers",
  BytesValue: "wrappers",
};
const messages = [
  "Root",
  "Part",
  "Part",
  ...Object.keys(imports).map((name) => `google.protobuf.${name}`),
];
const types = [...packable, ...messages, "string", "string", "bytes"];
const numbers = [1, 2, 3, 4, 5, 15, 16, 2_048, 536_870_911];
const shapes = [
  "plain",
  "plain",
  "optional",
  "required",
  "group",
  "oneof",
  "oneof",
  "packed",
  "expanded",
  "map",
] as const;
const headers = {
  proto2: 'syntax = "proto2";',
  proto3: 'syntax = "proto3";',
  editions: 'edition = "2023";',
};
const syntaxes = ["proto2", "proto3", "proto3", "editions"] as const;

type Syntax = keyof typeof headers;

interface Field {
  readonly name: string;
  readonly number: number;
  readonly type: string;
  readonly keyType: string;
  readonly shape: (typeof shapes)[number];
}

/** Returns a schema with the message `Root`, and a later version that need not be compatible. */
export function protobufPair(random: SeededRandom): [string, string] {
  const field = (number: number): Field => ({
    name: `${random.pick(["a", "snake_case", "camelCase"])}${number}`,
    number,
    type: random.pick(types),
    keyType: random.pick(keyTypes),
    shape: random.pick(shapes),
  });
  const evolveFields = (fields: readonly Field[]): Field[] =>
    numbers.flatMap((number) => {
      const [old, other] = [fields.find((each) => each.number === number), field(number)];
      if (random.chance(0.1)) return old ? [] : [other];
      const changedKey = random.pick(["name", "type", "keyType", "shape"] as const);
      return old && random.chance(0.4)
        ? [{ ...old, [changedKey]: other[changedKey] }]
        : (old ?? []);
    });
  const symbols = (): number[] => [0, ...random.sample([1, 2, -1], random.between(2, 3))];
  const first = [7, 3].map((countMax) =>
    random.sample(numbers, random.between(1, countMax)).map(field),
  );
  const syntax = random.pick(syntaxes);
  return [
    fileText(syntax, first, symbols()),
    fileText(
      random.chance(0.1) ? random.pick(syntaxes) : syntax,
      first.map(evolveFields),
      symbols(),
    ),
  ];
}

function fileText(syntax: Syntax, [root, part]: readonly Field[][], symbols: number[]): string {
  const body = (fields: readonly Field[]): string => {
    const cases = fields.filter(({ shape }) => shape === "oneof");
    const texts = fields
      .filter((each) => !cases.includes(each))
      .map((each) => fieldText(syntax, each));
    const members = cases.map(({ type, name, number }) => `${type} ${name} = ${number};`);
    return [...texts, cases.length > 0 ? `oneof one_of { ${members.join(" ")} }` : ""].join(" ");
  };
  const text = `message Root { ${body(root!)} }\nmessage Part { ${body(part!)} }`;
  const used = Object.entries(imports).filter(([name]) => text.includes(name));
  return [
    headers[syntax],
    ...new Set(used.map(([, file]) => `import "google/protobuf/${file}.proto";`)),
    text,
    `enum Kind { ${symbols.map((number) => `K${number + 1} = ${number};`).join(" ")} }`,
  ].join("\n");
}

/** A shape that the syntax or the type does not allow becomes a plain field. */
function fieldText(syntax: Syntax, { name, number, type, keyType, shape }: Field): string {
  const field = `${type} ${name} = ${number}`;
  if (shape === "map") return `map<${keyType}, ${type}> ${name} = ${number};`;
  if (shape === "packed" || shape === "expanded") {
    const option =
      syntax === "editions"
        ? `features.repeated_field_encoding = ${shape.toUpperCase()}`
        : `packed = ${shape === "packed"}`;
    return `repeated ${field}${packable.includes(type) ? ` [${option}]` : ""};`;
  }
  const isMessage = messages.includes(type);
  const forms: Record<Syntax, Partial<Record<Field["shape"], string | false>> & { plain: string }> =
    {
      proto2: {
        plain: `optional ${field};`,
        required: !isMessage && `required ${field};`,
        group: `optional group G${number} = ${number} { optional ${field}; }`,
      },
      proto3: { plain: `${field};`, optional: `optional ${field};` },
      editions: {
        plain: `${field};`,
        optional: !isMessage && `${field} [features.field_presence = IMPLICIT];`,
        required: !isMessage && `${field} [features.field_presence = LEGACY_REQUIRED];`,
        group: isMessage && `${field} [features.message_encoding = DELIMITED];`,
      },
    };
  return forms[syntax][shape] || forms[syntax].plain;
}
