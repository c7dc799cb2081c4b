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
 */
import { bufferOf, partitionOf, sized, type Bytes } from "../bytes/bytes.ts";
import type { Codec, EmbeddedSerde } from "../bytes/codec.ts";
import { murmur3 } from "../bytes/murmur3.ts";
import type {
  Instruction,
  Subscription,
  SubscriptionResponse,
} from "../bytes/subscription-serdes.ts";
import type { Steps } from "../state/steps.ts";
import { derive, type Change, type StreamRecord } from "../stream-record.ts";
import type {
  Lookup,
  NodeContext,
  NodeFactory,
  Process,
  TaskContext,
  UserFunction,
} from "./node-context.ts";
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
        const key = sized(foreignKeys.encode(record.key)) + subscription.primaryKey;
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
        derive(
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
      const prefix = sized(foreignKeys.encode(record.key));
      const foreignValue = (record.value as Change).newValue;
      for (const row of store.scan({ from: prefix })) {
        if (!row.key.startsWith(prefix)) return;
        const subscription = store.values.decode(row.value) as Subscription;
        yield forward(
          derive(record, primaryKeys.decode(subscription.primaryKey), {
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
      const { hash, foreignValue } = record.value as SubscriptionResponse;
      const value = get(key)?.value ?? null;
      const isUnmatched = kind === "join" && foreignValue === null;

      if (hash === subscriber.hashOf(value)) {
        subscriber.forget(key);
        const joined = isUnmatched || value === null ? null : joiner(value, foreignValue, key);
        return context.forward(derive(record, key, joined));
      }

      // Unlike Java, recover a stale deletion. A newer value without a match gets no response, so
      // the old result would remain permanently.
      context.drop(record);
      if (isUnmatched && !subscriber.resubscribe(record, value))
        context.forward(derive(record, key, null));
    };
  };
}

/** The partitioner that returns a response to the task that subscribed. */
export const responsePartitioner: UserFunction<number> = (_topic, _key, response, count) => {
  const { primaryPartition, primaryKey } = response as Subscription;
  return primaryPartition ?? partitionOf(bufferOf(primaryKey), count as number);
};

type Send = (foreignKey: unknown, instruction: Instruction) => void;

/** Sends the subscriptions of one task. */
export class Subscriber {
  readonly #options: ForeignKeyJoinOptions;
  readonly #context: NodeContext;
  readonly #primaryKeys: Codec;
  readonly #foreignKeys: Codec;
  readonly #values: Codec;
  /** The rows that await a repeated subscription. Prevents a loop if hashes never match. */
  readonly #resubscribed = new Set<Bytes>();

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
    const send = this.#sender(record, newValue);
    this.forget(record.key);

    let newKey: unknown;
    try {
      newKey = this.#foreignKeyOf(record, newValue);
    } catch (error) {
      // No later record has the old foreign key, so its subscription must end now.
      this.#context.fail(record, error);
      if (oldKey !== null) send(oldKey, isLeftJoin ? "unsubscribe" : "unsubscribeAndRespond");
      return;
    }

    if (newKey !== null || isLeftJoin) return this.#move(send, oldKey, newKey);
    if (newValue !== null) this.#context.drop(record, "its foreign key is null");
    if (oldKey !== null) send(oldKey, "unsubscribeAndRespond");
  };

  hashOf(value: unknown): Bytes | null {
    return value === null ? null : murmur3(this.#values.encode(value));
  }

  /** Requests a response for a row's current value. Returns false if it has no foreign key. */
  resubscribe(record: StreamRecord, value: unknown): boolean {
    const foreignKey = this.#oldForeignKeyOf(record, value);
    if (foreignKey === null) return false;

    const primaryKey = this.#primaryKeys.encode(record.key);
    if (!this.#resubscribed.has(primaryKey))
      this.#sender(record, value)(foreignKey, "subscribeAndRespond");
    this.#resubscribed.add(primaryKey);
    return true;
  }

  /** Allows a row to resubscribe again. */
  forget(key: unknown): void {
    if (this.#resubscribed.size > 0) this.#resubscribed.delete(this.#primaryKeys.encode(key));
  }

  #move(send: Send, oldKey: unknown, newKey: unknown): void {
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

  #sender(record: StreamRecord, value: unknown): Send {
    const { task, forward } = this.#context;
    const hash = this.hashOf(value);
    const primaryKey = this.#primaryKeys.encode(record.key);
    return (foreignKey, instruction) =>
      forward(
        derive(record, foreignKey, {
          instruction,
          hash,
          primaryKey,
          primaryPartition: task.partition,
        }),
      );
  }
}
