import { escapeControls, type Logger, type LogLevel } from "../logger.ts";
import { dateAt, realNowMs } from "./real-time.ts";

/** A lower number is more severe. */
export const severity = { error: 0, warn: 1, info: 2, debug: 3 } as const satisfies Record<
  LogLevel,
  number
>;

/** Writes one line a message, `[iso time] LEVEL message`, down to `level`. */
export function nodeLogger(level: LogLevel, write: (line: string) => void): Logger {
  const at = (lineLevel: LogLevel) => {
    const word = lineLevel.toUpperCase();
    return (message: string): void => {
      if (severity[lineLevel] > severity[logger.level]) return;
      // A line break in a message (a client chooses names) must not look like a line of ours.
      const line = escapeControls(message.replaceAll(/[\r\n\t]+/g, " "));
      write(`[${dateAt(realNowMs()).toISOString()}] ${word} ${line}\n`);
    };
  };
  const logger = {
    level,
    error: at("error"),
    warn: at("warn"),
    info: at("info"),
    debug: at("debug"),
  };
  return logger;
}

/** Warnings and errors go to the process's standard error: for a program that set no logger. */
export function stderrLogger(): Logger {
  return nodeLogger("warn", (line) => process.stderr.write(line));
}
