import * as fs from "node:fs";
import {
  apacheKafkaMissing,
  newerKafkaVersion,
  olderKafkaVersion,
} from "./apache-kafka/installation.ts";
import { hasCommand } from "./processes.ts";

/** A prerequisite of a test, such as an installed program. */
export interface Prerequisite {
  /** Returns the reason why the prerequisite is unavailable, or undefined if it is available. */
  readonly missing: () => Promise<string | undefined>;
}

/** Requires a command on the PATH. */
export function command(name: string): Prerequisite {
  return {
    missing: async () => ((await hasCommand(name)) ? undefined : `there is no ${name}`),
  };
}

/** Requires Apache Kafka's jars, which Maven downloads on first use. */
export const apacheKafka: Prerequisite = { missing: () => apacheKafkaMissing() };

/** Requires the jars of the last version before 4.0. */
export const olderApacheKafka: Prerequisite = {
  missing: () => apacheKafkaMissing(olderKafkaVersion),
};

/** Requires the jars of the newest version whose feature levels Naru supports. */
export const newerApacheKafka: Prerequisite = {
  missing: () => apacheKafkaMissing(newerKafkaVersion),
};

/** Requires Linux's /proc, to read the memory usage of a process. */
export const procFiles: Prerequisite = {
  missing: async () => (fs.existsSync("/proc/self/status") ? undefined : "there is no /proc"),
};

/** Requires root, to mount a small file system. */
export const root: Prerequisite = {
  missing: async () =>
    process.getuid?.() === 0 ? undefined : "only root can mount a small disk to fill",
};
