/**
 * The errors that Naru throws to its users. Match on `code`, never on `instanceof`: two copies of a
 * package may meet in one process.
 */
import { isErrorNamed } from "@naru/runtime";
import { errors, type ErrorName } from "./errors.ts";

/** Where an error happened, as far as that applies. An error takes the rest from its cause. */
export interface ErrorPlace {
  readonly topic?: string | undefined;
  readonly partition?: number | undefined;
  /** `host:port` */
  readonly broker?: string | undefined;
}

/** The fields of every error of Naru, beside its message. */
export interface NaruErrorOptions extends ErrorPlace {
  /** The error that led to this one. */
  readonly cause?: unknown;
  /** What an operator can do about it. */
  readonly hint?: string;
}

interface NaruErrorTraits {
  readonly code: string;
  readonly retriable: boolean;
}

/** What the public error classes have in common; not thrown itself. */
export abstract class NaruError extends Error {
  /** The string to match on. */
  readonly code: string;
  /** Whether the same call may succeed later. */
  readonly retriable: boolean;
  /** The transaction must be aborted; the producer lives on. */
  readonly abortable: boolean = false;
  /** The producer or consumer cannot be used any more. */
  readonly fatal: boolean = false;
  readonly hint: string | undefined;
  declare readonly topic?: string;
  declare readonly partition?: number;
  /** `host:port` of the broker that refused, or could not be reached. */
  declare readonly broker?: string;

  protected constructor(message: string, traits: NaruErrorTraits, options: NaruErrorOptions = {}) {
    super(message, options.cause === undefined ? undefined : { cause: options.cause });
    this.code = traits.code;
    this.retriable = traits.retriable;
    this.hint = options.hint;
    for (const key of ["topic", "partition", "broker"] as const) {
      const value = options[key] ?? (options.cause as ErrorPlace | undefined)?.[key];
      if (value !== undefined) Object.assign(this, { [key]: value });
    }
  }
}

/** How a transaction goes on after an error (KIP-691, KIP-1050). */
export interface ProtocolErrorOptions extends NaruErrorOptions {
  /** The transaction must be aborted; the producer lives on. */
  readonly abortable?: boolean;
  /** The producer or consumer cannot be used any more. */
  readonly fatal?: boolean;
}

/** A server answered with an error: `code` is its name in the table of wire errors. */
export class ProtocolError extends NaruError {
  override readonly name = "ProtocolError";
  declare readonly code: ErrorName;
  override readonly abortable: boolean;
  override readonly fatal: boolean;

  constructor(code: ErrorName, message?: string | null, options: ProtocolErrorOptions = {}) {
    super(
      message ?? `${code}: ${errors[code].description}`,
      { code, retriable: errors[code].retriable },
      options,
    );
    this.abortable = options.abortable ?? false;
    this.fatal = options.fatal ?? false;
  }
}

/** A connection could not be made, or broke. */
export class ConnectionError extends NaruError {
  override readonly name = "ConnectionError";
  constructor(message: string, options?: NaruErrorOptions) {
    super(message, { code: "CONNECTION_FAILED", retriable: true }, options);
  }
}

/** TLS failed, and no retry helps: an untrusted certificate, another name, no TLS on that port. */
export class TlsError extends NaruError {
  override readonly name = "TlsError";
  constructor(message: string, options?: NaruErrorOptions) {
    super(message, { code: "TLS_FAILED", retriable: false }, options);
  }
}

/** An operation took longer than its timeout. */
export class TimeoutError extends NaruError {
  override readonly name = "TimeoutError";
  constructor(message: string, options?: NaruErrorOptions) {
    super(message, { code: "TIMED_OUT", retriable: true }, options);
  }
}

/** Bytes of a log, snapshot or index are not what was written. */
export class CorruptLogError extends NaruError {
  override readonly name = "CorruptLogError";
  constructor(message: string, options?: NaruErrorOptions) {
    super(message, { code: "CORRUPT_LOG", retriable: false }, options);
  }
}

/** A call on something that was closed. */
export class ClosedError extends NaruError {
  override readonly name = "ClosedError";
  constructor(message: string, options?: NaruErrorOptions) {
    super(message, { code: "CLOSED", retriable: false }, options);
  }
}

/** Whether a server answered with this error, whichever copy of the package made it. */
export function isProtocolError(error: unknown): error is ProtocolError {
  return isErrorNamed(error, "ProtocolError");
}

/** Whether a connection failed, whichever copy of the package made the error. */
export function isConnectionError(error: unknown): error is ConnectionError {
  return isErrorNamed(error, "ConnectionError");
}
