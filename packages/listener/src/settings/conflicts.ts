import type { ConfigProblem } from "@naru/config";
import type { ListenerOptions } from "../listener-options.ts";
import { chainProblem } from "../retry-topics/topic-chain.ts";
import { retryableTopicRules } from "./listener-rules.ts";
import { noIsolationReason, type ListenerSettings } from "./listener-settings.ts";
import { validateOptions } from "./option-rules.ts";
import { isValidSubscription, sharedTopic } from "./subscription.ts";

type ConflictCheck = (
  listener: ListenerSettings,
  others: readonly ListenerSettings[],
) => ConfigProblem | undefined;

/** Checks for settings that conflict with each other or with those of other listeners. */
const conflictChecks: readonly ConflictCheck[] = [
  ({ topics }) =>
    isValidSubscription(topics)
      ? undefined
      : { key: "topics", problem: "topics are missing, expected names, topics or a RegExp." },

  ({ id }, others) =>
    others.some((other) => other.id === id)
      ? { key: "id", problem: `a listener with the id '${id}' already exists. Use a different id.` }
      : undefined,

  ({ groupId, topics }, others) => {
    if (groupId === undefined || !isValidSubscription(topics)) return undefined;
    for (const other of others.filter((each) => each.groupId === groupId)) {
      const topic = sharedTopic(topics, other.topics);
      if (topic === undefined) continue;
      const overlapText = `listener '${other.id}' already reads ${topic} in group ${groupId}`;
      return {
        key: "groupId",
        problem:
          `${overlapText}, so each listener would receive only some of the records. Use a different ` +
          "group for one of them.",
      };
    }
    return undefined;
  },

  (listener) =>
    listener.retryableTopic === undefined
      ? undefined
      : cannotUse("retryableTopic", noRetryTopicsReason(listener)),

  ({ retryableTopic }) => {
    const isValid = validateOptions(retryableTopic ?? {}, retryableTopicRules).length === 0;
    return isValid ? cannotUse("retryableTopic", chainProblem(retryableTopic ?? {})) : undefined;
  },

  ({ retryableTopic: { include, includeNames, exclude, excludeNames } = {} }) => {
    if ((include ?? includeNames) === undefined) return undefined;
    if ((exclude ?? excludeNames) === undefined) return undefined;
    const problem = "it has both errors to include and errors to exclude. Set only one of them.";
    return cannotUse("retryableTopic", problem);
  },

  ({ reply, retry }) => {
    if (reply !== true || retry === undefined) return undefined;
    return {
      key: "retry",
      problem: "retry cannot be used with reply, because a request is attempted only once.",
    };
  },

  ({ lossyJson, reply }) => {
    if (lossyJson !== true || reply === true) return undefined;
    return {
      key: "lossyJson",
      problem: "lossyJson requires reply. For other records, set it on the KafkaTemplate.",
    };
  },

  (listener) =>
    listener.deadLetterTopic
      ? cannotUse("deadLetterTopic", noDeadLetterTopicReason(listener))
      : undefined,

  ({ dltHandler, retryableTopic, deadLetterTopic }) => {
    if (dltHandler === undefined || deadLetterTopic) return undefined;
    if (retryableTopic !== undefined && retryableTopic.dltStrategy !== "NO_DLT") return undefined;
    const reason =
      retryableTopic === undefined
        ? "it requires deadLetterTopic or retryableTopic. Set one of them."
        : "with dltStrategy NO_DLT there is no dead-letter topic.";
    return { key: "dltHandler", problem: `dltHandler is never called: ${reason}` };
  },

  ({ batch, transactional, ordering, groupType }) => {
    if (groupType === "share" || ordering === "partition") return undefined;

    const problem = `ordering is '${ordering}', but`;
    if (transactional === true)
      return { key: "ordering", problem: `${problem} transactional requires 'partition'.` };
    if (!batch || ordering === "key") return undefined;
    return { key: "ordering", problem: `${problem} batch requires 'partition' or 'key'.` };
  },

  ({ orderingKey, ordering }) => {
    if (orderingKey === undefined || ordering === "key") return undefined;
    const problem = `ordering is '${ordering}', but orderingKey requires 'key'.`;
    return { key: "orderingKey", problem };
  },

  ({ orderingKey }) => {
    if (Object.prototype.toString.call(orderingKey) !== "[object AsyncFunction]") return undefined;
    const problem =
      "orderingKey is an async function, but must be synchronous. If the key needs an " +
      "asynchronous serde, send it in a header, and return that header.";
    return { key: "orderingKey", problem };
  },

  (listener) =>
    listener.isolateHotKeys ? cannotUse("isolateHotKeys", noIsolationReason(listener)) : undefined,

  ({ topicBatches, transactional, groupType }) => {
    if (topicBatches === undefined) return undefined;
    if (topicBatches.maxRecords === undefined || topicBatches.maxWaitMs === undefined)
      return { key: "batch", problem: "batch needs both maxRecords and maxWaitMs." };
    if (transactional !== true && groupType !== "share") return undefined;

    const other = transactional === true ? "transactional" : "groupType 'share'";
    const problem = `batch cannot fill from several partitions with ${other}. Use batch: true.`;
    return { key: "batch", problem };
  },

  ({ rateLimit }) =>
    rateLimit && (rateLimit.calls === undefined || rateLimit.perMs === undefined)
      ? { key: "rateLimit", problem: "rateLimit needs both calls and perMs." }
      : undefined,

  ({ delayMs, groupId }) =>
    delayMs && groupId === undefined
      ? cannotUse("delayMs", "it requires a groupId. Without one, start() waits for every record.")
      : undefined,

  ({ batch, reply }) =>
    batch && reply === true
      ? {
          key: "batch",
          problem: "batch cannot be used with reply, because each request needs its own reply.",
        }
      : undefined,

  ({ transactional, groupId, consumer }) => {
    if (transactional !== true) return undefined;
    if (groupId === undefined) {
      const problem = "transactional requires a groupId, because the transaction commits offsets.";
      return { key: "transactional", problem };
    }
    if (consumer?.isolationLevel !== "read_uncommitted") return undefined;
    const problem = "isolationLevel is 'read_uncommitted', but 'read_committed' is required with ";
    return { key: "isolationLevel", problem: `consumer: ${problem}transactional.` };
  },
];

function cannotUse(key: string, reason: string | undefined): ConfigProblem | undefined {
  return reason === undefined ? undefined : { key, problem: `${key} cannot be used: ${reason}` };
}

/** Returns why a listener cannot use retry topics, or undefined if it can. */
export function noRetryTopicsReason({
  topics,
  groupId,
  retry,
  reply,
}: Pick<ListenerSettings, "topics" | "groupId" | "retry" | "reply">): string | undefined {
  if (topics.pattern !== undefined) {
    return "the topics are a RegExp, and retry topics require topic names.";
  }
  if (groupId === undefined) return "retry topics require a groupId.";
  if (retry !== undefined) return "retry is also set. Use only one of the two options.";
  if (reply === true) return "reply is set, and a request is attempted only once.";
  return undefined;
}

function noDeadLetterTopicReason(listener: ListenerSettings): string | undefined {
  const { topics, groupId, reply, retryableTopic } = listener;
  if (retryableTopic !== undefined) return "retryableTopic has its own dead-letter topic.";
  if (topics.pattern !== undefined) return "the topics are a RegExp, and it requires topic names.";
  if (groupId === undefined) return "it requires a groupId.";
  if (reply === true) return "reply is set, and an error is returned to the caller.";
  return undefined;
}

/** Returns the options of a `listen` call that a share group cannot honour. */
export function findShareConflicts(
  settings: ListenerSettings,
  userOptions: ListenerOptions,
): ConfigProblem[] {
  if (settings.groupType !== "share") return [];

  const reasons = {
    ordering:
      settings.ordering !== "none" &&
      "a share group delivers records in any order. Use a consumer group.",
    transactional:
      settings.transactional === true &&
      "acknowledgements cannot be part of a transaction. Use a consumer group.",
    delayMs:
      Boolean(settings.delayMs) &&
      "waiting records would use up their deliveries and the group's locks. Use a consumer group.",
    commitIntervalMs:
      userOptions.commitIntervalMs !== undefined &&
      (settings.retryableTopic ?? settings.dltHandler) === undefined &&
      "each record is acknowledged as soon as it is processed. Remove the option.",
  };

  return Object.entries(reasons).flatMap(([key, reason]) =>
    reason === false
      ? []
      : { key, problem: `${key} cannot be used with groupType 'share': ${reason}` },
  );
}

export function findConflicts(
  listener: ListenerSettings,
  others: readonly ListenerSettings[],
): ConfigProblem[] {
  return conflictChecks.flatMap((check) => check(listener, others) ?? []);
}
