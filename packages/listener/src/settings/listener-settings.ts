import type { BatchOptions } from "../listener-batch.ts";
import type { ListenerOptions } from "../listener-options.ts";
import { ISOLATED_KEYS } from "../ordering-key.ts";
import type { RetryableTopicOptions } from "../retryable-topic-options.ts";
import type { Subscription } from "./subscription.ts";

type DefaultedOption =
  | "concurrency"
  | "ordering"
  | "commitIntervalMs"
  | "maxBufferedBytes"
  | "idleAfterMs"
  | "stuckAfterMs"
  | "autoStartup"
  | "missingTopicsFatal"
  | "observationEnabled";

/** The resolved options of a listener, with defaults applied. */
export type ListenerSettings = Omit<ListenerOptions, DefaultedOption | "id"> & {
  readonly [Name in DefaultedOption]: NonNullable<ListenerOptions[Name]>;
} & {
  readonly id: string;
  readonly topics: Subscription;
  /** The `batch` option if it was an object. `batch` is then true. */
  readonly topicBatches?: BatchOptions | undefined;
};

export const defaultSettings: Pick<ListenerSettings, DefaultedOption> = {
  concurrency: 1,
  ordering: "partition",
  commitIntervalMs: 1_000,
  maxBufferedBytes: 16 * 1024 * 1024,
  idleAfterMs: 60_000,
  stuckAfterMs: 300_000,
  autoStartup: true,
  missingTopicsFatal: false,
  observationEnabled: true,
};

/** After a crash, an open transaction blocks read_committed consumers until it times out. */
export const transactionalSettings = { ...defaultSettings, handlerTimeoutMs: 10_000 };

/** Returns how many advancing keys each partition may isolate. With 0, it isolates no keys. */
export function isolatedKeysMaxOf(settings: ListenerSettings): number {
  const { isolateHotKeys = noIsolationReason(settings) === undefined } = settings;
  return isolateHotKeys === true ? ISOLATED_KEYS.advancingDefault : Number(isolateHotKeys);
}

/** Returns why a listener cannot isolate keys, if it cannot. */
export function noIsolationReason(listener: ListenerSettings): string | undefined {
  const { groupId, groupType, ordering, orderingKey } = listener;
  if (groupType === "share") return "a share group does not order records by key.";
  if (ordering !== "key") return `ordering is '${ordering}', and it requires 'key'.`;
  if (orderingKey !== undefined) return "orderingKey is set, and only Kafka keys can be isolated.";
  if (groupId === undefined) return "it requires a groupId.";
  return undefined;
}

/** Returns the topics to which failed records go. `deadLetterTopic` is a chain without retries. */
export function chainOptionsOf({
  retryableTopic,
  deadLetterTopic,
}: ListenerSettings): RetryableTopicOptions | undefined {
  if (!deadLetterTopic) return retryableTopic;

  const { suffix, configs, ...creation } = deadLetterTopic === true ? {} : deadLetterTopic;
  return { ...creation, attempts: 1, dltTopicSuffix: suffix, dltTopicConfigs: configs };
}
