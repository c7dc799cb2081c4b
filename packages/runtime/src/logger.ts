/** The severity of a log message. */
export type LogLevel = "error" | "warn" | "info" | "debug";

/** Writes messages for an operator. Each is one line, unless a stack trace follows it. */
export interface Logger {
  /** Logs a failure that needs an operator's attention. */
  error(message: string): void;
  /** Logs a problem that does not stop the current work. */
  warn(message: string): void;
  /** Logs a normal event. */
  info(message: string): void;
  /** Logs detail for diagnosis. */
  debug(message: string): void;
  /**
   * The minimum severity to log. Operators can change it while a broker is running. A logging
   * library may have further levels, such as pino's "trace".
   */
  level?: LogLevel | (string & {});
  /** Returns a logger that attributes its messages to a component, and shares this one's level. */
  // With `logger: pino()`, TypeScript infers a custom level of this name, which returns void.
  forComponent?(component: string): Logger | void;
}

/** Returns the logger of a component, or `logger` itself if it does not record components. */
export function componentLogger(logger: Logger, component: string): Logger {
  return (logger.forComponent?.(component) as Logger | undefined) ?? logger;
}

/** A logger that discards all messages. It is the default in tests. */
export const silentLogger: Logger = {
  error() {},
  warn() {},
  info() {},
  debug() {},
};

/** Escapes control characters, as in `\u001b`, so that client input cannot forge a log line. */
export function escapeControls(text: string): string {
  return text.replaceAll(
    /[\p{Cc}\p{Bidi_Control}\u2028\u2029]/gu,
    (character) => `\\u${character.charCodeAt(0).toString(16).padStart(4, "0")}`,
  );
}
