/** Thrown when an operation on dead letters fails or completes only in part. Match on `code`. */
export class DeadLettersError extends Error {
  override readonly name = "DeadLettersError";
  readonly code: "IN_USE" | "NO_RECORD" | "NO_RETRY_TOPIC" | "TOO_SCATTERED" | "INTERRUPTED";
  /** Whether the same call may succeed later. */
  readonly retriable: boolean;

  constructor(
    code: DeadLettersError["code"],
    message: string,
    options?: { readonly cause?: unknown },
  ) {
    super(message, options);
    this.code = code;
    this.retriable = code === "IN_USE" || code === "INTERRUPTED";
  }
}
