import * as fs from "node:fs";
import * as path from "node:path";
import { reportCardDirectory } from "./cached-download.ts";

/** A result with its date, as committed to git. The page is generated from these. */
export type Dated<T> = T & { readonly date: string };

function fileOf(name: string): string {
  return path.join(reportCardDirectory, "results", `${name}.json`);
}

/** Returns the committed result, or undefined if there is none. */
export function readResult<T>(name: string): Dated<T> | undefined {
  if (!fs.existsSync(fileOf(name))) return undefined;
  return JSON.parse(fs.readFileSync(fileOf(name), "utf8")) as Dated<T>;
}

/** Returns the results in `by-hand`, for suites that are not packaged and must be run manually. */
export function manualResults<T>(): Dated<T>[] {
  const files = fs.readdirSync(path.join(reportCardDirectory, "results", "by-hand")).toSorted();
  return files.flatMap((file) => readResult<T>(`by-hand/${path.parse(file).name}`) ?? []);
}

export function writeResult(name: string, result: object): void {
  const date = new Date().toISOString().slice(0, 10);
  fs.writeFileSync(fileOf(name), `${JSON.stringify({ date, ...result }, null, 2)}\n`);
}
