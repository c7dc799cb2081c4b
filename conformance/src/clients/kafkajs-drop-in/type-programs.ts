import * as fs from "node:fs";
import * as path from "node:path";

/** Type arguments for KafkaJS's generic types. */
const typeArguments: Readonly<Record<string, string>> = {
  SASLMechanismOptions: '<"plain" | "aws">',
  Without: "<{ a: 1 }, { b: 2 }>",
  XOR: "<{ a: 1 }, { b: 2 }>",
};

/**
 * Writes the type tests into a project where the drop-in is installed as `kafkajs` and KafkaJS as
 * `real-kafkajs`. Returns the file names and the number of names that KafkaJS declares.
 */
export function writeTypePrograms(project: string): { files: string[]; nameCount: number } {
  const program = fs.readFileSync(path.join(import.meta.dirname, "typed-program.ts"), "utf8");
  const declared = fs.readFileSync(
    path.join(project, "node_modules/real-kafkajs/types/index.d.ts"),
    "utf8",
  );
  const names = [
    ...declared.matchAll(/^(?:export )?(type|interface|class|enum|const|var) (\w+)(<?)/gm),
  ];
  const files = {
    "ours.ts": program,
    "ours-module.mts": program,
    "real.ts": program.replaceAll('"kafkajs"', '"real-kafkajs"'),
    "all-names.ts": [
      'import type * as ours from "kafkajs/types";',
      'import type * as real from "real-kafkajs/types";',
      ...names.flatMap(assignabilityAssertions),
    ].join("\n"),
  };
  for (const [file, text] of Object.entries(files))
    fs.writeFileSync(path.join(project, file), text);
  return { files: Object.keys(files), nameCount: names.length };
}

/**
 * Returns assertions that a type is mutually assignable between the packages and has all of
 * KafkaJS's keys. A value of the drop-in may have extra members.
 */
function assignabilityAssertions([, kind, name, bracket]: RegExpExecArray): string[] {
  const type = `${name}${bracket === "" ? "" : (typeArguments[name!] ?? "<{ a: 1 }>")}`;
  const asValue = [`void ((it: typeof ours.${name}): typeof real.${name} => it);`];
  const asType = [
    `void ((it: ours.${type}): real.${type} => it);`,
    `void ((it: real.${type}): ours.${type} => it);`,
    `void ((it: keyof real.${type}): keyof ours.${type} => it);`,
  ];
  if (kind === "const" || kind === "var") return asValue;
  return kind === "type" || kind === "interface" ? asType : [...asType, ...asValue];
}
