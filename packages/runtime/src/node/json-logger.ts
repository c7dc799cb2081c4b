import { escapeControls, type Logger, type LogLevel } from "../logger.ts";
import { severity } from "./node-logger.ts";
import { dateAt, realNowMs } from "./real-time.ts";

/** The settings that a JSON logger shares with the loggers of its components. */
export interface JsonLogOptions {
  level: LogLevel;
  /** Returns null in a process that is not a node, and before the configuration is read. */
  readonly nodeId: () => number | null;
  readonly write: (line: string) => void;
}

/** Creates a logger that writes one JSON object per line. */
export function jsonLogger(options: JsonLogOptions, component: string): Logger {
  const logAt = (level: LogLevel) => (message: string) => {
    if (severity[level] > severity[options.level]) return;
    const time = dateAt(realNowMs()).toISOString();
    const entry = { time, level, nodeId: options.nodeId(), component, message };
    options.write(`${escapeControls(JSON.stringify(entry))}\n`);
  };

  return {
    get level() {
      return options.level;
    },
    set level(level) {
      options.level = level;
    },
    error: logAt("error"),
    warn: logAt("warn"),
    info: logAt("info"),
    debug: logAt("debug"),
    forComponent: (name) => jsonLogger(options, name),
  };
}
