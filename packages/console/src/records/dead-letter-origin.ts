import type { Admin } from "@naru/client";
import type { RecordHeader } from "@naru/protocol";
import { DeadLetterHeaders } from "@naru/protocol/dead-letter-headers";
import type { RecordDetail } from "../api.ts";
import { CALL_TIMEOUT } from "../caller.ts";
import { bufferOf } from "./plain-formats.ts";

const TEXT_LENGTH = 2_000;

interface StoredRecord {
  readonly topic: string;
  readonly headers: readonly RecordHeader[];
}

/** Returns the origin and error of a dead letter, or null for any other record. */
export async function deadLetterOrigin(
  record: StoredRecord,
  admin: Admin,
): Promise<RecordDetail["deadLetter"]> {
  const { origin, failure } = new DeadLetterHeaders(
    record.headers.map(({ key, value }) => [key, value && bufferOf(value)]),
  );
  // Another tool's redrive can keep the headers.
  if (origin === undefined || origin.topic === record.topic) return null;
  if (await isInRetryTopic(record, origin, admin)) return null;

  return {
    ...origin,
    error: failure && `${failure.name}: ${failure.message}`.slice(0, TEXT_LENGTH),
  };
}

/** Returns whether a header shows that the record's listener uses retry topics. */
export function isRetryHeader(name: string): boolean {
  return name.startsWith("retry_topic-");
}

/** A record in a retry topic has the same headers as a dead letter, but a group will retry it. */
async function isInRetryTopic(
  { topic, headers }: StoredRecord,
  origin: { readonly topic: string; readonly groupId: string | undefined },
  admin: Admin,
): Promise<boolean> {
  if (/retry(-\d+)*$/i.test(topic)) return true;
  const isInChain = topic.startsWith(origin.topic) && headers.some(({ key }) => isRetryHeader(key));
  if (!isInChain || /dlt$/i.test(topic)) return false;

  // With a custom suffix, only the group that has the same suffix identifies a retry topic.
  const suffix = topic.slice(origin.topic.length);
  const groups = await admin.listGroups(CALL_TIMEOUT);
  return groups.some(({ groupId }) => groupId.endsWith(suffix));
}
