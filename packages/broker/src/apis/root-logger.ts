import { componentLogger, type Logger, type LogLevel } from "@naru/runtime";

/** Maps each Kafka log level to the most verbose Naru level that it enables. */
const levels = {
  FATAL: undefined,
  ERROR: "error",
  WARN: "warn",
  INFO: "info",
  DEBUG: "debug",
  TRACE: "debug",
} as const satisfies Record<string, LogLevel | undefined>;
export type KafkaLogLevel = keyof typeof levels;

const severities: readonly (LogLevel | undefined)[] = ["error", "warn", "info", "debug"];

export function isLogLevel(name: string): name is KafkaLogLevel {
  return Object.hasOwn(levels, name);
}

/** The names of all levels, in alphabetical order. */
export const logLevelNames: readonly string[] = Object.keys(levels).toSorted();

/**
 * The broker's only logger, exposed to Kafka's tools as `root`. Its level can be changed at
 * runtime. If the wrapped logger has no level, it initially receives all messages.
 */
export class RootLogger implements Logger {
  readonly #logger: Logger;
  /** Shared with the loggers of all components. */
  #shared: { level: KafkaLogLevel };

  constructor(logger: Logger) {
    this.#logger = logger;
    // A logger with a level that Kafka lacks, such as "silent", filters the messages itself.
    const initialLevel = logger.level?.toUpperCase() ?? "";
    this.#shared = { level: isLogLevel(initialLevel) ? initialLevel : "DEBUG" };
  }

  /** Requests are logged only at "debug", so a logger without a level does not receive them. */
  get level(): string {
    return this.#logger.level ?? "info";
  }

  forComponent(component: string): RootLogger {
    const logger = new RootLogger(componentLogger(this.#logger, component));
    logger.#shared = this.#shared;
    return logger;
  }

  get kafkaLevel(): KafkaLogLevel {
    return this.#shared.level;
  }

  set kafkaLevel(level: KafkaLogLevel) {
    this.#shared.level = level;
    if (this.#logger.level !== undefined) this.#logger.level = levels[level] ?? "error";
  }

  error(message: string): void {
    if (this.#isEnabled("error")) this.#logger.error(message);
  }

  warn(message: string): void {
    if (this.#isEnabled("warn")) this.#logger.warn(message);
  }

  info(message: string): void {
    if (this.#isEnabled("info")) this.#logger.info(message);
  }

  debug(message: string): void {
    if (this.#isEnabled("debug")) this.#logger.debug(message);
  }

  #isEnabled(level: LogLevel): boolean {
    return severities.indexOf(level) <= severities.indexOf(levels[this.#shared.level]);
  }
}
