import * as fs from "node:fs";
import * as path from "node:path";
import { hasCommand, lastLines, run } from "../processes.ts";

const INSTALL_LIMIT_MS = 420_000;
/** Maven exits before the optimizing compiler pays off. */
const MAVEN_OPTS = `-XX:TieredStopAtLevel=1 ${process.env["MAVEN_OPTS"] ?? ""}`;

/** A set of Java libraries that Maven downloads. */
interface Jars {
  /** Name and version, for messages. */
  readonly name: string;
  /** Path of a POM that copies its dependencies to the directory in its `libraries` property. */
  readonly pom: string;
  readonly libraries: string;
  /** Additional Maven arguments, such as POM properties. */
  readonly options?: readonly string[];
}

/** Downloads the jars unless they are cached. Returns the reason if they are unavailable. */
export async function downloadJars({
  name,
  pom,
  libraries,
  options = [],
}: Jars): Promise<string | undefined> {
  if (!(await hasCommand("java"))) return "there is no java (17 or newer)";
  const markerFile = path.join(path.dirname(libraries), "complete");
  // Downloads the jars again if the POM has changed.
  const stamp = fs.readFileSync(pom, "utf8");
  if (fs.existsSync(markerFile) && fs.readFileSync(markerFile, "utf8") === stamp) return undefined;
  if (!(await hasCommand("mvn"))) return `there is no mvn to bring ${name}`;
  console.log(`  bringing ${name} to ${libraries}`);
  fs.rmSync(libraries, { recursive: true, force: true });
  fs.mkdirSync(libraries, { recursive: true });
  const args = ["-q", "-B", "-f", pom, "dependency:copy-dependencies", `-Dlibraries=${libraries}`];
  const download = await run("mvn", [...args, ...options], {
    env: { MAVEN_OPTS },
    limitMs: INSTALL_LIMIT_MS,
  });
  if (download.code !== 0) {
    return `Maven could not bring ${name}: ${lastLines(download.stdout, 3).trim()}`;
  }
  fs.writeFileSync(markerFile, stamp);
  return undefined;
}
