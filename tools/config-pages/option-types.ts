import * as path from "node:path";
import { ts, type TypeScript } from "../releases/entry-points.ts";

/** A property of an options interface. */
export interface Option {
  readonly name: string;
  readonly type: string;
  readonly isRequired: boolean;
  /** The hand-written doc comment. Empty if the option is derived from a configuration table. */
  readonly doc: string;
}

/** The file that declares each options interface, relative to `packages/`. */
const sourceFiles = {
  KafkaOptions: "client/src/kafka-options.ts",
  ProducerOptions: "client/src/producer/producer-options.ts",
  ConsumerOptions: "client/src/consumer/consumer-options.ts",
  ShareConsumerOptions: "client/src/share/share-consumer-options.ts",
  StreamsOptions: "streams/src/options/streams-options.ts",
  SchemaRegistryClientOptions: "schema-registry/src/client/registry-options.ts",
  ProtobufOptions: "schema-registry/src/serdes/serdes.ts",
} as const satisfies Record<string, string>;

const pathOf = (file: string): string => path.join(import.meta.dirname, "../../packages", file);
const compilerOptions = {
  module: ts.ModuleKind.NodeNext,
  customConditions: ["@naru/source"],
  lib: ["lib.es2023.d.ts"],
  strict: true,
  types: [],
};
const program = ts.createProgram(Object.values(sourceFiles).map(pathOf), compilerOptions, {
  ...ts.createCompilerHost(compilerOptions),
  // No option uses the types of the protocol or of a dependency, which are slow to load.
  fileExists: (file) =>
    !/node_modules\/(?!@naru)|@naru\/protocol\//.test(file) && ts.sys.fileExists(file),
});
const checker = program.getTypeChecker();

/** Returns every property of an options interface, including the inherited ones. */
export function optionsOf(typeName: keyof typeof sourceFiles): Option[] {
  const file = sourceFiles[typeName];
  const declaration = program
    .getSourceFile(pathOf(file))
    ?.statements.find((node) => ts.isInterfaceDeclaration(node) && node.name.text === typeName);
  if (declaration === undefined) throw new Error(`${file} has no interface ${typeName}.`);

  return checker.getPropertiesOfType(checker.getTypeAtLocation(declaration)).map((property) => ({
    name: property.name,
    type: typeOf(property),
    isRequired: (property.flags & ts.SymbolFlags.Optional) === 0,
    doc: docOf(property),
  }));
}

function typeOf(property: TypeScript.Symbol): string {
  const { InTypeAlias, NoTruncation, UseAliasDefinedOutsideCurrentScope } = ts.TypeFormatFlags;
  const type = checker.getNonNullableType(checker.getTypeOfSymbol(property));
  // A boolean that is derived from a configuration table would print its whole definition.
  if (type.isUnion() && checker.typeToString(type, undefined, InTypeAlias) === "boolean")
    return "boolean";

  const flags = NoTruncation | UseAliasDefinedOutsideCurrentScope;
  return checker
    .typeToString(checker.getTypeOfSymbol(property), undefined, flags)
    .replace(/ \| undefined$/, "")
    .replace(/^\((\(.*)\)$/, "$1");
}

function docOf({ declarations: [declaration] = [] }: TypeScript.Symbol): string {
  if (declaration === undefined || !ts.isPropertySignature(declaration)) return "";
  if (declaration.getSourceFile().fileName.includes("/src/generated/")) return "";

  const { comment } = ts.getJSDocCommentsAndTags(declaration).find(ts.isJSDoc) ?? {};
  // An entry already shows the key and the default.
  return ts.getTextOfJSDocComment(comment)?.replace(/\s+Kafka: `.*$/, "") ?? "";
}
