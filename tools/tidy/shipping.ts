import type { Finding } from "./finding.ts";
import type { Tree } from "./tree.ts";

interface PublishedJson {
  private?: boolean;
  description?: string;
  license?: string;
  files?: string[];
  scripts?: Record<string, string>;
}

/** Checks that each published package has a prepack script, npm metadata and a README. */
export function checkPublishMetadata(tree: Tree): Finding[] {
  const names = new Set(tree.map((file) => file.path));
  return tree
    .filter((file) => /^packages\/[^/]+\/package\.json$/.test(file.path))
    .flatMap((file) => {
      const json: PublishedJson = JSON.parse(file.text);
      if (json.private === true) return [];
      const problems = [
        ...(["description", "license", "files"] as const).filter((key) => json[key] === undefined),
        ...(json.scripts?.["prepack"] === undefined ? ["scripts.prepack"] : []),
      ].map((key) => `has no '${key}'. Take it over from packages/runtime/package.json.`);
      const readme = file.path.replace("package.json", "README.md");
      if (!names.has(readme)) problems.push(`has no README.md beside it, which npm would show.`);
      return problems.map((message) => ({ file: file.path, message }));
    });
}
