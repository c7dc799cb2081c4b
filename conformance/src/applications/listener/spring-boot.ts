import * as fs from "node:fs";
import * as path from "node:path";
import { cacheDirectory } from "@naru/harness/apache-kafka/installation";
import { downloadJars } from "@naru/harness/apache-kafka/maven";
import type { Prerequisite } from "@naru/harness/prerequisites";
import { run } from "@naru/harness/processes";
import type { Application } from "./application-files.ts";

const sourceDirectory = path.join(import.meta.dirname, "../../../programs/spring-boot");
const libraries = path.join(cacheDirectory, "spring-boot", "libs");

/** Spring Boot's jars. Maven downloads them if they are not cached. */
export const springBoot: Prerequisite = {
  missing: () =>
    downloadJars({ name: "Spring Boot", pom: path.join(sourceDirectory, "pom.xml"), libraries }),
};

/**
 * Writes each application to a directory of its name, and runs Spring Boot on all of them in one
 * JVM. KafkaSettings.java describes the result files.
 */
export async function runSpringBoot(
  applications: readonly Application[],
  root: string,
): Promise<void> {
  for (const { name, files, env = {} } of applications) {
    const variables = Object.entries(env).map(([key, value]) => `${key}=${value}\n`);
    for (const [file, text] of Object.entries({ ...files, env: variables.join("") })) {
      const target = path.join(root, name, file);
      fs.mkdirSync(path.dirname(target), { recursive: true });
      fs.writeFileSync(target, text);
    }
  }
  const program = path.join(sourceDirectory, "KafkaSettings.java");
  const java = ["-XX:TieredStopAtLevel=1", "-cp", path.join(libraries, "*"), program, root];
  const { code, stderr } = await run("java", java, { limitMs: 300_000 });
  if (code !== 0) throw new Error(`Spring Boot could not read the files: ${stderr}`);
}
