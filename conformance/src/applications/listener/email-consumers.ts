import * as fs from "node:fs";
import * as path from "node:path";
import { RunningProcess } from "@naru/harness/processes";
import { librariesOf, springKafkaDirectory, type SpringBootVersion } from "./spring-kafka.ts";

/** A delivery attempt for an email, or its arrival in the dead-letter topic. */
export interface EmailEvent {
  readonly application: string;
  readonly event: "tried" | "dead";
  readonly email: string;
  readonly topic: string;
}

/** Source replacements for the `@Backoff` annotation, which was renamed in Spring Boot 4. */
const NEW_NAMES = [
  ["org.springframework.retry.annotation.Backoff", "org.springframework.kafka.annotation.BackOff"],
  ["backoff = @Backoff", "backOff = @BackOff"],
] as const;

/** Starts a copy of EmailConsumer.java in its own directory. Stop it with SIGTERM. */
export function startEmailConsumer(options: {
  readonly version: SpringBootVersion;
  readonly bootstrap: string;
  readonly directory: string;
  /** Additional Spring properties, as `--key=value`. */
  readonly settings: readonly string[];
  readonly onEvent: (event: EmailEvent) => void;
}): RunningProcess {
  const { version, bootstrap, directory, settings, onEvent } = options;
  let source = fs.readFileSync(path.join(springKafkaDirectory, "EmailConsumer.java"), "utf8");
  if (version === 4) for (const [old, name] of NEW_NAMES) source = source.replace(old, name);
  const program = path.join(directory, `boot-${version}`, "EmailConsumer.java");
  fs.mkdirSync(path.dirname(program), { recursive: true });
  fs.writeFileSync(program, source);
  const java = ["-XX:TieredStopAtLevel=1", "-cp", path.join(librariesOf(version), "*"), program];
  return new RunningProcess(
    "java",
    [...java, `--spring.kafka.bootstrap-servers=${bootstrap}`, ...settings],
    {
      onLine: (line) => {
        const [event, email, topic] = line.split("\t");
        if ((event !== "tried" && event !== "dead") || !email || !topic) return;
        onEvent({ application: `Spring Boot ${version}`, event, email, topic });
      },
    },
  );
}
