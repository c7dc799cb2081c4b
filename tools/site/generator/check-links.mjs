// Checks that every internal link, image and anchor of the built site exists.
//
//   node check-links.mjs DIRECTORY BASE
import { globSync } from "node:fs";
import { LinkChecker, LinkState } from "linkinator";
import { preview } from "vite";

const [outDir, base] = process.argv.slice(2);
const server = await preview({
  base,
  appType: "mpa",
  build: { outDir },
  preview: { host: "127.0.0.1", port: 0 },
});
const [siteUrl] = server.resolvedUrls.local;
const pages = globSync("**/*.html", { cwd: outDir }).map((file) => new URL(file, siteUrl).href);

const { links } = await new LinkChecker().check({
  path: pages,
  checkFragments: true,
  linksToSkip: async (link) => !link.startsWith(`${new URL(siteUrl).origin}/`),
});
await server.close();

const broken = links.filter(({ state }) => state === LinkState.BROKEN);
for (const { parent, url } of broken) console.error(`docs: ${parent} has a broken link: ${url}`);
console.log(`docs: checked ${pages.length} pages, and found ${broken.length} broken links.`);
process.exitCode = broken.length === 0 ? 0 : 1;
