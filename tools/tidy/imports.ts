/** One import, re-export or dynamic import of a file. */
export interface Import {
  readonly specifier: string;
  /** 1-based. */
  readonly line: number;
}

// The formatter starts each statement on a new line. `[^;"]` spans lines, but not statements.
const STATIC_IMPORT = /^(?:import|export)\b(?:[^;"]*?\bfrom)?\s*"([^"]+)"/gm;
const DYNAMIC_IMPORT = /\bimport\(\s*"([^"]+)"/g;
const META_RESOLVE = /\bimport\.meta\.resolve\(\s*"([^"]+)"/g;

/** Returns the imports of a formatted TypeScript file, including type imports. */
export function importsOf(text: string): Import[] {
  return [STATIC_IMPORT, DYNAMIC_IMPORT, META_RESOLVE].flatMap((pattern) =>
    [...text.matchAll(pattern)].map((match) => ({
      specifier: match[1] ?? "",
      line: text.slice(0, match.index).split("\n").length,
    })),
  );
}

/** Returns a specifier's package name, such as `@naru/runtime` for `@naru/runtime/node`. */
export function packageNameOf(specifier: string): string {
  const parts = specifier.split("/");
  return parts.slice(0, specifier.startsWith("@") ? 2 : 1).join("/");
}
