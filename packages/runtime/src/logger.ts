export type LogLevel = "error" | "warn" | "info" | "debug";

/** Writes one-line messages for an operator. */
export interface Logger {
  error(message: string): void;
  warn(message: string): void;
  info(message: string): void;
  debug(message: string): void;
  /** The least severe messages that are written. Operators may change it while a broker runs. */
  level?: LogLevel;
  /** Returns a logger that attributes its messages to a component, and shares this one's level. */
  forComponent?(component: string): Logger;
}

/** Returns the logger of a component, or `logger` itself if it does not record components. */
export function componentLogger(logger: Logger, component: string): Logger {
  return logger.forComponent?.(component) ?? logger;
}

/** A logger that writes nothing: the default inside tests. */
export const silentLogger: Logger = {
  error() {},
  warn() {},
  info() {},
  debug() {},
};

/** Writes control characters as `\u001b`: a name that a client chose must not forge a log line. */
export function escapeControls(text: string): string {
  return text.replaceAll(
    /[\p{Cc}\p{Bidi_Control}\u2028\u2029]/gu,
    (sign) => `\\u${sign.charCodeAt(0).toString(16).padStart(4, "0")}`,
  );
}
