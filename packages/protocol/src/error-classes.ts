/**
 * The errors that Naru throws to its users. Match on `code`, never with `instanceof`, because a
 * process may load two copies of a package.
 */
import { isErrorNamed } from "@naru/runtime";
import { errors, type ErrorName } from "./errors.ts";

/** Where an error occurred. Fields that are not set are inherited from the error's cause. */
export interface ErrorPlace {
  readonly topic?: string | undefined;
  readonly partition?: number | undefined;
  /** `host:port` */
  readonly broker?: string | undefined;
}

/** The options that all Naru errors accept. */
export interface NaruErrorOptions extends ErrorPlace {
  /** The error that led to this one. */
  readonly cause?: unknown;
  /** A suggested fix for the operator. */
  readonly hint?: string;
}

interface NaruErrorTraits {
  readonly code: string;
  readonly retriable: boolean;
}

/** The base class of Naru's public errors. */
export abstract class NaruError extends Error {
  /** The error code. Match on this instead of the class or the message. */
  readonly code: string;
  /** Whether the same call may succeed later. */
  readonly retriable: boolean;
  /** Whether the transaction must be aborted. The producer remains usable. */
  readonly abortable: boolean = false;
  /** Whether the producer or consumer is permanently unusable. */
  readonly fatal: boolean = false;
  readonly hint: string | undefined;
  declare readonly topic?: string;
  declare readonly partition?: number;
  /** `host:port` of the broker that returned the error or was unreachable. */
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

/** Options that classify an error for transaction handling (KIP-691, KIP-1050). */
export interface ProtocolErrorOptions extends NaruErrorOptions {
  /** Whether the transaction must be aborted. The producer remains usable. */
  readonly abortable?: boolean;
  /** Whether the producer or consumer is permanently unusable. */
  readonly fatal?: boolean;
}

/** An error that a server returned. `code` is the name of the Kafka protocol error. */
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

/** A connection could not be established, or was lost. */
export class ConnectionError extends NaruError {
  override readonly name = "ConnectionError";
  constructor(message: string, options?: NaruErrorOptions) {
    super(message, { code: "CONNECTION_FAILED", retriable: true }, options);
  }
}

/**
 * A non-retriable TLS failure, such as an untrusted certificate, a host name mismatch or a
 * plaintext port.
 */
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

/** A log, snapshot or index is corrupt. */
export class CorruptLogError extends NaruError {
  override readonly name = "CorruptLogError";
  constructor(message: string, options?: NaruErrorOptions) {
    super(message, { code: "CORRUPT_LOG", retriable: false }, options);
  }
}

/** An operation was attempted on a closed client or resource. */
export class ClosedError extends NaruError {
  override readonly name = "ClosedError";
  constructor(message: string, options?: NaruErrorOptions) {
    super(message, { code: "CLOSED", retriable: false }, options);
  }
}

/** Returns whether an error is a `ProtocolError`, from any copy of this package. */
export function isProtocolError(error: unknown): error is ProtocolError {
  return isErrorNamed(error, "ProtocolError");
}

/** Returns whether an error is a `ConnectionError`, from any copy of this package. */
export function isConnectionError(error: unknown): error is ConnectionError {
  return isErrorNamed(error, "ConnectionError");
}
