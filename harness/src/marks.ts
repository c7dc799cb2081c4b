// Counts how often a test reaches the rare branches of the product. A mark is a comment on its own
// line, so the product has no code for it:
//
//   // Mark: a partition stops        counts when the next statement runs
//   worker.isPaused = true;
//
//   // Mark: the table does not fit   counts when the condition is true
//   if (!fits) return false;
//
// A load hook replaces each comment with an assignment to a counter, and keeps the line numbers.
// The idea is from TigerBeetle's marks.zig.
import * as fs from "node:fs";
import { registerHooks } from "node:module";
import * as path from "node:path";
import { fileURLToPath, pathToFileURL } from "node:url";

const MARK = /\/\/ Mark: (?<name>.+)(?<space>\n\s*)(?<condition>if \()?/g;
/** Code that ends a statement or starts a block, and the comments after it. */
const STATEMENT_START = /(?:^|[;{}]\n)(?:\s*\/\/.*\n)*\s*$/;

/** The counters of all marks in this process. The instrumented code finds them by index. */
const counters: Mark[] = [];
Object.assign(globalThis, { naruMarks: counters });

export class Mark {
  readonly name: string;
  /** The file and line of the comment. */
  readonly location: string;
  count = 0;

  constructor(name: string, location: string) {
    this.name = name;
    this.location = location;
  }

  /** A setter, because an assignment can precede any condition without changing its value. */
  set isReached(value: unknown) {
    if (value) this.count += 1;
  }
}

/** Returns the marks below a directory. Only modules that are imported afterwards count them. */
export function instrumentMarks(directoryUrl: URL): Mark[] {
  const directory = fileURLToPath(directoryUrl);
  const firstIndex = counters.length;
  const sources = new Map<string, string>();
  for (const name of fs.globSync("**/*.ts", { cwd: directory }).toSorted()) {
    const file = fs.realpathSync(path.join(directory, name));
    const source = fs.readFileSync(file, "utf8");
    if (source.includes("// Mark:"))
      sources.set(pathToFileURL(file).href, instrument(source, file));
  }

  registerHooks({
    load(url, context, nextLoad) {
      const source = sources.get(url);
      if (source === undefined) return nextLoad(url, context);
      return { format: "module-typescript", source, shortCircuit: true };
    },
  });
  return counters.slice(firstIndex);
}

/** Returns the name and location of each mark that was never reached. */
export function unreached(marks: readonly Mark[]): string[] {
  return marks.filter(({ count }) => count === 0).map((it) => `${it.name} (${it.location})`);
}

function instrument(source: string, file: string): string {
  return source.replaceAll(MARK, (_, name: string, space: string, condition = "", at: number) => {
    const before = source.slice(0, at);
    const location = `${path.relative(".", file)}:${before.split("\n").length}`;
    // As the body of an `if` without braces, the assignment would take the statement's place.
    if (condition === "" && !STATEMENT_START.test(before))
      throw new Error(
        `${location}: a mark must be on its own line, before a statement of a block.`,
      );

    const counter = `naruMarks[${counters.push(new Mark(name, location)) - 1}].isReached =`;
    return condition === "" ? `${counter} true;${space}` : `${space}if (${counter} `;
  });
}
