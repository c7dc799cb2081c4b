// Writes the files behind `import "naru"`. The package has no main entry point, so they only throw
// an error that names the subpaths. The "module" condition in package.json hides them from
// bundlers, so that a wrong import fails the build, and not the deployed program.
import * as fs from "node:fs";
import * as path from "node:path";

const ADVICE =
  '"naru" has no main entry point. Import a subpath instead, such as "naru/client" for Kafka, ' +
  '"naru/listener" for KafkaListeners, "naru/broker" for startBroker, "naru/streams" or ' +
  '"naru/testing".';

/** Writes the files and returns their names. `entryPoints` must already be built in `outDir`. */
export function writeRootEntry({ entryPoints, outDir }) {
  // The code is the one that Node.js uses for a package without a main entry point.
  const throwing =
    `throw Object.assign(new Error(${JSON.stringify(ADVICE)}), {\n` +
    `  code: "ERR_PACKAGE_PATH_NOT_EXPORTED",\n});\n`;

  // Node.js checks imported names before it runs a module, and that error would hide the advice.
  const names = entryPoints.flatMap(({ name }) => exportsOf(path.join(outDir, `${name}.mjs`)));
  const aliases = [...new Set(["default", ...names])].map((name) => `  missing as ${name},\n`);

  const declarations = `// ${ADVICE}\nexport {};\n`;
  const files = {
    "root.cjs": throwing,
    "root.mjs": `${throwing}\nconst missing = undefined;\nexport {\n${aliases.join("")}};\n`,
    "root.d.cts": declarations,
    "root.d.mts": declarations,
  };

  for (const [name, text] of Object.entries(files)) fs.writeFileSync(path.join(outDir, name), text);
  return Object.keys(files);
}

/** Returns the names in the export list of an ES module that `bundleLibrary` wrote. */
function exportsOf(file) {
  const [, list = ""] = /^export (?:const )?\{([^}]*)\}/m.exec(fs.readFileSync(file, "utf8")) ?? [];
  return list.match(/[\w$]+(?=\s*(,|$))/g) ?? [];
}
