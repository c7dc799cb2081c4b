import { throwFirstFailure } from "@naru/client/tools";
import { ProtocolError } from "@naru/protocol";
import type { Io } from "../../io.ts";
import { javaMessage } from "../framework/java-exception.ts";
import { toolErrorText } from "../framework/tool.ts";

/** An error that is printed on standard error and exits with code 1. */
export class ToolError extends Error {}

/** Runs `attempt`. As in Kafka's tool, a failure's message is prefixed with `description`. */
export async function withFailureContext<T>(
  description: string,
  attempt: () => Promise<T>,
  reasonOf: (error: ProtocolError) => string = ({ code }) => javaMessage(code),
): Promise<T> {
  try {
    return await attempt().catch(throwFirstFailure);
  } catch (error) {
    const reason = error instanceof ProtocolError ? reasonOf(error) : toolErrorText(error);
    throw new ToolError(failureMessage(description, reason));
  }
}

/** Formats a failure and its reason as Kafka's tool does. */
export function failureMessage(description: string, reason: string): string {
  return `${description}: ${reason}. Enable debug logging for additional detail.`;
}

/** Prints a table. Each column is as wide as its widest cell and is followed by a tab. */
export function printRows(
  titles: readonly string[],
  rows: readonly (readonly string[])[],
  io: Pick<Io, "out">,
): void {
  const widths = titles.map((title, index) =>
    Math.max(title.length, ...rows.map((row) => row[index]?.length ?? 0)),
  );
  for (const row of [titles, ...rows]) {
    io.out(row.map((cell, index) => `${cell.padEnd(widths[index] ?? 0)}\t`).join(""));
  }
}
