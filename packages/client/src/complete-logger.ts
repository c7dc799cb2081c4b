import { advise, type Logger, type LogLevel } from "@naru/runtime";

const levels: readonly LogLevel[] = ["error", "warn", "info", "debug"];

/**
 * Uses `fallback` for the methods that a logger lacks. A missing method would otherwise throw at
 * the first outage, inside the code that recovers from it.
 */
export function completeLogger(logger: Logger, fallback: Logger): Logger {
  const has = (level: LogLevel): boolean => typeof logger[level] === "function";
  if (levels.every(has)) return logger;

  if (!has("warn"))
    advise(
      { logger: fallback },
      "NARU_INCOMPLETE_LOGGER",
      "Kafka options: logger has no warn method, so warnings are written to stderr.",
    );

  const method = (level: LogLevel) => (message: string) =>
    (has(level) ? logger : fallback)[level](message);
  return {
    error: method("error"),
    warn: method("warn"),
    info: method("info"),
    debug: method("debug"),
  };
}
