/**
 * The nodes of a foreign-key table join (KIP-213). The tables are partitioned by different keys, so
 * their tasks exchange records through two topics:
 *
 *   left table ─ subscribe ─ [subscriptions] ─ register ─ respond ─┬─ [responses] ─ resolve
 *                                           right table ─ notify ──┘
 *
 * Subscriptions are stored under `length(4) foreign key, primary key`. Responses from different
 * partitions can overtake each other. Each carries a hash of the left value, and is dropped as
 * stale if that value has changed.
 *
 * A hash also changes when a deployment changes a serde or a function. Unlike in Java, a task
 * therefore tracks the latest hash that it sent for each updated row. A response with another hash
 * is superseded. The row of a dropped response resubscribes in two cases:
 *
 * - The row is not tracked, so its stored subscription may have the hash of an earlier deployment.
 * - The response is a deletion, and the latest subscription gets no response without a match.
 *
 * A response does not contain its foreign key, so a changed extractor is not detected.
 */
import { bufferOf, partitionOf, withLengthPrefix, type Bytes } from "../bytes/bytes.ts";
import type { Codec, EmbeddedSerde } from "../bytes/codec.ts";
import { murmur3 } from "../bytes/murmur3.ts";
import type {
  Instruction,
  Subscription,
  SubscriptionResponse,
} from "../bytes/subscription-serdes.ts";
import type { Steps } from "../state/steps.ts";
import { deriveRecord, type Change, type StreamRecord } from "../stream-record.ts";
import type {
  Lookup,
  NodeContext,
  NodeFactory,
  Process,
  TaskContext,
  UserFunction,
} from "./node-context.ts";
import { SentSubscriptions } from "./sent-subscriptions.ts";
import type { Join } from "./table-joins.ts";

export interface ForeignKeyJoinOptions extends Join {
  /** (left value, key) */
  readonly extractor: UserFunction;
  readonly serdes: Readonly<Record<"primaryKey" | "foreignKey" | "leftValue", EmbeddedSerde>>;
  readonly storeName: string;
  readonly left: Lookup;
  readonly right: Lookup;
}

export class ForeignKeyJoin {
  readonly #options: ForeignKeyJoinOptions;
  readonly #subscribers = new WeakMap<TaskContext, Subscriber>();

  constructor(options: ForeignKeyJoinOptions) {
    this.#options = options;
  }

  /** Converts the changes of the left table to subscriptions. */
  readonly subscribe: NodeFactory = (context) => {
    const subscriber = new Subscriber(this.#options, context);
    this.#subscribers.set(context.task, subscriber);
    return subscriber.process;
  };

  /** Stores or deletes a subscription. */
  readonly register: NodeFactory = ({ task, forward }) => {
    const store = task.store(this.#options.storeName);
    const foreignKeys = task.codec(this.#options.serdes.foreignKey);
    return (record) => {
      const subscription = record.value as Subscription;
      if (record.key !== null) {
        const key = withLengthPrefix(foreignKeys.encode(record.key)) + subscription.primaryKey;
        store.put(
          key,
          subscription.instruction.startsWith("subscribe") ? subscription : null,
          record,
        );
      }
      forward(record);
    };
  };

  /** Responds to a subscription with the current right row. */
  readonly respond: NodeFactory = (context) => {
    // A row that is created and deleted within the record cache would never reach `notify`.
    const get = this.#options.right(context, "forwarded");
    const primaryKeys = context.task.codec(this.#options.serdes.primaryKey);
    return (record) => {
      const subscription = record.value as Subscription;
      const { instruction, primaryKey } = subscription;
      if (instruction === "unsubscribe") return;
      const row = record.key === null ? undefined : get(record.key);
      if (instruction === "subscribe" && row === undefined) return;

      const { value, timestamp } = row ?? { value: null, timestamp: -1 };
      const response = {
        ...subscription,
        foreignValue: instruction === "unsubscribeAndRespond" ? null : value,
      };
      context.forward(
        deriveRecord(
          record,
          primaryKeys.decode(primaryKey),
          response,
          Math.max(record.timestamp, timestamp),
        ),
      );
    };
  };

  /** Sends a change of the right table to all its subscribers. */
  readonly notify: NodeFactory = ({ task, forward, inSteps }) => {
    const { storeName, serdes } = this.#options;
    const store = task.store(storeName);
    const foreignKeys = task.codec(serdes.foreignKey);
    const primaryKeys = task.codec(serdes.primaryKey);

    function* notifyAll(record: StreamRecord): Steps {
      const prefix = withLengthPrefix(foreignKeys.encode(record.key));
      const foreignValue = (record.value as Change).newValue;
      for (const row of store.scan({ from: prefix })) {
        if (!row.key.startsWith(prefix)) return;
        const subscription = store.values.decode(row.value) as Subscription;
        yield forward(
          deriveRecord(record, primaryKeys.decode(subscription.primaryKey), {
            ...subscription,
            foreignValue,
          }),
        );
      }
    }

    return (record) => inSteps(record, notifyAll(record));
  };

  /** Joins a response with its left row. */
  readonly resolve: NodeFactory = (context) => {
    const { kind, joiner, left } = this.#options;
    const subscriber = this.#subscribers.get(context.task)!;
    const get = left(context, "forwarded");
    return (record) => {
      const { key } = record;
      const { foreignValue } = record.value as SubscriptionResponse;
      const value = get(key)?.value ?? null;
      const isUnmatched = kind === "join" && foreignValue === null;

      const responseStatus = subscriber.classifyResponse(record, value);
      if (responseStatus === "current") {
        const joined = isUnmatched || value === null ? null : joiner(value, foreignValue, key);
        return context.forward(deriveRecord(record, key, joined));
      }

      context.drop(record);
      if (responseStatus === "redundant") return;
      if (!subscriber.resubscribe(record, value)) context.forward(deriveRecord(record, key, null));
    };
  };
}

/** The partitioner that returns a response to the task that subscribed. */
export const responsePartitioner: UserFunction<number> = (_topic, _key, response, count) => {
  const { primaryPartition, primaryKey } = response as Subscription;
  return primaryPartition ?? partitionOf(bufferOf(primaryKey), count as number);
};

type HashedRow = Pick<Subscription, "primaryKey" | "hash">;
type Send = (foreignKey: unknown, instruction: Instruction) => void;

/** Sends the subscriptions of one task. */
export class Subscriber {
  readonly #options: ForeignKeyJoinOptions;
  readonly #context: NodeContext;
  readonly #primaryKeys: Codec;
  readonly #foreignKeys: Codec;
  readonly #values: Codec;
  readonly #sent = new SentSubscriptions();

  constructor(options: ForeignKeyJoinOptions, context: NodeContext) {
    this.#options = options;
    this.#context = context;
    this.#primaryKeys = context.task.codec(options.serdes.primaryKey);
    this.#foreignKeys = context.task.codec(options.serdes.foreignKey);
    this.#values = context.task.codec(options.serdes.leftValue);
  }

  readonly process: Process = (record) => {
    const { newValue, oldValue } = record.value as Change;
    if ((newValue ?? oldValue) === null) return;
    const isLeftJoin = this.#options.kind === "leftJoin";
    const oldKey = this.#oldForeignKeyOf(record, oldValue);
    const primaryKey = this.#primaryKeys.encode(record.key);
    const hash = this.#hashOf(newValue);
    const send = this.#sender(record, { primaryKey, hash });

    // A new row has no earlier responses, unless it was just deleted.
    if (oldValue !== null || this.#sent.get(primaryKey) !== undefined)
      this.#sent.set(primaryKey, {
        hash,
        isResponseCertain: false,
        timestamp: -1,
        mayRepeat: false,
      });

    let newKey: unknown;
    try {
      newKey = this.#foreignKeyOf(record, newValue);
    } catch (error) {
      // No later record has the old foreign key, so its subscription must end now.
      this.#context.fail(record, error);
      if (oldKey !== null) send(oldKey, isLeftJoin ? "unsubscribe" : "unsubscribeAndRespond");
      return;
    }

    if (newKey !== null || isLeftJoin) return this.#moveSubscription(send, oldKey, newKey);
    if (newValue !== null) this.#context.drop(record, "its foreign key is null");
    if (oldKey !== null) send(oldKey, "unsubscribeAndRespond");
  };

  /** Classifies a response to a row. After a "doubtful" one, the row must resubscribe. */
  classifyResponse(record: StreamRecord, value: unknown): "current" | "redundant" | "doubtful" {
    const { hash, foreignValue, checksum } = record.value as SubscriptionResponse;
    const primaryKey = this.#primaryKeys.encode(record.key);
    const sent = this.#sent.get(primaryKey);
    if (sent === undefined) return hash === this.#hashOf(value) ? "current" : "doubtful";
    if (hash !== sent.hash)
      return foreignValue !== null || sent.isResponseCertain ? "redundant" : "doubtful";

    // A later timestamp shows that the foreign row was written again with the same value.
    const isRepeat =
      sent.mayRepeat && checksum === sent.checksum && record.timestamp <= sent.timestamp;
    if (isRepeat) sent.mayRepeat = false;
    sent.checksum = checksum;
    sent.timestamp = Math.max(sent.timestamp, record.timestamp);
    this.#sent.set(primaryKey, sent);

    return isRepeat ? "redundant" : "current";
  }

  /** Requests a response for a row's current value. Returns false to delete its result instead. */
  resubscribe(record: StreamRecord, value: unknown): boolean {
    const isLeftJoin = this.#options.kind === "leftJoin";
    let foreignKey: unknown;
    try {
      foreignKey = this.#foreignKeyOf(record, value);
    } catch {
      // As when the value was new and was reported, a left join keeps its previous result.
      return isLeftJoin;
    }
    if (value === null || (foreignKey === null && !isLeftJoin)) return false;

    const primaryKey = this.#primaryKeys.encode(record.key);
    const sent = this.#sent.get(primaryKey);
    const hash = sent?.hash ?? this.#hashOf(value);
    const timestamp = Math.max(record.timestamp, sent?.timestamp ?? -1);

    // If it were evicted, a value that never serializes the same way would resubscribe endlessly.
    this.#sent.pin(primaryKey, {
      ...sent,
      hash,
      isResponseCertain: true,
      timestamp,
      mayRepeat: true,
    });
    this.#sender(record, { primaryKey, hash })(foreignKey, "subscribeAndRespond");
    return true;
  }

  #hashOf(value: unknown): Bytes | null {
    return value === null ? null : murmur3(this.#values.encode(value));
  }

  #moveSubscription(send: Send, oldKey: unknown, newKey: unknown): void {
    const keys = this.#foreignKeys;
    const hasMoved =
      oldKey !== null && (newKey === null || keys.encode(oldKey) !== keys.encode(newKey));
    if (hasMoved) send(oldKey, "unsubscribe");
    send(
      newKey,
      hasMoved || this.#options.kind === "leftJoin" ? "subscribeAndRespond" : "subscribe",
    );
  }

  #foreignKeyOf({ key }: StreamRecord, value: unknown): unknown {
    return value === null ? null : (this.#options.extractor(value, key) ?? null);
  }

  /** A value that failed was reported when it was new, and must not fail the row's next record. */
  #oldForeignKeyOf(record: StreamRecord, value: unknown): unknown {
    try {
      return this.#foreignKeyOf(record, value);
    } catch {
      return null;
    }
  }

  #sender(record: StreamRecord, { primaryKey, hash }: HashedRow): Send {
    const { task, forward } = this.#context;
    return (foreignKey, instruction) => {
      const sent = this.#sent.get(primaryKey);
      if (sent !== undefined) sent.isResponseCertain = instruction.endsWith("AndRespond");

      forward(
        deriveRecord(record, foreignKey, {
          instruction,
          hash,
          primaryKey,
          primaryPartition: task.partition,
        }),
      );
    };
  }
}
