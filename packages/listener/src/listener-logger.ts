import type { Logger, LogLevel } from "@naru/runtime";

/** Returns a logger that appends a listener's id, because several listeners may read one topic. */
export function listenerLogger(logger: Logger, id: string): Logger {
  const logAt = (level: LogLevel) => (message: string) =>
    logger[level](`${message} (listener ${id})`);
  return { error: logAt("error"), warn: logAt("warn"), info: logAt("info"), debug: logAt("debug") };
}
