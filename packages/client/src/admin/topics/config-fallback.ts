import { isError } from "@naru/runtime";
import type { PartialFailureError } from "../../partial-failure-error.ts";

/**
 * Creates topics with the first of the choices whose configuration the cluster accepts. Hosted
 * services, such as MSK Serverless, fix some topic configuration keys and cap others.
 */
export async function createWithFirstAccepted<Choice>(
  choices: readonly Choice[],
  create: (choice: Choice) => Promise<unknown>,
): Promise<void> {
  for (const [index, choice] of choices.entries()) {
    try {
      await create(choice);
      return;
    } catch (error) {
      if (index === choices.length - 1 || !isConfigRejected(error)) throw error;
    }
  }
}

/** Returns whether an error, or one that it wraps, is the rejection of a topic's configuration. */
export function isConfigRejected(error: unknown): boolean {
  if (!isError(error)) return false;

  const { code, cause, failures } = error as Partial<PartialFailureError>;
  if (code === "POLICY_VIOLATION" || code === "INVALID_CONFIG") return true;
  return [...(failures?.values() ?? [cause])].some(isConfigRejected);
}
