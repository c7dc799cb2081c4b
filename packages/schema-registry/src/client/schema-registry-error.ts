type Code =
  | "REGISTRY_UNAVAILABLE"
  | "REGISTRY_REJECTED"
  | "INVALID_SCHEMA"
  | "INVALID_VALUE"
  | "INVALID_RECORD";

/** A failed registry request, or a schema, value or record that a serde rejects. */
export class SchemaRegistryError extends Error {
  override readonly name = "SchemaRegistryError";
  readonly code: Code;
  /** True for REGISTRY_UNAVAILABLE, which clients, listeners and streams retry. */
  readonly retriable: boolean;
  /** The HTTP status of the registry's response. */
  readonly status: number | undefined;
  /** The `error_code` of the registry's response, such as 40401. */
  readonly errorCode: number | undefined;

  constructor(
    code: Code,
    message: string,
    details: { cause?: unknown; status?: number | undefined; errorCode?: number | undefined } = {},
  ) {
    super(message, details);
    this.code = code;
    this.retriable = code === "REGISTRY_UNAVAILABLE";
    this.status = details.status;
    this.errorCode = details.errorCode;
  }
}
