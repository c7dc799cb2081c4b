import { isInside, isSource, isTest, linesOf, type Tree, type TreeFile } from "./tree.ts";

/** Code metrics that are reported but not enforced. */
export interface Report {
  readonly fileCount: number;
  readonly medianLines: number;
  readonly p90Lines: number;
  readonly longest: string;
  /** Comment lines as a percentage of non-empty lines, by directory. */
  readonly commentShares: Readonly<Record<string, number>>;
  /** Files that have runtime exports but no test file next to them. */
  readonly untested: readonly string[];
}

// The directories that most need explanatory comments. The target is 15 to 30 percent.
const commentedDirectories = ["log", "metadata", "controller", "coordinator"];

/** Computes metrics of the non-generated sources. Tests count only towards the file sizes. */
export function computeReport(tree: Tree): Report {
  const sources = tree.filter(isSource).filter((file) => !file.path.startsWith("tools/"));
  const sizes = sources
    .map((file) => ({ path: file.path, lines: linesOf(file.text).length }))
    .toSorted((left, right) => left.lines - right.lines);
  const percentile = (share: number): number =>
    sizes[Math.floor((sizes.length - 1) * share)]?.lines ?? 0;
  const longest = sizes.at(-1);
  return {
    fileCount: sizes.length,
    medianLines: percentile(0.5),
    p90Lines: percentile(0.9),
    longest: longest === undefined ? "none" : `${longest.path} (${longest.lines})`,
    commentShares: Object.fromEntries(
      commentedDirectories.map((directory) => [
        directory,
        commentShare(sources, `packages/broker/src/${directory}`),
      ]),
    ),
    untested: untestedFiles(tree),
  };
}

/** Configuration tables are excluded, because their documentation is in strings, not comments. */
const isTable = (name: string): boolean => /\/broker-configs\/|\/topic-configs\.ts$/.test(name);

function commentShare(sources: readonly TreeFile[], directory: string): number {
  const lines = sources
    .filter(({ path }) => isInside(path, directory) && !isTest(path) && !isTable(path))
    .flatMap((file) => linesOf(file.text))
    .filter((line) => line.trim() !== "");
  const comments = lines.filter((line) => /^\s*(\/\/|\/\*|\*)/.test(line));
  return lines.length === 0 ? 0 : Math.round((100 * comments.length) / lines.length);
}

function untestedFiles(tree: Tree): string[] {
  const tests = tree.map((file) => file.path).filter(isTest);
  return tree
    .filter((file) => /^packages\/[^/]+\/src\/.*\.ts$/.test(file.path) && isSource(file))
    .filter((file) => !isTest(file.path) && !file.path.endsWith("/index.ts"))
    .filter((file) => /^export (async )?(function|class|const)\b/m.test(file.text))
    .map((file) => file.path)
    .filter((name) => !tests.some((test) => test.startsWith(`${name.slice(0, -".ts".length)}.`)));
}

/** Formats the report as a few lines of text. */
export function formatReport(metrics: Report): string {
  const shares = Object.entries(metrics.commentShares).filter(([, share]) => share > 0);
  const lines = [
    `${metrics.fileCount} files: median ${metrics.medianLines} lines, ` +
      `90 of 100 below ${metrics.p90Lines + 1}, longest ${metrics.longest}.`,
  ];
  if (shares.length > 0) {
    lines.push(`Comment lines: ${shares.map(([name, share]) => `${name} ${share}%`).join(", ")}.`);
  }
  if (metrics.untested.length > 0) {
    lines.push(
      `${metrics.untested.length} files have no test beside them (--untested lists them).`,
    );
  }
  return lines.join("\n");
}
