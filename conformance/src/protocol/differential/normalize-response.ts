import { createHash } from "node:crypto";
import { batchFrameAt, errorByCode, Reader, RecordBatch, ZERO_UUID } from "@naru/protocol";
import { decodeConsumerProtocolAssignment } from "@naru/protocol/messages/consumer-protocol-assignment";

/** Maps one broker's ids to names that are comparable between brokers. */
export interface IdNamer {
  topicNameOf(topicId: string): string;
  /** Names a producer id by the order in which the broker issued it. */
  producerNameOf(producerId: number): string;
}

/** A flattened response, as a map from field path to value. */
export type FlatResponse = Map<string, string>;

/** Fields that are not compared, because their values are specific to a broker. */
const IGNORED_FIELDS = new Set([
  "throttleTimeMs",
  "clusterId",
  "host",
  "port",
  "controllerId",
  "logDir",
]);
/** Fields with broker-specific values, of which only the sign is compared. */
const SIGN_ONLY_FIELDS = new Set([
  "logAppendTimeMs",
  "totalBytes",
  "usableBytes",
  "sessionId",
  "transactionStartTimeMs",
]);
const TOPIC_IDS = new Set(["topicId"]);
/** Matches broker-generated member ids, which are UUIDs in canonical or 22-character form. */
const GENERATED_IDS = /(?<![\w-])[\w-]{22}(?![\w-])|[\da-f]{8}(-[\da-f]{4}){3}-[\da-f]{12}/g;
/** Arrays that are sorted before comparison, if their items are numbers or strings. */
const UNORDERED = new Set(["subscribedTopicNames", "partitions"]);
const WITH_MEMBER_IDS = new Set(["memberId", "leader", "errorMessage"]);

/** Flattens a response, and normalizes the ids and timestamps that differ between brokers. */
export function flattenResponse(response: unknown, names: IdNamer): FlatResponse {
  const leaves: FlatResponse = new Map();
  walk({ path: "", key: "", value: response }, names, leaves);
  return leaves;
}

interface Field {
  readonly path: string;
  readonly key: string;
  readonly value: unknown;
}

function walk(field: Field, names: IdNamer, leaves: FlatResponse): void {
  const { path, key, value } = field;
  if (IGNORED_FIELDS.has(key)) return;
  if (value instanceof Uint8Array) {
    for (const [index, line] of bytesLines(key, value, names).entries()) {
      leaves.set(`${path}#${index}`, line);
    }
  } else if (Array.isArray(value)) {
    const items = UNORDERED.has(key) ? value.toSorted(comparePrimitives) : value;
    walkItems(field, items, { names, leaves });
  } else if (typeof value === "object" && value !== null) {
    for (const [name, item] of Object.entries(value)) {
      walk({ path: path === "" ? name : `${path}.${name}`, key: name, value: item }, names, leaves);
    }
  } else {
    leaves.set(path, leafText(key, value, names));
  }
}

/** Formats a bytes field, which holds either record batches or group protocol metadata. */
function bytesLines(key: string, bytes: Uint8Array, names: IdNamer): string[] {
  if (key === "records") return batchLines(bytes, names);
  return [assignmentText(bytes) ?? Buffer.from(bytes).toString("hex")];
}

/** Formats a classic assignment with sorted topics, because Kafka uses hash table order. */
function assignmentText(bytes: Uint8Array): string | undefined {
  try {
    const reader = new Reader(bytes);
    const version = reader.int16("version");
    const { assignedPartitions, userData } = decodeConsumerProtocolAssignment(reader, version);
    if (reader.remaining > 0) return undefined;
    const topics = assignedPartitions.map(
      ({ topic, partitions }) => `${topic}:${partitions.join()}`,
    );
    return `version ${version} ${topics.toSorted().join(" ")} ${userData?.length ?? "no"} bytes`;
  } catch {
    return undefined;
  }
}

function comparePrimitives(a: unknown, b: unknown): number {
  if (typeof a === "object" || typeof b === "object") return 0;
  return (a as string) < (b as string) ? -1 : 1;
}

interface WalkContext {
  readonly names: IdNamer;
  readonly leaves: FlatResponse;
}

/** Keys array items by name instead of index, because Kafka often uses hash table order. */
function walkItems(field: Field, items: readonly unknown[], { names, leaves }: WalkContext): void {
  const { path, key } = field;
  const seen = new Map<string, number>();
  for (const [index, item] of items.entries()) {
    const name = itemName(item, names) ?? String(index);
    const seenCount = seen.get(name) ?? 0;
    seen.set(name, seenCount + 1);
    // A Fetch response may legitimately list the same topic more than once.
    const duplicateSuffix =
      seenCount === 0 || isFetchResponseTopic(item) ? "" : `, ${seenCount + 1}`;
    walk({ path: `${path}[${name}${duplicateSuffix}]`, key, value: item }, names, leaves);
  }
  if (items.length === 0) leaves.set(`${path}.length`, "0");
}

function itemName(item: unknown, names: IdNamer): string | undefined {
  if (typeof item !== "object" || item === null) return undefined;
  const fields = item as Readonly<Record<string, string | number | undefined>>;
  const { producerId, resourceName, transactionalId, groupId, memberId } = fields;
  if (typeof groupId === "string") return `group ${groupId}`;
  if (typeof memberId === "string") return memberName(memberId, fields);
  if (typeof transactionalId === "string") return `"${transactionalId}"`;
  if (typeof producerId === "number") return names.producerNameOf(producerId);
  if (resourceName !== undefined) return `${fields["resourceType"]} ${resourceName}`;
  const number = fields["partitionIndex"] ?? fields["index"] ?? fields["partition"];
  return number === undefined ? topicName(fields, names) : `#${number}`;
}

function memberName(
  memberId: string,
  fields: Readonly<Record<string, string | number | undefined>>,
): string {
  const instanceId = fields["groupInstanceId"] ?? fields["instanceId"] ?? "";
  return `member ${memberId.replaceAll(GENERATED_IDS, "made")} ${instanceId}`.trimEnd();
}

function topicName(
  fields: Readonly<Record<string, string | number | undefined>>,
  names: IdNamer,
): string | undefined {
  const { topicId } = fields;
  const name = fields["name"] ?? fields["topic"] ?? fields["topicName"];
  if (typeof name === "string" && name !== "") return name;
  if (typeof topicId === "string" && topicId !== ZERO_UUID) return names.topicNameOf(topicId);
  return typeof name === "string" ? `""` : undefined;
}

function isFetchResponseTopic(item: unknown): boolean {
  const { partitions } = item as { partitions?: readonly unknown[] };
  const first = partitions?.[0];
  return typeof first === "object" && first !== null && "preferredReadReplica" in first;
}

function leafText(key: string, value: unknown, names: IdNamer): string {
  if (/^errorCode$|ErrorCode$/.test(key)) return errorByCode(value as number);
  if (SIGN_ONLY_FIELDS.has(key)) return signOf(value as number);
  if (TOPIC_IDS.has(key)) return value === ZERO_UUID ? "none" : names.topicNameOf(String(value));
  if (key === "producerId") return names.producerNameOf(value as number);
  if (WITH_MEMBER_IDS.has(key)) return String(value).replaceAll(GENERATED_IDS, "made");
  return String(value);
}

function signOf(value: number): string {
  if (value === 0) return "zero";
  return value > 0 ? "positive" : String(value);
}

/** Formats each whole batch as a line. Kafka may append a partial batch, which Naru never does. */
function batchLines(bytes: Uint8Array, names: IdNamer): string[] {
  const lines: string[] = [];
  let position = 0;
  while (position < bytes.length && batchFrameAt(bytes, position) === "whole") {
    const batch = RecordBatch.at(bytes, position);
    lines.push(batchLine(batch, names));
    position = batch.endPosition;
  }
  return lines;
}

/** Formats a batch as its header fields and a hash of `records`, which may be decompressed. */
export function batchLine(
  batch: RecordBatch,
  names: IdNamer,
  records: Uint8Array = batch.recordsBytes,
): string {
  // The broker also sets the timestamp of a transaction marker.
  const hasBrokerTimestamp = batch.timestampType === "LogAppendTime" || batch.isControl;
  const times = hasBrokerTimestamp
    ? "append time"
    : `${batch.baseTimestamp}..${batch.maxTimestamp}`;
  const producer = batch.hasProducerId
    ? `${names.producerNameOf(batch.producerId)}/${batch.producerEpoch}/${batch.baseSequence}`
    : "-";
  const hash = createHash("sha1").update(records).digest("hex").slice(0, 12);
  return (
    `${batch.baseOffset}..${batch.lastOffset} epoch ${batch.partitionLeaderEpoch} ` +
    `attributes ${batch.attributes} ${times} producer ${producer} count ${batch.count} ` +
    `${records.length} bytes ${hash}${batch.crcIsValid ? "" : " BAD CRC"}`
  );
}
