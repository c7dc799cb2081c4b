import * as fs from "node:fs";
import * as path from "node:path";
import {
  apacheKafkaMissing,
  cacheDirectory,
  javaArgs,
  kafkaVersion,
} from "@naru/harness/apache-kafka/installation";
import type { Prerequisite } from "@naru/harness/prerequisites";
import { lastLines, run, RunningProcess } from "@naru/harness/processes";

const jars = path.join(cacheDirectory, kafkaVersion, "mirror");
const names = ["connect-mirror", "connect-mirror-client"] as const;
const COPY_LIMIT_MS = 120_000;

/** The two jars that MirrorMaker needs in addition to those of Kafka's tools. */
export const mirrorMaker: Prerequisite = { missing: missingReason };

async function missingReason(): Promise<string | undefined> {
  const reason = await apacheKafkaMissing();
  if (reason !== undefined) return reason;
  for (const name of names) {
    if (fs.existsSync(path.join(jars, `${name}-${kafkaVersion}.jar`))) continue;
    const copied = await run(
      "mvn",
      [
        "-q",
        "-B",
        "org.apache.maven.plugins:maven-dependency-plugin:3.6.1:copy",
        `-Dartifact=org.apache.kafka:${name}:${kafkaVersion}`,
        `-DoutputDirectory=${jars}`,
      ],
      { limitMs: COPY_LIMIT_MS },
    );
    if (copied.code !== 0) {
      return `Maven could not bring ${name}: ${lastLines(copied.stdout + copied.stderr, 3).trim()}`;
    }
  }
  return undefined;
}

/** Starts MirrorMaker 2 with a properties file. */
export function startMirrorMaker(properties: string): RunningProcess {
  const main = ["org.apache.kafka.connect.mirror.MirrorMaker", properties];
  const classes = names.map((name) => path.join(jars, `${name}-${kafkaVersion}.jar`)).join(":");
  return new RunningProcess("java", javaArgs(main, { classes }));
}
