import { recordHeaders, type Kafka } from "@naru/client";
import type { Clock, Random } from "@naru/runtime";
import { simulatedRuntime } from "@naru/runtime/simulated";
import { Delivery, type RawRecord } from "./delivery/delivery.ts";
import { Emitter, type ListenerEvents } from "./events.ts";
import type { ListenerLogger } from "./listener-logger.ts";

/** The surroundings of one part of a listener: virtual time, and its logs and events as text. */
export class ListenerScene {
  readonly clock: Clock;
  readonly random: Random;
  readonly logger: ListenerLogger;
  readonly events: Emitter<ListenerEvents>;
  readonly #logs: string[] = [];
  readonly #emitted: object[] = [];

  private constructor({ clock, random }: { clock: Clock; random: Random }) {
    const at = (level: string) => (line: string) => void this.#logs.push(`${level} ${line}`);
    this.clock = clock;
    this.random = random;
    this.logger = {
      error: at("error"),
      warn: at("warn"),
      info: at("info"),
      debug: at("debug"),
      summarized: (level, _, line) => at(level)(`listener: ${line}`),
      failed: (level, line) => at(level)(`listener: ${line}`),
      flush: () => {},
    };
    this.events = new Emitter(this.logger);
    for (const name of ["failed", "retried", "dead", "lastDelivery"] as const) {
      this.events.on(name, ({ record, ...rest }) => {
        const error = "error" in rest && { error: rest.error.message };
        this.#emitted.push({ [name]: record.offset, ...rest, ...error });
      });
    }
  }

  /** Runs `program` from the monotonic time 1,000. */
  static run(program: (scene: ListenerScene) => Promise<void> | void): Promise<void> {
    const sim = simulatedRuntime({ seed: 1 });
    return sim.run(async () => {
      await sim.clock.after(1_000);
      await program(new ListenerScene(sim));
    });
  }

  /** Returns a client without a cluster. It can create only the given clients. */
  kafka(clients: Partial<Record<"admin" | "producer" | "defaults", unknown>> = {}): Kafka {
    const { clock, random, logger } = this;
    return { runtime: { clock, random }, logger, defaults: {}, ...clients } as unknown as Kafka;
  }

  /** Takes the log lines, each prefixed with its level. */
  logs(): string[] {
    return this.#logs.splice(0);
  }

  /** Takes the events, such as `{ dead: offset, error: message, topic }`. */
  emitted(): object[] {
    return this.#emitted.splice(0);
  }
}

/** Returns a record of `orders-1`, by default at offset 7. */
export function recordOf(fields: Partial<RawRecord> = {}): RawRecord {
  const raw = { key: Buffer.from("k"), value: Buffer.from("value") };
  return {
    topic: "orders",
    partition: 1,
    offset: 7,
    leaderEpoch: 0,
    timestamp: 0,
    timestampType: "CreateTime",
    headers: recordHeaders([]),
    serializedKeySize: 1,
    serializedValueSize: 5,
    raw,
    ...raw,
    ...fields,
  };
}

/** Returns one delivery for all of these records. */
export function deliveryOf(...records: RawRecord[]): Delivery {
  return new Delivery(records[0]!, { records }, records.at(-1)!.offset + 1);
}

export function errorWithCode(code: string): Error {
  return Object.assign(new Error(code), { code });
}
