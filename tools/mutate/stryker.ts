// Generates mutants with StrykerJS's instrumenter. Stryker's own runner is not used, because it
// cannot take a sample or select the node:test tests that reach a mutant.
import * as fs from "node:fs";
import * as path from "node:path";
import { pathToFileURL } from "node:url";
import { installOnDemand } from "../install-on-demand.ts";
import { hash, type Mutant } from "./mutant.ts";

// The used parts of Stryker's and Babel's types, which a normal install does not have.
interface StrykerMutant extends Pick<Mutant, "location" | "replacement"> {
  readonly id: string;
  readonly fileName: string;
  readonly status?: "Ignored";
}

interface BabelPath {
  readonly node: { readonly type: string };
  getSource(): string;
}

interface InstrumentResult {
  readonly files: readonly { readonly name: string; readonly content: string }[];
  readonly mutants: readonly StrykerMutant[];
}

/** Source files that contain all their mutants, each behind a switch. */
export interface Instrumented {
  /** Instrumented source by file URL. */
  readonly sources: Readonly<Record<string, string>>;
  /** The switch of each mutant, by mutant id. */
  readonly switches: ReadonlyMap<string, string>;
}

/** Stryker only deletes plain calls, so it would never remove `await file.sync()` or `x = y`. */
const deleteStatement = {
  name: "DeleteStatement",
  *mutate(babelPath: BabelPath): Iterable<object> {
    if (babelPath.node.type !== "ExpressionStatement") return;
    if (!babelPath.getSource().startsWith("super(")) yield { type: "EmptyStatement" };
  },
};

const logStatementIgnorer = {
  shouldIgnore: (babelPath: BabelPath): string | undefined =>
    babelPath.node.type === "ExpressionStatement" &&
    /^[\w#.]*log(ger)?\.(debug|info|warn|error)\(/.test(babelPath.getSource())
      ? "a log statement"
      : undefined,
};

const options = {
  plugins: null,
  // String literals are messages, or names that the type checker verifies.
  excludedMutations: ["StringLiteral", "CallExpression"],
  ignorers: [logStatementIgnorer],
};

/** Mutates the given ranges of each file, or the whole file for `true`. */
async function runStryker(
  files: readonly { name: string; mutate: true | Mutant["location"][] }[],
): Promise<InstrumentResult> {
  const modules = installOnDemand(path.join(import.meta.dirname, "stryker"));
  const instrumenterUrl = pathToFileURL(
    path.join(modules, "@stryker-mutator/instrumenter/dist/src"),
  ).href;
  const { Instrumenter } = await import(`${instrumenterUrl}/index.js`);
  const { allMutators } = await import(`${instrumenterUrl}/mutators/mutate.js`);
  if (!allMutators.includes(deleteStatement)) allMutators.push(deleteStatement);
  const logger = { debug() {}, info() {}, warn: console.error, isDebugEnabled: () => false };
  const sourceFiles = files.map((file) => ({
    ...file,
    content: fs.readFileSync(file.name, "utf8"),
  }));
  const result: InstrumentResult = await new Instrumenter(logger).instrument(sourceFiles, options);
  return { ...result, mutants: result.mutants.filter(({ status }) => status !== "Ignored") };
}

export async function findMutants(files: readonly string[]): Promise<Mutant[]> {
  const { mutants } = await runStryker(files.map((name) => ({ name, mutate: true })));
  const sources = new Map(files.map((file) => [file, fs.readFileSync(file, "utf8").split("\n")]));
  const repeats = new Map<string, number>();
  return mutants.map(({ fileName: file, location, replacement }) => {
    const { start, end } = location;
    const lines = sources.get(file)!.slice(start.line, end.line + 1);
    const text = lines.join("\n");
    const original = text.slice(start.column, text.length - lines.at(-1)!.length + end.column);
    const change = hash(path.basename(file), lines[0]!.trim(), original, replacement);
    const repeat = repeats.get(change) ?? 0;
    repeats.set(change, repeat + 1);
    return { id: hash(change, repeat).slice(0, 8), file, location, original, replacement };
  });
}

export async function instrument(mutants: readonly Mutant[]): Promise<Instrumented> {
  const result = await runStryker(
    [...Map.groupBy(mutants, ({ file }) => file)].map(([name, fileMutants]) => ({
      name,
      mutate: fileMutants.map(({ location }) => location),
    })),
  );
  const switchIdsByKey = new Map(
    result.mutants.map((each) => [hash(each.fileName, ...keyOf(each)), each.id]),
  );
  return {
    sources: Object.fromEntries(
      result.files.map(({ name, content }) => [pathToFileURL(name).href, content]),
    ),
    switches: new Map(
      mutants.map((each) => [each.id, switchIdsByKey.get(hash(each.file, ...keyOf(each)))!]),
    ),
  };
}

function keyOf(mutant: Pick<Mutant, "location" | "replacement">): string[] {
  return [JSON.stringify(mutant.location), mutant.replacement];
}
