/** Generates `src/generated` from `src/schema`. */
import { spawnSync } from "node:child_process";
import * as fs from "node:fs";
import * as os from "node:os";
import * as path from "node:path";

import { emitAllMessages } from "./emit-all-messages.ts";
import { emitApis } from "./emit-apis.ts";
import { emitCoordinatorRecords } from "./emit-coordinator-records.ts";
import { emitFile, currentMessages } from "./emit-file.ts";
import { emitMetadataRecords } from "./emit-metadata-records.ts";
import { loadSchemas } from "./load.ts";
import type { SchemaFile } from "./schema.ts";

export const generatedDirectory = path.join(import.meta.dirname, "../src/generated");

/** Returns the unformatted text of every generated file, by file name. */
export function generateSources(files: readonly SchemaFile[]): Map<string, string> {
  const sources = new Map<string, string>();
  for (const file of files) {
    if (currentMessages(file).length === 0) continue;
    const name = `${file.name}.ts`;
    if (sources.has(name)) throw new Error(`${file.group}/${name}: a second file of that name.`);
    sources.set(name, emitFile(file));
  }
  sources.set("apis.ts", emitApis(files));
  sources.set("metadata-records.ts", emitMetadataRecords(files));
  for (const group of ["group", "transaction", "share"]) {
    sources.set(`${group}-records.ts`, emitCoordinatorRecords(files, group));
  }
  sources.set("all-messages.ts", emitAllMessages(files));
  return sources;
}

/** Returns the formatted text of every generated file, by file name. */
export function formattedSources(): Map<string, string> {
  const sources = generateSources(loadSchemas());
  // oxfmt ignores directories named "generated", so format the files in a temporary directory.
  const directory = fs.mkdtempSync(path.join(os.tmpdir(), "naru-gen-"));
  try {
    for (const [file, text] of sources) fs.writeFileSync(path.join(directory, file), text);
    const root = path.join(import.meta.dirname, "../../..");
    const oxfmt = path.join(root, "node_modules/oxfmt/bin/oxfmt");
    const args = ["-c", path.join(root, ".oxfmtrc.json"), directory];
    const result = spawnSync(process.execPath, [oxfmt, ...args], { encoding: "utf8" });
    if (result.status !== 0)
      throw new Error(`oxfmt: ended with ${result.status}. ${result.stderr}`);
    for (const file of sources.keys()) {
      sources.set(file, fs.readFileSync(path.join(directory, file), "utf8"));
    }
    return sources;
  } finally {
    fs.rmSync(directory, { recursive: true });
  }
}

/** Writes the generated files and removes those that are no longer generated. */
export function generateProtocol(): void {
  const sources = formattedSources();
  fs.mkdirSync(generatedDirectory, { recursive: true });
  for (const file of fs.readdirSync(generatedDirectory)) {
    if (!sources.has(file)) fs.rmSync(path.join(generatedDirectory, file));
  }
  for (const [file, text] of sources) {
    const target = path.join(generatedDirectory, file);
    const old = fs.existsSync(target) ? fs.readFileSync(target, "utf8") : undefined;
    if (old !== text) fs.writeFileSync(target, text);
  }
}
