import { ConfigError } from "@naru/config";
import type { Logger, LogLevel } from "@naru/runtime";

const levels: readonly LogLevel[] = ["error", "warn", "info", "debug"];

/**
 * Uses `fallback` for the methods that a logger lacks. A missing method would otherwise throw at
 * the first outage, inside the code that recovers from it. Throws if it has no `warn`.
 */
export function completeLogger(logger: Logger, fallback: Logger): Logger {
  const has = (level: LogLevel): boolean => typeof logger[level] === "function";
  if (levels.every(has)) return logger;

  if (!has("warn")) {
    const problem =
      "logger has no warn method, expected an object such as console. To log nothing, pass an " +
      "object whose error and warn methods are empty.";
    throw new ConfigError([{ key: "logger", source: "Kafka options", problem }]);
  }

  const method = (level: LogLevel) => (message: string) =>
    (has(level) ? logger : fallback)[level](message);
  return {
    error: method("error"),
    warn: method("warn"),
    info: method("info"),
    debug: method("debug"),
  };
}
