import { InvalidSchemaError } from "./formats/invalid-schema-error.ts";

/** The `error_code` of each REST error. Its first three digits are the HTTP status. */
const errorCodes = {
  BAD_REQUEST: 400,
  UNAUTHENTICATED: 401,
  FORBIDDEN: 40301,
  ROUTE_NOT_FOUND: 404,
  SUBJECT_NOT_FOUND: 40401,
  VERSION_NOT_FOUND: 40402,
  SCHEMA_NOT_FOUND: 40403,
  SUBJECT_SOFT_DELETED: 40404,
  SUBJECT_NOT_SOFT_DELETED: 40405,
  VERSION_SOFT_DELETED: 40406,
  VERSION_NOT_SOFT_DELETED: 40407,
  CONFIG_NOT_FOUND: 40408,
  MODE_NOT_FOUND: 40409,
  INCOMPATIBLE_SCHEMA: 40901,
  UNSUPPORTED_MEDIA_TYPE: 415,
  INVALID_SCHEMA: 42201,
  INVALID_VERSION: 42202,
  INVALID_COMPATIBILITY: 42203,
  INVALID_MODE: 42204,
  NOT_PERMITTED: 42205,
  STILL_REFERENCED: 42206,
  INVALID_SUBJECT: 42208,
  SCHEMA_TOO_LARGE: 42209,
  INVALID_RULE_SET: 42210,
  TOO_MANY_REQUESTS: 429,
  INTERNAL: 500,
  STORE_FAILED: 50001,
  STORE_TIMED_OUT: 50002,
} as const;

/** A rejected request, with the status and error code of the REST API. */
export class RegistryError extends Error {
  override readonly name = "RegistryError";
  readonly code: keyof typeof errorCodes;
  readonly errorCode: number;
  readonly status: number;

  constructor(code: keyof typeof errorCodes, message: string, options?: ErrorOptions) {
    super(message, options);
    this.code = code;
    this.errorCode = errorCodes[code];
    this.status = Number(String(this.errorCode).slice(0, 3));
  }
}

/** Throws a RegistryError. Usable in an expression. */
export function reject(code: RegistryError["code"], message: string): never {
  throw new RegistryError(code, message);
}

/** Returns whether an error has its own REST error code, unlike a Kafka error or a bug. */
export function isRejection(error: unknown): boolean {
  return error instanceof RegistryError || error instanceof InvalidSchemaError;
}
