import { escapeControls, type Logger, type LogLevel } from "../logger.ts";
import { dateAt, realNowMs } from "./real-time.ts";

/** A lower number is more severe. */
export const severity = { error: 0, warn: 1, info: 2, debug: 3 } as const satisfies Record<
  LogLevel,
  number
>;

/** Creates a logger that writes `[iso time] LEVEL message` lines of `level` or higher severity. */
export function nodeLogger(level: LogLevel, write: (line: string) => void): Logger {
  const logAt = (lineLevel: LogLevel) => {
    const levelLabel = lineLevel.toUpperCase();
    return (message: string): void => {
      if (severity[lineLevel] > severity[logger.level]) return;
      // Clients choose names that appear in messages, so a line break could forge a log line.
      const line = escapeControls(message.replaceAll(/[\r\n\t]+/g, " "));
      write(`[${dateAt(realNowMs()).toISOString()}] ${levelLabel} ${line}\n`);
    };
  };
  const logger = {
    level,
    error: logAt("error"),
    warn: logAt("warn"),
    info: logAt("info"),
    debug: logAt("debug"),
  };
  return logger;
}

/** Creates the default logger, which writes warnings and errors to stderr. */
export function stderrLogger(): Logger {
  return nodeLogger("warn", (line) => process.stderr.write(line));
}
