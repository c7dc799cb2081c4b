import type { ConsumerRecord, OutOf, Topic } from "@naru/client";
import { isMarkedRetriable, toError } from "@naru/runtime";
import { isHold } from "../hold-and-reject.ts";
import { DeadLetter } from "./dead-letter.ts";

/** The key and value of a dead letter, or the reason why they cannot be deserialized. */
export type DeadLetterResult<Key, Value> =
  | { readonly success: true; readonly key: Key | null; readonly value: Value | null }
  | { readonly success: false; readonly error: Error };

/**
 * Deserializes a dead letter with the serdes of its source topic. Many dead letters are poison
 * pills, so a failure is returned. Only a temporary one, such as a registry outage, is thrown.
 */
export async function readDeadLetter<T extends Topic>(
  topic: T,
  record: ConsumerRecord,
): Promise<DeadLetterResult<OutOf<T["key"]>, OutOf<T["value"]>>> {
  if (new DeadLetter(record).isPlaceAlone) {
    const error = new Error("the dead letter has only the location of the original record.");
    return { success: false, error };
  }

  const { raw, headers } = record;
  const read = async <Part extends "key" | "value">(part: Part): Promise<OutOf<T[Part]> | null> => {
    const context = { topic: topic.name, headers, isKey: part === "key" };
    return raw[part] === null ? null : await topic[part].deserialize(raw[part], context);
  };

  try {
    return { success: true, key: await read("key"), value: await read("value") };
  } catch (error) {
    if (isMarkedRetriable(error) || isHold(error)) throw error;
    return { success: false, error: toError(error) };
  }
}
