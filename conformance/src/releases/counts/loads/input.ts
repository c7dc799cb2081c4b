import type { Random } from "@naru/runtime";
import type { Load, TopicLoad } from "./load.ts";

/** The key of `Load.hotKey`. */
export const HOT_KEY = "hot";

/** One record of a load. */
export interface InputRecord {
  /** The record's index in the input. */
  readonly id: number;
  /** The topic's index in `Load.topics`. */
  readonly topicIndex: number;
  readonly partition: number;
  /** No two topics share a key. */
  readonly key: string;
  /** 0 for a record of the backlog. */
  readonly sentMs: number;
  readonly isBad: boolean;
}

type UnnumberedRecord = Omit<InputRecord, "id">;

/** Returns the records of a load, in the order in which they are sent. */
export function inputOf(load: Load, random: Random): InputRecord[] {
  const records = load.topics.flatMap((topic, topicIndex) =>
    sendTimesOf(topic, load).map((sentMs) => {
      const rank = drawKeyRank(topic, random);
      const isBad = random.next() < (load.badFraction ?? 0);
      const partition = rank % topic.partitionCount;
      return { topicIndex, partition, key: `${topicIndex}-${rank}`, sentMs, isBad };
    }),
  );

  return [...hotKeyRecordsOf(load), ...records]
    .toSorted((a, b) => a.sentMs - b.sentMs)
    .map((record, id) => ({ id, ...record }));
}

function sendTimesOf({ backlog = 0, recordsPerSecond }: TopicLoad, load: Load): number[] {
  const { inputMs, sendIntervalMs } = load;
  const liveCount = Math.floor((recordsPerSecond * inputMs) / 1_000);

  const liveTimes = Array.from({ length: liveCount }, (_, index) => {
    const createdMs = (1_000 * (index + 1)) / recordsPerSecond;
    return Math.min(inputMs, Math.ceil(createdMs / sendIntervalMs) * sendIntervalMs);
  });
  return [...Array.from({ length: backlog }, () => 0), ...liveTimes];
}

function drawKeyRank({ keyCount, isSkewed }: TopicLoad, random: Random): number {
  return isSkewed ? Math.floor((keyCount + 1) ** random.next()) - 1 : random.integer(keyCount);
}

function hotKeyRecordsOf({ hotKey }: Load): UnnumberedRecord[] {
  const { backlog = 0, isFailing: isBad = false } = hotKey ?? {};
  const record = { topicIndex: 0, partition: 0, key: HOT_KEY, sentMs: 0, isBad };
  return Array.from({ length: backlog }, () => record);
}
