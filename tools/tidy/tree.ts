import { execFileSync } from "node:child_process";
import * as fs from "node:fs";
import * as path from "node:path";

/** A text file in the repository. `path` is relative to the root and uses forward slashes. */
export interface TreeFile {
  readonly path: string;
  readonly text: string;
}

/** Every text file that git tracks or would track, sorted by path. */
export type Tree = readonly TreeFile[];

// Like git, treats a file as binary if it has a NUL byte within this many characters.
const BINARY_PROBE_CHARACTERS = 8000;

/** Reads the working tree, including uncommitted files but not ignored ones. */
export function readTree(root: string): Tree {
  const args = ["ls-files", "-z", "--cached", "--others", "--exclude-standard"];
  const listed = execFileSync("git", args, { cwd: root, encoding: "utf8" });
  return listed
    .split("\0")
    .filter((name) => name !== "")
    .toSorted(byName)
    .flatMap((name) => readText(root, name));
}

function readText(root: string, name: string): TreeFile[] {
  const stat = fs.lstatSync(path.join(root, name), { throwIfNoEntry: false });
  if (stat === undefined || !stat.isFile()) return [];
  // Images are listed without content, so that links to them can be checked.
  if (name.endsWith(".png")) return [{ path: name, text: "" }];
  const text = fs.readFileSync(path.join(root, name), "utf8");
  return text.slice(0, BINARY_PROBE_CHARACTERS).includes("\0") ? [] : [{ path: name, text }];
}

function byName(left: string, right: string): number {
  return left < right ? -1 : Number(left > right);
}

/** Creates an in-memory tree, for tests of the checks. */
export function treeOf(files: Readonly<Record<string, string>>): Tree {
  return Object.entries(files).map(([name, text]) => ({ path: name, text }));
}

/** Returns whether a file is TypeScript or JavaScript source that is not generated. */
export function isSource(file: TreeFile): boolean {
  return /\.(tsx?|mts|mjs)$/.test(file.path) && !isGenerated(file.path);
}

/** Returns whether a path is generated code or test data. */
export function isGenerated(name: string): boolean {
  return /(^|\/)(generated|testdata|golden)\//.test(name);
}

/** Returns whether a path is a test file of any kind, or a fixture that tests import. */
export function isTest(name: string): boolean {
  return /\.(test|fixture)\.ts$/.test(name);
}

/** Returns whether `name` is `directory` or a path inside it. */
export function isInside(name: string, directory: string): boolean {
  return name === directory || name.startsWith(`${directory}/`);
}

/** Splits text into lines. A trailing newline does not add an empty line. */
export function linesOf(text: string): string[] {
  const lines = text.split("\n");
  if (lines.at(-1) === "") lines.pop();
  return lines;
}
