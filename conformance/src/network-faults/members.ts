import { type ConsumerRecord, Kafka } from "@naru/client";
import { javaArgs } from "@naru/harness/apache-kafka/installation";
import { RunningProcess } from "@naru/harness/processes";
import { KafkaListeners } from "@naru/listener";
import { type Logger, silentLogger } from "@naru/runtime";
import { handoverFile } from "../runner/java-programs.ts";
import type { Delivery } from "./history.ts";

/** The partition that every group consumes. */
export const INPUT = { topic: "orders", partition: 0 } as const;

/**
 * After a stale Metadata response, Java's consumer can wait for its next periodic refresh. The
 * default of five minutes exceeds a scenario's time to catch up.
 */
const JAVA_METADATA_MAX_AGE_MS = 60_000;

/** The settings that all groups and the streams application share. */
export interface ReaderOptions {
  /** Applies to Naru's client. */
  readonly metadataCrossCheck: boolean;
  /** Receives each line that a client logs. */
  readonly trace: (line: string) => void;
}

/** The settings of a member that differ from its client's defaults, and its event handlers. */
export interface MemberOptions {
  readonly bootstrapServers: string;
  readonly clientId: string;
  readonly groupId: string;
  readonly groupProtocol: "classic" | "consumer";
  readonly metadataMaxAgeMs: number;
  readonly metadataCrossCheck: boolean;
  /** Used only by the copier, which writes to the topic that is named after the group. */
  readonly transactionalId: string;
  readonly onRecord: (delivery: Delivery) => void;
  readonly onLog: (line: string) => void;
  readonly onError: (error: unknown) => void;
}

export interface Member {
  /** The member's client, if it is Naru's. */
  readonly kafka?: Kafka;
  /** Commits the member's offsets and leaves the group. */
  close(): Promise<void>;
}

export function deliveryOf({ offset, key, value }: ConsumerRecord): Delivery {
  const decoder = new TextDecoder();
  return { ...INPUT, offset, key: decoder.decode(key!), value: decoder.decode(value!) };
}

/** Returns a logger that passes on every line from the level `info` up. */
export function lineLogger(onLog: (line: string) => void): Logger {
  return {
    ...silentLogger,
    error: (line) => onLog(`ERROR ${line}`),
    warn: (line) => onLog(`WARN ${line}`),
    info: (line) => onLog(`INFO ${line}`),
  };
}

function connect(options: MemberOptions): Kafka {
  const { bootstrapServers, clientId, metadataMaxAgeMs, metadataCrossCheck } = options;
  const logger = lineLogger(options.onLog);
  return new Kafka({ bootstrapServers, clientId, metadataMaxAgeMs, metadataCrossCheck, logger });
}

export function startConsumer(options: MemberOptions): Member {
  const { groupId, groupProtocol, onRecord, onError } = options;
  const kafka = connect(options);
  const consumer = kafka.consumer({ topics: [INPUT.topic], groupId, groupProtocol });

  const consuming = consumer.forEach((record) => onRecord(deliveryOf(record))).catch(onError);

  const close = async (): Promise<void> => {
    consumer.stop();
    await consuming;
    await kafka.close();
  };
  return { kafka, close };
}

export function startListener(options: MemberOptions): Member {
  const { groupId, groupProtocol, onRecord, onError } = options;
  const kafka = connect(options);
  const listeners = new KafkaListeners(kafka);

  listeners.listen(INPUT.topic, { groupId, consumer: { groupProtocol } }, (value, record) =>
    onRecord({ ...INPUT, offset: record.offset, key: String(record.key), value }),
  );
  listeners.start().catch(onError);

  const close = async (): Promise<void> => {
    await listeners.close();
    await kafka.close();
  };
  return { kafka, close };
}

/** Copies each batch in a transaction. A record counts as delivered when that has committed. */
export function startCopier(options: MemberOptions): Member {
  const { groupId, groupProtocol, transactionalId, onRecord, onError } = options;
  const kafka = connect(options);
  const producer = kafka.producer({ transactionalId });
  const topics = [INPUT.topic];
  const consumer = kafka.consumer({ topics, groupId, groupProtocol, enableAutoCommit: false });

  const copy = async (): Promise<void> => {
    for await (const batch of consumer.batches()) {
      const copies = batch.records.map(({ key, value }) => ({ topic: groupId, key, value }));
      const isCommitted = await producer.transaction(batch, (tx) => tx.send(copies));
      if (isCommitted) for (const record of batch.records) onRecord(deliveryOf(record));
    }
  };
  const copying = copy().catch(onError);

  const close = async (): Promise<void> => {
    consumer.stop();
    await copying;
    await kafka.close();
  };
  return { kafka, close };
}

/** A JVM that runs members with Java's consumer. Handover.java defines its input and output. */
export class JavaMembers implements Disposable {
  readonly #members = new Map<string, { options: MemberOptions; onClosed: () => void }>();
  // Java logs an offset reset at INFO.
  readonly #jvm = new RunningProcess("java", javaArgs([handoverFile], { logLevel: "INFO" }), {
    onLine: (line, stream) => (stream === "stdout" ? this.#onEvent(line) : this.#onLog(line)),
  });

  start(options: MemberOptions): Member {
    const { clientId } = options;
    const closed = Promise.withResolvers<void>();
    this.#members.set(clientId, { options, onClosed: closed.resolve });

    const settings = [
      `bootstrap.servers=${options.bootstrapServers}`,
      `client.id=${clientId}`,
      `group.id=${options.groupId}`,
      `group.protocol=${options.groupProtocol}`,
      `metadata.max.age.ms=${Math.min(options.metadataMaxAgeMs, JAVA_METADATA_MAX_AGE_MS)}`,
    ];
    this.#jvm.write(`start ${clientId} ${INPUT.topic} ${settings.join(" ")}\n`);

    const close = async (): Promise<void> => {
      this.#jvm.write(`close ${clientId}\n`);
      await Promise.race([closed.promise, this.#jvm.exited]);
    };
    return { close };
  }

  [Symbol.dispose](): void {
    this.#jvm.signal("SIGKILL");
  }

  #onEvent(line: string): void {
    const [clientId = "", event, offset, key = "", value = ""] = line.split(" ");
    const member = this.#members.get(clientId);

    if (event === "record")
      member?.options.onRecord({ ...INPUT, offset: Number(offset), key, value });
    else if (event === "closed") member?.onClosed();
    else member?.options.onError(line);
  }

  #onLog(line: string): void {
    const clientId = /clientId=([\w-]+)/.exec(line)?.[1] ?? "";
    this.#members.get(clientId)?.options.onLog(line);
  }
}
