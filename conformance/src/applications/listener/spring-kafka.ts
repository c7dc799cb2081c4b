import * as path from "node:path";
import { cacheDirectory } from "@naru/harness/apache-kafka/installation";
import { downloadJars } from "@naru/harness/apache-kafka/maven";
import type { Prerequisite } from "@naru/harness/prerequisites";

/** Spring Boot 3 includes Spring Kafka 3.3, and Spring Boot 4 includes Spring Kafka 4.1. */
export type SpringBootVersion = 3 | 4;
export const springBootVersions: readonly SpringBootVersion[] = [3, 4];

/** Directory of the Java programs and their pom.xml. */
export const springKafkaDirectory = path.join(
  import.meta.dirname,
  "../../../programs/spring-kafka",
);

export function librariesOf(version: SpringBootVersion): string {
  return path.join(cacheDirectory, `spring-kafka-${version}`, "libs");
}

/** The jars of both Spring Boot versions. Maven downloads them if they are not cached. */
export const springKafka: Prerequisite = {
  async missing() {
    for (const version of springBootVersions) {
      const missing = await downloadJars({
        name: `Spring Boot ${version} with Spring Kafka`,
        pom: path.join(springKafkaDirectory, "pom.xml"),
        libraries: librariesOf(version),
        options: [`-Pboot-${version}`],
      });
      if (missing !== undefined) return missing;
    }
    return undefined;
  },
};
