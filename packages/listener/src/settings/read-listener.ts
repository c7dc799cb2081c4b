import type { Kafka, Topic } from "@naru/client";
import { ConfigError, type ConfigProblem } from "@naru/config";
import { isErrorNamed } from "@naru/runtime";
import { locateModule } from "@naru/runtime/node";
import type { BatchOptions } from "../listener-batch.ts";
import type { ListenerOptions, ListenerTopics } from "../listener-options.ts";
import { shareConsumerOptions } from "../share/share-consumer-options.ts";
import { findConflicts, findShareConflicts, noRetryTopicsReason } from "./conflicts.ts";
import { listenerRules } from "./listener-rules.ts";
import {
  defaultSettings,
  transactionalSettings,
  type ListenerSettings,
} from "./listener-settings.ts";
import { listenerOptionHint } from "./option-hints.ts";
import { validateOptions } from "./option-rules.ts";
import { subscriptionText, subscriptionOf } from "./subscription.ts";

const REBALANCE_CALLBACKS = ["onPartitionsAssigned", "onPartitionsRevoked", "onPartitionsLost"];

export interface ListenCall {
  readonly kafka: Kafka;
  readonly topics: ListenerTopics<string | Topic>;
  readonly options: Omit<ListenerOptions, "batch"> & {
    readonly batch?: boolean | BatchOptions | undefined;
  };
  readonly handler: unknown;
  /** Options from the application's configuration that apply to all listeners. */
  readonly common: ListenerOptions;
  /** The listeners that are already registered. */
  readonly others: readonly ListenerSettings[];
}

/** Validates a `listen` call and applies defaults. Throws a ConfigError that lists all errors. */
export function resolveListenerSettings(call: ListenCall): ListenerSettings {
  const { kafka, options, handler, common, others } = call;
  const topics = subscriptionOf(call.topics);
  const groupId = options.groupId ?? common.groupId ?? kafka.defaults.consumer?.groupId;
  const name = groupId ?? subscriptionText(topics);
  const isTaken = others.some(({ id }) => id === name);
  const id = options.id ?? (isTaken ? `${name}/${subscriptionText(topics)}` : name);

  const userOptions = definedOptions(withBatchFlag(options));
  if (userOptions.groupType === "share") userOptions.ordering ??= "none";
  const defaults = defaultsFor({ ...userOptions, topics, groupId }, { common, handler });
  const settings = { ...defaults, ...userOptions, id, groupId, topics };

  const problems = [
    ...validateOptions(options, listenerRules, { hintFor: listenerOptionHint }),
    ...validateGroupId(options, settings),
    ...validateRebalanceCallbacks(settings),
    ...validateHandler(handler, settings),
    ...findConflicts(settings, others),
    ...findShareConflicts(settings, userOptions),
    ...validateConsumer(kafka, settings),
  ];
  if (problems.length > 0)
    throw new ConfigError(problems.map((each) => ({ ...each, source: `listener '${id}'` })));

  return settings;
}

/** Without a group, every start would repeat all records, so that must be a deliberate choice. */
function validateGroupId(options: object, { groupId }: ListenerSettings): ConfigProblem[] {
  if (groupId !== undefined || !("groupId" in options)) return [];

  const problem =
    "groupId is undefined. If it comes from an environment variable, load the variable before " +
    "the listener's file is imported. To read all records at every start, omit groupId.";
  return [{ key: "groupId", problem }];
}

function validateRebalanceCallbacks({ consumer }: ListenerSettings): ConfigProblem[] {
  const found = REBALANCE_CALLBACKS.filter((key) => Reflect.get(Object(consumer), key));
  return found.map((key) => ({
    key,
    problem:
      `consumer: ${key} cannot be used, because the listener handles rebalances itself. To ` +
      'observe them, use its "assigned" and "revoked" events, which are not awaited. If records ' +
      "must wait for a callback, use kafka.consumer().",
  }));
}

/** Returns a listener's defaults, without the shared options that it cannot support. */
function defaultsFor(
  userOptions: ListenerOptions & Pick<ListenerSettings, "topics" | "topicBatches">,
  { common, handler }: Pick<ListenCall, "common" | "handler">,
): typeof defaultSettings & ListenerOptions {
  const shared = { ...definedOptions(common) };
  if (noRetryTopicsReason({ ...userOptions, groupId: userOptions.groupId }) !== undefined)
    delete shared.retryableTopic;
  if (userOptions.deadLetterTopic) delete shared.retryableTopic;

  const { groupId, topicBatches, ordering = "partition" } = userOptions;
  const supportsTransactions =
    groupId !== undefined &&
    ordering === "partition" &&
    topicBatches === undefined &&
    !(handler instanceof URL);
  if (!supportsTransactions) delete shared.transactional;
  const isTransactional = userOptions.transactional ?? shared.transactional;
  return { ...(isTransactional === true ? transactionalSettings : defaultSettings), ...shared };
}

/** Moves the object form of `batch` to `topicBatches`. */
function withBatchFlag({
  batch,
  ...others
}: ListenCall["options"]): ListenerOptions & Pick<ListenerSettings, "topicBatches"> {
  const isObject = typeof batch === "object" && batch !== null;
  return isObject ? { ...others, batch: true, topicBatches: batch } : { ...others, batch };
}

type DefinedOptions = {
  -readonly [Name in keyof ListenerOptions]?: NonNullable<ListenerOptions[Name]>;
};

/** Removes options whose value is undefined. */
function definedOptions(options: ListenerOptions): DefinedOptions {
  return Object.fromEntries(Object.entries(options).filter(([, value]) => value !== undefined));
}

function validateHandler(handler: unknown, settings: ListenerSettings): ConfigProblem[] {
  const key = "handler";
  if (typeof handler === "function") return [];
  if (!(handler instanceof URL)) {
    const expected = "expected a function, or the URL of a module";
    return [{ key, problem: `the handler is ${String(handler)}, ${expected}.` }];
  }

  if (locateModule(handler.href) === undefined) {
    return [{ key, problem: `the handler module ${handler.href} does not exist.` }];
  }
  if (settings.batch || settings.transactional === true) {
    const option = settings.batch ? "batch" : "transactional";
    return [{ key, problem: `the handler is a module, but ${option} requires a function.` }];
  }

  const { include, exclude } = settings.retryableTopic ?? {};
  if ((include ?? exclude) === undefined) return [];
  const problem =
    "errors from a handler module lose their classes when they leave the worker thread.";
  return [{ key, problem: `${problem} Match them by name with includeNames or excludeNames.` }];
}

/** Validates the consumer options by creating a consumer, which checks them before it connects. */
function validateConsumer(kafka: Kafka, settings: ListenerSettings): ConfigProblem[] {
  const { consumer, groupId, groupType, topics } = settings;
  try {
    if (groupType === "share") {
      const options = shareConsumerOptions(kafka, {
        ...consumer,
        groupId,
        topics: topics.pattern ?? topics.names,
      });
      void kafka.shareConsumer(options).close();
    }
    void kafka.consumer({ ...consumer, groupId, enableAutoCommit: false }).close();
    return [];
  } catch (error) {
    if (!isErrorNamed(error, "ConfigError")) throw error;
    const { problems } = error as ConfigError;
    return problems.map(({ key, problem }) => ({ key, problem: `consumer: ${problem}` }));
  }
}
