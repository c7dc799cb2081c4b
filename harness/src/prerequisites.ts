import * as fs from "node:fs";
import {
  apacheKafkaMissing,
  newerKafkaVersion,
  olderKafkaVersion,
} from "./apache-kafka/installation.ts";
import { hasCommand } from "./processes.ts";

/** A prerequisite of a test, such as an installed program. */
export interface Need {
  /** Returns the reason why the prerequisite is unavailable, or undefined if it is available. */
  readonly missing: () => Promise<string | undefined>;
}

/** Requires a command on the PATH. */
export function command(name: string): Need {
  return {
    missing: async () => ((await hasCommand(name)) ? undefined : `there is no ${name}`),
  };
}

/** Requires Apache Kafka's jars, which Maven downloads on first use. */
export const apacheKafka: Need = { missing: () => apacheKafkaMissing() };

/** Requires the jars of the last version before 4.0. */
export const olderApacheKafka: Need = { missing: () => apacheKafkaMissing(olderKafkaVersion) };

/** Requires the jars of the newest version whose feature levels Naru supports. */
export const newerApacheKafka: Need = { missing: () => apacheKafkaMissing(newerKafkaVersion) };

/** Requires Linux's /proc, to read the memory usage of a process. */
export const procFiles: Need = {
  missing: async () => (fs.existsSync("/proc/self/status") ? undefined : "there is no /proc"),
};

/** Requires root, to mount a small file system. */
export const root: Need = {
  missing: async () =>
    process.getuid?.() === 0 ? undefined : "only root can mount a small disk to fill",
};
