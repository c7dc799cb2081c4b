import type { Finding } from "./finding.ts";
import { isSource, linesOf, type Tree, type TreeFile } from "./tree.ts";

/** A file that approaches this limit usually has two responsibilities, and should be split. */
const FILE_LINES_MAX = 500;
const LINE_COLUMNS_MAX = 100;
/** A higher limit keeps a message on one line, so that a text search finds it. */
const SENTENCE_COLUMNS_MAX = 140;

/** Checks the limits of 500 lines per file and 100 columns per line. */
export function checkSizes(tree: Tree): Finding[] {
  return tree
    .filter(isSource)
    .flatMap((file) => [...checkFileLength(file), ...checkLineLengths(file)]);
}

function checkFileLength(file: TreeFile): Finding[] {
  const count = linesOf(file.text).length;
  if (count <= FILE_LINES_MAX) return [];
  return [
    {
      file: file.path,
      message: `has ${count} lines, expected at most ${FILE_LINES_MAX}. Ask which two things met here, and give each its own file.`,
    },
  ];
}

function checkLineLengths(file: TreeFile): Finding[] {
  const lines = linesOf(file.text);
  const longLineNumbers = lines.flatMap((text, index) => (isTooLong(text) ? [index + 1] : []));
  const first = longLineNumbers[0];
  if (first === undefined) return [];
  const rest =
    longLineNumbers.length === 1
      ? ""
      : `, and so have lines ${longLineNumbers.slice(1).join(", ")}`;
  const columns = Array.from(lines[first - 1] ?? "").length;
  return [
    {
      file: file.path,
      line: first,
      message: `has ${columns} columns, expected at most ${LINE_COLUMNS_MAX}${rest}.`,
    },
  ];
}

function isTooLong(text: string): boolean {
  const columns = Array.from(text).length;
  const max = hasLongMessage(text) ? SENTENCE_COLUMNS_MAX : LINE_COLUMNS_MAX;
  return columns > max && !isUnbreakable(text);
}

/** Returns whether a line cannot be wrapped: a URL, an import path or a lint directive. */
function isUnbreakable(text: string): boolean {
  return /https:\/\/|^\s*\/\/ oxlint-|^(import|export|\}).* from "/.test(text);
}

const STRINGS = /"(?:[^"\\]|\\.)*"|'(?:[^'\\]|\\.)*'|`(?:[^`\\]|\\.)*`/g;
const SENTENCE_CHARACTERS_MIN = 50;

/** Returns whether a line of code contains a long string literal with several words. */
function hasLongMessage(text: string): boolean {
  if (/^\s*(\/\/|\*|\/\*)/.test(text)) return false;
  return [...text.matchAll(STRINGS)].some(
    ([string]) => string.length >= SENTENCE_CHARACTERS_MIN && string.split(" ").length > 2,
  );
}
