/** The minimum level to log. The `KAFKAJS_LOG_LEVEL` environment variable takes precedence. */
export enum logLevel {
  NOTHING = 0,
  ERROR = 1,
  WARN = 2,
  INFO = 4,
  DEBUG = 5,
}

/** Creates the function that writes log entries. The default prints one line of JSON per entry. */
export type logCreator = (level: logLevel) => (entry: LogEntry) => void;

/** The argument of a custom log function. */
export interface LogEntry {
  level: logLevel;
  /** The name of the level. */
  label: string;
  /** The component that logged the entry, such as "Consumer". */
  namespace: string;
  log: LoggerEntryContent;
}

/** The message and fields of a log entry. */
export interface LoggerEntryContent {
  readonly message: string;
  /** ISO 8601. */
  readonly timestamp: string;
  [field: string]: any;
}

/** The fields of `extra` are added to the entry. */
export type Logger = Record<
  "debug" | "info" | "warn" | "error",
  (message: string, extra?: object) => void
> & {
  /** Returns a logger with another namespace and, optionally, its own level. */
  namespace: (name: string, level?: logLevel) => Logger;
  /** Sets the level of all loggers of this `Kafka` that do not have their own level. */
  setLogLevel: (level: logLevel) => void;
};
