// Loads every entry point of the bundle with `import` and with `require`. Tests run the sources,
// and would not notice a bundle that throws while it loads, or that imports a missing file.
//
//   npm run check:load
import { createRequire } from "node:module";
import manifest from "../package.json" with { type: "json" };

const root = new URL("..", import.meta.url);
const require = createRequire(root);

for (const [subpath, target] of Object.entries(manifest.exports)) {
  if (target.require === undefined) continue;
  try {
    await import(new URL(target.import.default, root));
    require(target.require.default);
  } catch (error) {
    console.error(`The bundled naru${subpath.slice(1)} does not load: ${error.stack}`);
    process.exitCode = 1;
  }
}
