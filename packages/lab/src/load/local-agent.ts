import type { Consumer, ConsumerRecord, Kafka, Producer } from "@naru/client";
import { type Histogram, toError, type Runtime } from "@naru/runtime";
import { connect } from "../cluster/access.ts";
import { consume } from "./consume.ts";
import type {
  ConsumerSpec,
  Latencies,
  LoadAgent,
  LoadCounts,
  LoadSpec,
  Pace,
  ProcessUsage,
  Span,
} from "./load-agent.ts";
import { LoadMeter } from "./load-meter.ts";
import { LoadSender } from "./load-sender.ts";

/** Time for consumers to commit and to leave their groups. */
const LEAVE_TIMEOUT_MS = 2_000;

export interface AgentHost {
  readonly runtime: Runtime;
  /** Returns fractional milliseconds since the epoch, from a clock that all agents share. */
  readonly nowMs: () => number;
  readonly usage?: () => ProcessUsage;
}

/** The agent's state between `open` and `close`. */
interface Session {
  readonly spec: LoadSpec;
  readonly meter: LoadMeter;
  readonly closeAbort: AbortController;
  readonly producerClient: Kafka;
  readonly consumerClient: Kafka;
  readonly producers: Producer[];
  readonly consumers: Consumer[];
  sender?: LoadSender;
  failure?: Error;
}

/** A load agent that runs on the calling thread. */
export class LocalAgent implements LoadAgent {
  readonly #host: AgentHost;
  #session: Session | undefined;

  constructor(host: AgentHost) {
    this.#host = host;
  }

  async open(spec: LoadSpec): Promise<void> {
    const { access, settings } = spec;
    const cluster = { access, runtime: this.#host.runtime };
    const producerClient = connect(cluster, { side: "producer", settings });
    const session: Session = {
      spec,
      meter: new LoadMeter(),
      closeAbort: new AbortController(),
      producerClient,
      consumerClient: connect(cluster, { side: "consumer", settings }),
      producers: spec.producers.map(() => producerClient.producer()),
      consumers: [],
    };
    this.#session = session;
    for (const consumer of spec.consumers) {
      this.#runConsumer(session, consumer).catch(
        (error: unknown) => (session.failure ??= toError(error)),
      );
    }
  }

  async nowMs(): Promise<number> {
    return this.#host.nowMs();
  }

  async countOnly(span: Span): Promise<void> {
    this.#openSession.meter.countedSpan = span;
  }

  async begin(pace: Pace): Promise<void> {
    const session = this.#openSession;
    const { runtime, nowMs } = this.#host;
    session.sender = new LoadSender({ ...session, clock: runtime.clock, nowMs }, pace);
    void session.sender.run(session.closeAbort.signal);
  }

  async allow(recordCountMax: number): Promise<void> {
    const { sender } = this.#openSession;
    if (sender !== undefined) sender.recordCountMax = recordCountMax;
  }

  async pause(): Promise<void> {
    const { sender, consumers } = this.#openSession;
    if (sender !== undefined) sender.isPaused = true;
    for (const consumer of consumers) consumer.pause(...consumer.assignment());
  }

  async resume(): Promise<void> {
    const { sender, consumers } = this.#openSession;
    if (sender !== undefined) sender.isPaused = false;
    for (const consumer of consumers) consumer.resume(...consumer.paused());
  }

  async counts(): Promise<LoadCounts> {
    const { meter, failure } = this.#openSession;
    if (failure !== undefined) throw failure;
    return { ...meter.counts, usage: this.#host.usage?.() };
  }

  async takeLatencies(): Promise<Latencies<Histogram>> {
    return this.#openSession.meter.takeLatencies();
  }

  async close(): Promise<void> {
    const session = this.#session;
    this.#session = undefined;
    session?.closeAbort.abort();
    await session?.producerClient.close({ timeoutMs: 0 });
    await session?.consumerClient.close({ timeoutMs: LEAVE_TIMEOUT_MS });
  }

  get #openSession(): Session {
    if (this.#session === undefined) throw new TypeError("the load agent is not open.");
    return this.#session;
  }

  async #runConsumer(
    session: Session,
    { topic, groupId, partitions }: ConsumerSpec,
  ): Promise<void> {
    const consumer = session.consumerClient.consumer({
      groupId,
      autoOffsetReset: "earliest",
      allowAutoCreateTopics: false,
    });
    session.consumers.push(consumer);
    if (partitions === undefined) consumer.subscribe([topic]);
    else await consumer.assign(partitions.map((partition) => ({ topic, partition })));
    const { runtime, nowMs } = this.#host;
    await consume(consumer, { settings: session.spec.settings, clock: runtime.clock }, (records) =>
      countReceived(records, session.meter, nowMs()),
    );
  }
}

function countReceived(records: readonly ConsumerRecord[], meter: LoadMeter, nowMs: number): void {
  const { counts, latencies } = meter;
  for (const { serializedKeySize, serializedValueSize, timestamp } of records) {
    if (serializedValueSize < 0) counts.markers += 1;
    else if (meter.isCounted(timestamp)) {
      counts.received += 1;
      counts.receivedBytes += serializedValueSize + Math.max(0, serializedKeySize);
      latencies.endToEnd.record(nowMs - timestamp);
    }
  }
}
