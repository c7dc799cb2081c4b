// Builds the documentation and the API reference into `site/`, and fails if a link is broken.
//
//   npm run docs [-- [--serve] [--base /PATH/]]
//
// --base is the path that the site is hosted under. The tools are installed on first use.
import { spawnSync } from "node:child_process";
import * as fs from "node:fs";
import * as path from "node:path";
import { parseArgs } from "node:util";
import manifest from "../../package.json" with { type: "json" };
import { installOnDemand } from "../install-on-demand.ts";
import { repositoryUrlOf } from "../publishing/version-edits.ts";
import { readTree } from "../tidy/tree.ts";
import { isImage, sidebarOf, sitePages } from "./pages.ts";

const root = path.join(import.meta.dirname, "../..");
const siteDirectory = path.join(root, "site");
const generator = path.join(import.meta.dirname, "generator");
const pagesDirectory = path.join(generator, "pages");

const { base, serve } = parseArgs({
  options: {
    base: { type: "string", default: "/" },
    serve: { type: "boolean", default: false },
  },
}).values;
if (!/^\/([\w.~-]+\/)*$/.test(base)) {
  console.error(`docs: --base is '${base}', expected a path that starts and ends with a slash.`);
  process.exit(2);
}

installOnDemand(generator);
fs.rmSync(pagesDirectory, { recursive: true, force: true });
run("node_modules/typedoc/bin/typedoc");
writePages();
run("node_modules/vitepress/bin/vitepress.js", "build");
run("check-links.mjs", siteDirectory, base);

console.log("docs: wrote site/.");
if (serve)
  run("node_modules/vite/bin/vite.js", "preview", "--outDir", siteDirectory, "--base", base);

/** Writes the pages, their images and the settings that `.vitepress/config.mjs` reads. */
function writePages(): void {
  const tree = readTree(root);
  const repositoryUrl = repositoryUrlOf(tree);
  const { version, description } = manifest;
  const pages = sitePages(tree, repositoryUrl && `${repositoryUrl}/blob/v${version}`);
  const settings = { base, version, description, repositoryUrl, sidebar: sidebarOf(pages) };

  for (const page of [...pages, { path: "settings.json", text: JSON.stringify(settings) }]) {
    const file = path.join(pagesDirectory, page.path);
    fs.mkdirSync(path.dirname(file), { recursive: true });
    fs.writeFileSync(file, page.text);
  }
  for (const image of tree.filter((file) => isImage(file.path)))
    fs.cpSync(path.join(root, image.path), path.join(pagesDirectory, image.path));
}

function run(...args: string[]): void {
  const { status } = spawnSync(process.execPath, args, { cwd: generator, stdio: "inherit" });
  if (status !== 0) process.exit(status ?? 1);
}
