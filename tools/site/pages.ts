import * as path from "node:path";
import { isGenerated, type Tree, type TreeFile } from "../tidy/tree.ts";

/** A section of the site's sidebar. */
export interface SidebarSection {
  readonly text: string;
  readonly collapsed: boolean;
  readonly items: readonly { readonly text: string; readonly link: string }[];
}

/** Matches a fenced code block, a code span or a link. Only a link fills the groups. */
const CODE_OR_LINK = /^```[^]*?^```$|`[^`\n]*`|(!?)\[((?:[^[\]\n]|\[[^\]\n]*\])*)\]\(([^)\s]+)\)/gm;
const COMMENT = /^<!--[^]*?-->$/gm;

/** Returns whether a file is an image that a page can show. */
export function isImage(name: string): boolean {
  return /^(docs|bench)\/.*\.(png|svg)$/.test(name);
}

/**
 * Converts the repository's Markdown files to pages of the site. A link to any other file points
 * into `sourceUrl`, or becomes plain text if that is undefined.
 */
export function sitePages(tree: Tree, sourceUrl: string | undefined): TreeFile[] {
  const files = tree.filter(({ path }) => /(?<!\.api)\.md$/.test(path) && !isGenerated(path));
  const pagePaths = new Set(files.map((file) => file.path));

  const rewriteLink = (from: string, text: string, target: string): string => {
    const [relative = "", anchor] = target.split("#");
    const file = path.posix.join(path.posix.dirname(from), relative).replace(/\/$/, "");
    const suffix = anchor === undefined ? "" : `#${anchor}`;

    const page = [file, `${file}/README.md`].find((each) => pagePaths.has(each));
    if (page !== undefined) return `[${text}](/${pagePath(page)}${suffix})`;
    return sourceUrl === undefined ? text : `[${text}](${sourceUrl}/${file}${suffix})`;
  };

  return files.map((file) => ({
    path: pagePath(file.path),
    text: file.text
      .replaceAll(COMMENT, "")
      .replaceAll(CODE_OR_LINK, (match, bang?: string, text?: string, target?: string) => {
        const isFileLink = bang === "" && !/^([a-z]+:|#)/.test(target!);
        return isFileLink ? rewriteLink(file.path, text!, target!) : match;
      }),
  }));
}

/** Returns a section for each row of the table in the documentation's index page. */
export function sidebarOf(pages: Tree): SidebarSection[] {
  const index = pages.find((page) => page.path === "docs/index.md")!;
  return Array.from(index.text.matchAll(/^\| \*\*(.+?)\*\* \|(.*)$/gm), ([, text, links], row) => ({
    text: text!,
    collapsed: row > 0,
    items: Array.from(links!.matchAll(/\[(.+?)\]\((.+?)\)/g), ([, label, link]) => ({
      text: label!.replaceAll("`", "").replace(/^./, (first) => first.toUpperCase()),
      link: link!,
    })),
  }));
}

function pagePath(file: string): string {
  // Replaces the bare list of entry points that TypeDoc writes.
  if (file === "docs/reference/api.md") return "api/index.md";
  return file.replace(/(^|\/)README\.md$/, "$1index.md");
}
