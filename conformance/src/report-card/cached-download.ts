import * as fs from "node:fs";
import * as path from "node:path";
import { cacheDirectory } from "@naru/harness/apache-kafka/installation";
import { downloadJars } from "@naru/harness/apache-kafka/maven";
import type { Prerequisite } from "@naru/harness/prerequisites";
import { hasCommand, output, type RunOptions } from "@naru/harness/processes";
import { memoizedNeed } from "../runner/toolchains.ts";

const BUILD_LIMIT_MS = 900_000;

/** Directory of the report card's results and support files. */
export const reportCardDirectory = path.join(import.meta.dirname, "..", "..", "report-card");

/** A dependency that is downloaded or built once into a cache directory. */
export interface Download extends Prerequisite {
  readonly directory: string;
}

/** Defines a cached dependency. `name` is the cache key, so it must include the version. */
export function cachedDownload(
  name: string,
  tool: string,
  download: (directory: string) => Promise<void>,
): Download {
  const directory = path.join(cacheDirectory, "report-card", name);
  const markerFile = path.join(directory, "complete");
  const need = memoizedNeed(async () => {
    if (fs.existsSync(markerFile)) return undefined;
    if (!(await hasCommand(tool))) return `there is no ${tool} to bring ${name}`;
    console.log(`  bringing ${name} to ${directory}`);
    fs.rmSync(directory, { recursive: true, force: true });
    fs.mkdirSync(directory, { recursive: true });
    try {
      await download(directory);
    } catch (error) {
      return `${name} could not be brought: ${(error as Error).message}`;
    }
    fs.writeFileSync(markerFile, "");
    return undefined;
  });
  return { directory, ...need };
}

/** Runs a step of a download or build, which must succeed. Returns its standard output. */
export function build(
  command: string,
  args: readonly string[],
  options: RunOptions = {},
): Promise<string> {
  return output(command, args, { limitMs: BUILD_LIMIT_MS, ...options });
}

/** Creates a Python virtual environment with these packages, and returns its interpreter. */
export async function makePython(directory: string, packages: readonly string[]): Promise<string> {
  await build("python3", ["-m", "venv", path.join(directory, "python")]);
  await build(pythonIn(directory), ["-m", "pip", "install", "-q", ...packages]);
  return pythonIn(directory);
}

export function pythonIn(directory: string): string {
  return path.join(directory, "python", "bin", "python");
}

/** Defines the jars listed by the pom.xml in a subdirectory of the report card. */
export function downloadedJars(name: string): Download {
  const libraries = path.join(cacheDirectory, "report-card", name, "libs");
  const pom = path.join(reportCardDirectory, name, "pom.xml");
  return { directory: libraries, ...memoizedNeed(() => downloadJars({ name, pom, libraries })) };
}
