import * as fs from "node:fs";
import * as path from "node:path";

import { parseSchema } from "./parse.ts";
import type { SchemaFile } from "./schema.ts";

const schemaDirectory = path.join(import.meta.dirname, "../src/schema");

/** Loads all schema files, sorted by directory and name. */
export function loadSchemas(directory: string = schemaDirectory): SchemaFile[] {
  const files: SchemaFile[] = [];
  for (const group of fs.readdirSync(directory).toSorted()) {
    if (group.endsWith(".md")) continue;
    for (const file of fs.readdirSync(path.join(directory, group)).toSorted()) {
      const filePath = path.join(directory, group, file);
      const messages = parseSchema(fs.readFileSync(filePath, "utf8"), `${group}/${file}`);
      files.push({ group, name: file.replace(/\.schema$/, ""), messages });
    }
  }
  return files;
}
