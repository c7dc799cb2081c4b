import { RELEASE_LIST, type RegisteredRelease } from "../releases/release-list.ts";
import type { Tree, TreeFile } from "../tidy/tree.ts";
import { versionEdits } from "./version-edits.ts";

/** Returns the edits that list a release and start the next version. Throws if one is invalid. */
export function registrationEdits(
  tree: Tree,
  release: RegisteredRelease,
  nextVersion: string,
): TreeFile[] {
  const { version, commit } = release;
  const textOf = (name: string): string => tree.find(({ path }) => path === name)!.text;

  const releases: RegisteredRelease[] = JSON.parse(textOf(RELEASE_LIST));
  if (releases.some((each) => each.version === version))
    throw new Error(`${commit} has the version ${version}, which is already registered.`);
  if (nextVersion === version) throw new Error(`The next version must be higher than ${version}.`);

  const edits = new Map(
    versionEdits(tree, { version: nextVersion }).map(({ path, text }) => [path, text]),
  );
  edits.set(RELEASE_LIST, `${JSON.stringify([...releases, release], undefined, 2)}\n`);

  const editLine = (path: string, start: string, edit: (line: string) => string): void => {
    const lines = (edits.get(path) ?? textOf(path)).split("\n");
    const index = lines.findIndex((line) => line.startsWith(start));
    if (index === -1) throw new Error(`${path} has no line that starts with '${start}'. Add one.`);

    edits.set(path, lines.with(index, edit(lines[index]!)).join("\n"));
  };
  editLine("CHANGELOG.md", "## ", (line) =>
    line === `## ${nextVersion}` ? line : `## ${nextVersion}\n\n${line}`,
  );
  editLine(
    "docs/internals/formats/versions.md",
    `| ${version} | |`,
    (line) => `${line.replace("| |", `| \`${commit}\` |`)}\n| ${nextVersion} | | None |`,
  );

  return Array.from(edits, ([path, text]) => ({ path, text }));
}
