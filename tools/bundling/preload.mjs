// Makes an entry point load its chunks with a code cache. The runtime part is
// packages/cli/src/code-cache/preload-chunks.ts.

/** Matches `import(`, but not a method of that name. A script from `node:vm` has no `import()`. */
const DYNAMIC_IMPORT = /(?<![.\w])import\(/;

/** Returns the code of `entry`, with a first statement that preloads its chunks. */
export function withPreload(entry, output) {
  const names = dependenciesOf(entry, output)
    .filter(({ code }) => !DYNAMIC_IMPORT.test(code))
    .map(({ fileName }) => `\t"./${fileName}",\n`);
  const preload = `require("./code-cache.cjs").preloadChunks(module, [\n${names.join("")}]);\n`;

  return entry.code.replace(/^"use strict";\n/, (directive) => directive + preload);
}

/** Returns the chunks that `entry` loads at once, each after its own dependencies. */
function dependenciesOf(entry, output) {
  const chunksByName = new Map(output.map((chunk) => [chunk.fileName, chunk]));
  const ordered = new Set();

  function visit(chunk, ancestors) {
    if (ancestors.includes(chunk))
      throw new Error(`${chunk.fileName} imports itself indirectly, so it cannot be preloaded.`);
    if (ordered.has(chunk)) return;

    for (const name of chunk.imports.filter((each) => chunksByName.has(each)))
      visit(chunksByName.get(name), [...ancestors, chunk]);
    ordered.add(chunk);
  }

  visit(entry, []);
  ordered.delete(entry);
  return [...ordered];
}
