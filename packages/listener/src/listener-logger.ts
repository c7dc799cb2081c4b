import { StackTraces, type Clock, type Logger, type LogLevel, type Timer } from "@naru/runtime";
import { isUnexpected } from "./failure-text.ts";

const PERIOD_MS = 60_000;
/** The messages of one kind that are logged in each period. */
const LOGGED_COUNT_MAX = 20;
/** Further kinds count by category, because an error can quote the text of each record. */
const KIND_COUNT_MAX = 20;

/** A logger that can summarize messages, because an outage can fail thousands of records. */
export interface ListenerLogger extends Logger {
  /** Logs the first similar messages in each minute, and then a summary of the others. */
  summarized(level: LogLevel, category: string, message: string, thrown?: unknown): void;
  /** Logs a failure. Like `summarized`, it appends the stack trace of `thrown` if that is new. */
  failed(level: LogLevel, message: string, thrown: unknown): void;
  /** Logs the pending summaries. */
  flush(): void;
}

interface Repeats {
  count: number;
  level: LogLevel;
  latest: string;
}

/** Returns a logger that appends a listener's id, because several listeners may read one topic. */
export function listenerLogger(logger: Logger, id: string, clock: Clock): ListenerLogger {
  const stackTraces = new StackTraces();
  const log = (level: LogLevel, message: string, thrown?: unknown): void => {
    const trace = isUnexpected(thrown) ? stackTraces.once(thrown) : "";
    logger[level](`${message} (listener ${id})${trace}`);
  };
  const logAt = (level: LogLevel) => (message: string) => log(level, message);

  const kinds = new Map<string, Repeats>();
  let timer: Timer | undefined;

  const summarized: ListenerLogger["summarized"] = (level, category, message, thrown) => {
    timer ??= clock.schedule(PERIOD_MS, flush);

    const ownKind = kindOf(message);
    const kind = kinds.has(ownKind) || kinds.size < KIND_COUNT_MAX ? ownKind : category;
    const count = (kinds.get(kind)?.count ?? 0) + 1;
    kinds.set(kind, { count, level, latest: message });
    if (count <= LOGGED_COUNT_MAX) log(level, `listener: ${message}`, thrown);
  };

  const flush = (): void => {
    timer?.cancel();
    timer = undefined;

    for (const { count, level, latest } of kinds.values()) {
      const omittedCount = count - LOGGED_COUNT_MAX;
      const summary = `${omittedCount} similar messages were omitted in the last minute. The latest: `;
      if (omittedCount > 0) log(level, `listener: ${omittedCount > 1 ? summary : ""}${latest}`);
    }
    kinds.clear();
  };

  return {
    error: logAt("error"),
    warn: logAt("warn"),
    info: logAt("info"),
    debug: logAt("debug"),
    summarized,
    failed: (level, message, thrown) => log(level, `listener: ${message}`, thrown),
    flush,
  };
}

/** Omits the words with digits, such as offsets, delays and IDs. */
function kindOf(message: string): string {
  return message
    .split(/\s+/)
    .filter((word) => !/\d/.test(word))
    .join(" ");
}
