import { errors } from "@naru/protocol";
import type { Outcome } from "@naru/client/tools";

/** Converts a failed outcome to an error, with the broker's message if there is one. */
export function outcomeError({ error, message }: Outcome): Error {
  return new Error(message ?? errors[error].description);
}
