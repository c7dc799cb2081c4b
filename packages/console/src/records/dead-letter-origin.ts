import type { RecordHeader } from "@naru/protocol";
import { DeadLetterHeaders } from "@naru/protocol/dead-letter-headers";
import type { RecordDetail, RecordLocation } from "../api.ts";
import { bufferOf } from "./plain-formats.ts";

const TEXT_LENGTH = 2_000;

/** Returns a dead letter's origin and error from its headers, or null for any other record. */
export function deadLetterOrigin(
  location: RecordLocation,
  headers: readonly RecordHeader[],
): RecordDetail["deadLetter"] {
  const { origin, failure } = new DeadLetterHeaders(
    headers.map(({ key, value }) => [key, value && bufferOf(value)]),
  );
  // Records in retry topics have the same headers, but are not dead letters yet.
  if (origin === undefined || /[._-]retry(-\d+)*$/.test(location.topic)) return null;
  // Another tool's redrive can keep the headers.
  if (origin.topic === location.topic) return null;

  return {
    ...origin,
    error: failure && `${failure.name}: ${failure.message}`.slice(0, TEXT_LENGTH),
  };
}
