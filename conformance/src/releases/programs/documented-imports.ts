import * as fs from "node:fs";
import * as path from "node:path";
import type { ReleasedProgram } from "./check-program.ts";

const USER_PAGES = ["README.md", "docs/*.md", "docs/!(decisions|internals)/*.md"];
const IMPORT = /^import (type )?\{(?<names>[^}]*)\} from (?<specifier>"naru(\/[^"]*)?");/gm;
const ENTRY_POINT_ROW = /^\| (?<specifiers>`naru.*?) \| (?<names>`.*?) \|/gm;

/**
 * Writes a module for each of Naru's exports that a release's pages import, or that its table of
 * entry points lists. The module compiles only while the export exists.
 */
export function documentedImportsOf(release: string, cwd: string): ReleasedProgram[] {
  const read = (page: string): string => fs.readFileSync(path.join(release, page), "utf8");
  const modules = new Map<string, string>();

  for (const { groups } of fs
    .globSync(USER_PAGES, { cwd: release })
    .map(read)
    .join("\n")
    .matchAll(IMPORT)) {
    for (const [, name] of groups!["names"]!.matchAll(/(?:^|,)\s*(?:type )?(\w+)/g)) {
      const statement = `import type { ${name} } from ${groups!["specifier"]}`;
      modules.set(statement.replace("type ", ""), statement);
    }
  }

  for (const { groups } of read("docs/reference/api.md").matchAll(ENTRY_POINT_ROW)) {
    const exported = codeSpansOf(groups!["specifiers"]!).map(
      (each) => `keyof typeof import(${JSON.stringify(each)})`,
    );
    for (const name of codeSpansOf(groups!["names"]!))
      modules.set(
        `${name} in the table of entry points`,
        `export const name: ${exported.join(" | ")} = "${name}";`,
      );
  }

  return Array.from(modules, ([name, text], index) => {
    const file = `import-${index}.mts`;
    fs.writeFileSync(path.join(cwd, file), text);
    return { name, files: [file] };
  });
}

function codeSpansOf(text: string): string[] {
  return Array.from(text.matchAll(/`(.*?)`/g), ([, span]) => span!);
}
