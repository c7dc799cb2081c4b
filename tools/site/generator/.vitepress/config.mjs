import { globSync } from "node:fs";
import { slug } from "github-slugger";
import { defineConfig } from "vitepress";
import settings from "../pages/settings.json" with { type: "json" };
import { miniSearch } from "./search.mjs";

const { base, version, description, repositoryUrl, sidebar } = settings;
const entryPoints = globSync("api/naru/**/index.md", { cwd: "pages", exclude: ["**/namespaces"] })
  .map((file) => file.replaceAll("\\", "/").slice("api/".length, -"/index.md".length))
  .toSorted()
  .map((name) => ({ text: name, link: `/api/${name}/` }));

/** Renders a `mermaid` code block with the theme's diagram component. */
function diagrams(markdown) {
  const renderFence = markdown.renderer.rules.fence;
  markdown.renderer.rules.fence = (tokens, index, ...rest) => {
    const { info, content } = tokens[index];
    if (info !== "mermaid") return renderFence(tokens, index, ...rest);
    return `<MermaidDiagram source="${encodeURIComponent(content)}" />`;
  };
}

export default defineConfig({
  title: "Naru",
  description,
  base,
  srcDir: "pages",
  outDir: "../../../site",
  metaChunk: true,
  // `localhost` addresses are examples. check-links.mjs checks all other links and their anchors.
  ignoreDeadLinks: "localhostLinks",
  markdown: {
    // Pages are written for GitHub, so they have its anchors, and braces are not attributes.
    anchor: { slugify: slug },
    attrs: { disable: true },
    config: diagrams,
  },
  themeConfig: {
    nav: [
      { text: "Manual", link: "/docs/", activeMatch: "^/docs/" },
      { text: "API", link: "/api/", activeMatch: "^/api/" },
      { text: version, link: "/CHANGELOG" },
      ...(repositoryUrl === undefined ? [] : [{ text: "Source", link: repositoryUrl }]),
    ],
    sidebar: { "/": sidebar, "/api/": [{ text: "Entry points", items: entryPoints }] },
    // Tables and code need the full width, so style.css shows the outline as a menu instead.
    aside: false,
    outline: [2, 3],
    search: { provider: "local", options: { miniSearch } },
  },
  // The search index is a large chunk, which loads only when a search starts.
  vite: { build: { chunkSizeWarningLimit: 4_000 } },
});
