// A service with one listener on topic "t", and its log, on virtual time.
import { Kafka } from "@naru/client";
import { BROKER, withSimulatedBroker } from "@naru/harness/simulation/simulated-broker";
import {
  KafkaListeners,
  type Listener,
  type ListenerRecord,
  type TopicBatch,
} from "@naru/listener";
import { silentLogger, type Clock } from "@naru/runtime";

/** A batch listener passes an array and a batch instead. */
type AnyKindOfHandler = (
  message: string & string[],
  record: ListenerRecord & TopicBatch,
) => unknown;

export class LoggedService {
  /** The warnings and errors. */
  readonly lines: string[] = [];
  readonly operator: Kafka;
  readonly kafka: Kafka;
  readonly #clock: Clock;

  private constructor(operator: Kafka, runtime: Kafka["runtime"]) {
    const log = (line: string): void => void this.lines.push(line);
    const logger = { ...silentLogger, warn: log, error: log };
    this.operator = operator;
    this.kafka = new Kafka({ bootstrapServers: `${BROKER}:9092`, runtime, logger });
    this.#clock = runtime.clock;
  }

  static run(
    program: (service: LoggedService) => Promise<void>,
    partitionCount = 1,
  ): Promise<void> {
    const config = { "offsets.topic.num.partitions": 1, "group.initial.rebalance.delay.ms": 0 };
    return withSimulatedBroker(
      partitionCount,
      (sim, operator) => program(new LoggedService(operator, sim.node("app"))),
      { config },
    );
  }

  get nowMs(): number {
    return this.#clock.monotonicMs();
  }

  sleep(ms: number): Promise<void> {
    return this.#clock.after(ms);
  }

  /** Sends a record for each key, with the key as its value. */
  async send(keys: readonly string[], partition = 0): Promise<void> {
    await using producer = this.operator.producer();
    await producer.send(keys.map((key) => ({ topic: "t", partition, key, value: key })));
  }

  /** Starts a listener of any kind, which reads from the beginning. */
  async listen(options: object, handler: AnyKindOfHandler): Promise<Listener> {
    const { consumer, groupType } = options as { consumer?: object; groupType?: string };
    const start = groupType === "share" ? {} : { autoOffsetReset: "earliest" as const };
    const all = { groupId: "g", ...options, consumer: { ...start, ...consumer } };

    const listener = new KafkaListeners(this.kafka).listen("t", all, handler as never);
    await listener.start();
    return listener;
  }

  linesWith(text: string): string[] {
    return this.lines.filter((line) => line.includes(text));
  }
}

export function keysOf(count: number, keyAt: (index: number) => string = String): string[] {
  return Array.from({ length: count }, (_, index) => keyAt(index));
}

/** The kinds of listener, whose failures take different paths. */
export const LISTENER_KINDS = {
  "partition order": {},
  "key order": { ordering: "key", concurrency: 4 },
  batches: { batch: true },
  "key-ordered batches": { batch: true, ordering: "key", concurrency: 4 },
  "batches that fill": { batch: { maxRecords: 10, maxWaitMs: 50 } },
  transactions: { transactional: true },
  "a dead-letter topic": { deadLetterTopic: true },
  "retry topics": { retryableTopic: { attempts: 4 } },
  "batches and retry topics": { batch: true, retryableTopic: { attempts: 4 } },
  "a share group": { groupType: "share", retryableTopic: { attempts: 4 } },
  "batches of a share group": { groupType: "share", batch: true },
};
