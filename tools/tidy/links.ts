import * as path from "node:path";
import type { Finding } from "./finding.ts";
import { linesOf, type Tree, type TreeFile } from "./tree.ts";

const LINK = /\]\(([^)\s]+)\)/g;
// A path from the repository root in a code span. Shorter names are not checked.
const CODE_PATH =
  /`((?:packages|tools|docs|bin|examples|harness|conformance|bench)\/[\w./-]+\.\w+)`/g;

/** Checks that the files and headings that Markdown pages refer to exist. */
export function checkLinks(tree: Tree): Finding[] {
  const pages = tree.filter((file) => file.path.endsWith(".md"));
  const names = new Set(pages.flatMap(anchorsOf));
  for (const file of tree) {
    for (let name = file.path; name !== "."; name = path.posix.dirname(name)) names.add(name);
  }
  return pages.flatMap((page) =>
    linesOf(page.text).flatMap((text, at) =>
      targetsOf(page, text)
        .filter((target) => !names.has(target))
        .map((target) => ({
          file: page.path,
          line: at + 1,
          message: `points to ${target}, which does not exist.`,
        })),
    ),
  );
}

/** Returns `page#anchor` for each heading, with the anchor that GitHub generates. */
function anchorsOf(page: TreeFile): string[] {
  return [...page.text.matchAll(/^#+ (.+)$/gm)].map(([, heading = ""]) => {
    const slug = heading.toLowerCase().replaceAll(/[^\p{L}\d _-]/gu, "");
    return `${page.path}#${slug.replaceAll(" ", "-")}`;
  });
}

function targetsOf(page: TreeFile, line: string): string[] {
  const links = [...line.matchAll(LINK)]
    .map(([, target = ""]) => target)
    .filter((target) => !/^[a-z]+:/.test(target))
    .map((target) =>
      target.startsWith("#")
        ? page.path + target
        : path.posix.join(path.posix.dirname(page.path), target),
    );
  const paths = [...line.matchAll(CODE_PATH)].map(([, target = ""]) => target);
  return [...links, ...paths].map((target) => target.replace(/\/$/, ""));
}
