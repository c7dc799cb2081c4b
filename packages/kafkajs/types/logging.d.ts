/** The least severe entries that are written. `KAFKAJS_LOG_LEVEL` in the environment wins. */
export enum logLevel {
  NOTHING = 0,
  ERROR = 1,
  WARN = 2,
  INFO = 4,
  DEBUG = 5,
}

/** Makes the function that writes entries. The default prints one line of JSON for each. */
export type logCreator = (level: logLevel) => (entry: LogEntry) => void;

export interface LogEntry {
  level: logLevel;
  /** The name of the level. */
  label: string;
  /** The part that speaks, such as "Consumer". */
  namespace: string;
  log: LoggerEntryContent;
}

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
  /** A logger with another namespace, and with a level of its own if one is given. */
  namespace: (name: string, level?: logLevel) => Logger;
  /** Changes the level of all loggers of this `Kafka` that have none of their own. */
  setLogLevel: (level: logLevel) => void;
};
