import type { Clock } from "@naru/runtime";
import type { KafkaConfig, Logger, logLevel as Level } from "../types/index.js";
import { logLevel } from "./enums.ts";
import { environment, printEntry } from "./node/process.ts";

/** Creates the root logger of a `Kafka`, from which namespaced loggers are derived. */
export function rootLogger(
  config: Pick<KafkaConfig, "logLevel" | "logCreator">,
  clock: Pick<Clock, "nowMs">,
): Logger {
  let sharedLevel = levelFromEnvironment() ?? config.logLevel ?? logLevel.INFO;
  const write = config.logCreator?.(sharedLevel) ?? printEntry;

  function loggerOf(namespace: string | undefined, ownLevel: Level | undefined): Logger {
    const method =
      (label: keyof typeof logLevel) =>
      (message: string, extra?: object): void => {
        const level = logLevel[label];
        if (level > (ownLevel ?? sharedLevel)) return;
        // oxlint-disable-next-line no-restricted-globals -- It only formats the runtime's time.
        const timestamp = new Date(clock.nowMs()).toISOString();
        const log = { timestamp, logger: "kafkajs", message, ...extra };
        write({ namespace: namespace as string, level, label, log });
      };

    return {
      debug: method("DEBUG"),
      info: method("INFO"),
      warn: method("WARN"),
      error: method("ERROR"),
      namespace: (name, level) => loggerOf(name, levelFromEnvironment() ?? level),
      setLogLevel: (level) => {
        sharedLevel = level;
      },
    };
  }

  return loggerOf(undefined, undefined);
}

function levelFromEnvironment(): Level | undefined {
  return logLevel[environment("KAFKAJS_LOG_LEVEL").toUpperCase() as keyof typeof logLevel];
}
