/** Generates the TypeScript file for one schema file. */
import { emitDecode, emitDecodeArray, emitDecodeNullableArray } from "./emit-decode.ts";
import { emitEncode } from "./emit-encode.ts";
import {
  emitDefault,
  emitDraft,
  emitInterface,
  emitIsDefault,
  structsNeedingDefault,
} from "./emit-types.ts";
import { planMessage, type PlannedStruct } from "./plan.ts";
import { isEmpty, type Message, type SchemaFile } from "./schema.ts";

/** The source module of each name that generated code imports. */
const importSources: readonly (readonly [
  file: string,
  names: readonly string[],
  types: boolean,
])[] = [
  ["empty-bytes", ["EMPTY_BYTES"], false],
  ["messages-errors", ["checkVersion", "nullField", "unsupportedField"], false],
  ["field-limits", ["INT64_MAX_SENTINEL"], false],
  ["generated-call", ["callOf"], false],
  ["producer-id", ["producerIdFields"], false],
  ["reader", ["Reader"], true],
  [
    "reader-arrays",
    ["Int8", "Int16", "Int32", "Int64", "Uuid", "String"].flatMap((type) => [
      `read${type}Array`,
      `readNullable${type}Array`,
    ]),
    false,
  ],
  ["tagged-fields", ["NO_UNKNOWN_TAGS", "writeUnknownTags"], false],
  ["tagged-fields", ["UnknownTaggedField"], true],
  ["uuid", ["ZERO_UUID"], false],
  ["writer", ["RecordsDraft", "Writer"], true],
];

/** Returns the first line of a generated file. */
export function banner(from: string): string {
  return `// Generated from ${from} by \`npm run gen\`: change that file, not this one.\n`;
}

/** Returns the messages that have at least one version, which excludes removed APIs. */
export function currentMessages(file: SchemaFile): Message[] {
  return file.messages.filter((message) => !isEmpty(message.versions));
}

/** Returns the unformatted TypeScript for one schema file. */
export function emitFile(file: SchemaFile): string {
  const messages = currentMessages(file);
  const requests = messages.filter(({ kind }) => kind === "request");
  const body = [...messages.map(emitMessage), ...requests.map(emitCall)].join("\n");
  return `${banner(`schema/${file.group}/${file.name}.schema`)}${emitImports(body)}\n${body}`;
}

function emitCall(request: Message): string {
  const api = request.name.replace(/Request$/, "");
  return `/** ${api} in all stable versions, for \`Connection.request\`. */
export const ${api[0]!.toLowerCase()}${api.slice(1)}Call =
  /* @__PURE__ */ callOf("${api}", encode${api}Request, decode${api}Response);
`;
}

function emitImports(body: string): string {
  return importSources
    .map(([file, names, isTypeOnly]) => {
      const used = names.filter((name) => new RegExp(`\\b${name}\\b`).test(body));
      if (used.length === 0) return "";
      return `import ${isTypeOnly ? "type " : ""}{ ${used.join(", ")} } from "../${file}.ts";\n`;
    })
    .join("");
}

function emitMessage(message: Message): string {
  const plans = planMessage(message);
  const parts = [
    ...plans.map(emitInterface),
    ...plans.map(emitDraft),
    ...plans.flatMap((plan) => [emitEncode(plan), emitDecode(plan)]),
  ];
  return withHelpers(parts, plans).join("\n");
}

/** Adds the helper functions that the parts call, directly or indirectly. */
function withHelpers(parts: readonly string[], plans: readonly PlannedStruct[]): string[] {
  const defaults = structsNeedingDefault(plans);
  const all = [...parts];
  let unusedHelpers = plans
    .filter((plan) => !plan.isTop)
    .flatMap((plan): [string, string][] => [
      [`decode${plan.typeName}Array`, emitDecodeArray(plan)],
      [`decodeNullable${plan.typeName}Array`, emitDecodeNullableArray(plan)],
      ...(defaults.has(plan.struct.name)
        ? ([
            [`default${plan.typeName}`, emitDefault(plan)],
            [`isDefault${plan.typeName}`, emitIsDefault(plan)],
          ] as [string, string][])
        : []),
    ]);
  for (let hasAdded = true; hasAdded;) {
    const text = all.join("\n");
    const called = unusedHelpers.filter(([name]) => text.includes(`${name}(`));
    all.push(...called.map(([, helper]) => helper));
    unusedHelpers = unusedHelpers.filter((helper) => !called.includes(helper));
    hasAdded = called.length > 0;
  }
  return all;
}
