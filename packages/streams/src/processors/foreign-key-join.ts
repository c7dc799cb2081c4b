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
 * A hash also changes when a deployment changes a serde or a function. Unlike in Java, the row of a
 * dropped response therefore resubscribes, unless it still awaits a newer response. The response to
 * a resubscription is accepted by the hash that was sent, so the exchange ends even if a value
 * never serializes the same way twice.
 *
 * A response does not contain its foreign key, so a changed extractor is not detected.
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

/** Maximum subscriptions that a task tracks. Beyond it, a stale response can repeat a result. */
const AWAITED_COUNT_MAX = 50_000;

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

      if (subscriber.accept(key, value, hash)) {
        const joined = isUnmatched || value === null ? null : joiner(value, foreignValue, key);
        return context.forward(derive(record, key, joined));
      }

      context.drop(record);
      // A stale deletion cannot wait, because a newer value without a match gets no response.
      if (!isUnmatched && subscriber.awaitsResponse(key)) return;
      if (!subscriber.resubscribe(record, value)) context.forward(derive(record, key, null));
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
  /** The hash of each changed row, until its response arrives. An inner join may get none. */
  readonly #awaited = new Map<Bytes, Bytes | null>();
  /** The hash of each resubscribed row, until its response arrives or the row changes. */
  readonly #resubscribed = new Map<Bytes, Bytes | null>();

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

    this.#resubscribed.delete(primaryKey);
    this.#awaitResponse({ primaryKey, hash }, oldValue);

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

  /** Records the arrival of a response, and returns whether it is for the row's current value. */
  accept(key: unknown, value: unknown, hash: Bytes | null): boolean {
    const primaryKey = this.#primaryKeys.encode(key);
    if (hash === this.#awaited.get(primaryKey)) this.#awaited.delete(primaryKey);

    const isCurrent = hash === this.#resubscribed.get(primaryKey) || hash === this.#hashOf(value);
    if (isCurrent) this.#resubscribed.delete(primaryKey);
    return isCurrent;
  }

  awaitsResponse(key: unknown): boolean {
    return this.#awaited.has(this.#primaryKeys.encode(key));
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
    if (this.#resubscribed.has(primaryKey)) return true;

    const hash = this.#hashOf(value);
    this.#awaited.delete(primaryKey);
    this.#resubscribed.set(primaryKey, hash);
    this.#sender(record, { primaryKey, hash })(foreignKey, "subscribeAndRespond");
    return true;
  }

  #awaitResponse({ primaryKey, hash }: HashedRow, oldValue: unknown): void {
    // A new row has no earlier responses, unless it was just deleted.
    if (oldValue === null && !this.#awaited.has(primaryKey)) return;

    if (this.#awaited.size >= AWAITED_COUNT_MAX) this.#awaited.clear();
    this.#awaited.set(primaryKey, hash);
  }

  #hashOf(value: unknown): Bytes | null {
    return value === null ? null : murmur3(this.#values.encode(value));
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

  #sender(record: StreamRecord, { primaryKey, hash }: HashedRow): Send {
    const { task, forward } = this.#context;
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
