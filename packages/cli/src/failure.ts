/** Formats an error for the user. An unexpected error is reported as a bug, with its stack. */
export function failureText(error: unknown): string {
  if (!(error instanceof Error)) return `naru: ${String(error)}`;
  const isExpected = "code" in error || error.constructor === Error;
  if (!isExpected)
    return `naru: internal error. This is a bug in Naru. ${error.stack ?? error.message}`;
  const hint = "hint" in error && typeof error.hint === "string" ? error.hint : "";
  const isHintIncluded = hint === "" || error.message.includes(hint);
  const next = "code" in error ? nextSteps[String(error.code)] : undefined;
  return `naru: ${error.message}${isHintIncluded ? "" : ` ${hint}`}${next ?? ""}`;
}

const nextSteps: Readonly<Record<string, string>> = {
  CONNECTION_FAILED:
    " Start a broker with 'naru start', set its address with --bootstrap-server, or pass " +
    "TLS and SASL settings with --command-config.",
  // The next two codes come from dead-letter operations.
  IN_USE: " Run 'naru group members' to list the active members.",
  NO_RETRY_TOPIC: " Specify the destination topic with --to.",
};
