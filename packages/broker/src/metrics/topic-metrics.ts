import type { TopicImage } from "../metadata/topics-image.ts";
import { TopicCounters } from "../partition/topic-counters.ts";
import { labels, type Family, type Sample } from "./prometheus-text.ts";

type CounterName = Exclude<
  keyof TopicCounters,
  "recordAppend" | "idleFetchCount" | "startIdling" | "stopIdling"
>;
type Topic = Pick<TopicImage, "name" | "id">;

const helpTexts: Readonly<Record<CounterName, string>> = {
  messagesIn: "Records appended as the leader.",
  bytesIn: "Bytes of record batches appended as the leader.",
  bytesOut: "Bytes of record batches sent to consumers.",
  replicationBytesIn: "Bytes of record batches received from leaders.",
  replicationBytesOut: "Bytes of record batches sent to followers.",
  totalProduceRequests: "Appends, counted per partition.",
  failedProduceRequests: "Rejected appends, except for size, checksum and storage errors.",
  totalFetchRequests: "Fetches, counted per partition.",
  failedFetchRequests: "Fetches that could not read the log.",
  totalShareFetchRequests: "Share fetches, counted per partition.",
  failedShareFetchRequests: "Share fetches that failed on the leader.",
  totalShareAcknowledgementRequests: "Share acknowledgements, counted per partition.",
  failedShareAcknowledgementRequests: "Share acknowledgements that failed on the leader.",
};
const counterNames = Object.keys(helpTexts) as CounterName[];

interface Entry {
  readonly id: string;
  readonly labels: string;
  readonly counters: TopicCounters;
}

/** The counters of each topic, and their totals for the broker. */
export class TopicMetrics {
  readonly #byName = new Map<string, Entry>();
  /** Keeps the totals from decreasing when a topic is deleted. */
  readonly #deletedTopicTotals = new TopicCounters();

  countersOf({ name, id }: Topic): TopicCounters {
    const known = this.#byName.get(name);
    if (known?.id === id) return known.counters;
    if (known !== undefined) this.remove({ name, id: known.id });
    const counters = new TopicCounters();
    this.#byName.set(name, { id, labels: labels({ topic: name }), counters });
    return counters;
  }

  remove({ name, id }: Topic): void {
    const known = this.#byName.get(name);
    if (known?.id !== id) return;
    for (const counter of counterNames)
      this.#deletedTopicTotals[counter] += countOf(known.counters, counter);
    this.#byName.delete(name);
  }

  families(): Family[] {
    return counterNames.map((counter) => ({
      name: `kafka_server_brokertopicmetrics_${counter.toLowerCase()}_total`,
      help: helpTexts[counter],
      type: "counter",
      read: () => this.#samples(counter),
    }));
  }

  *#samples(counter: CounterName): Iterable<Sample> {
    const topics = [...this.#byName.values()];
    yield [
      "",
      topics.reduce(
        (sum, each) => sum + countOf(each.counters, counter),
        this.#deletedTopicTotals[counter],
      ),
    ];
    // Kafka reports replication only for the whole broker.
    if (counter.startsWith("replication")) return;
    for (const topic of topics) {
      // Most topics have no share group, and would add four idle series each.
      if (counter.includes("Share") && topic.counters.totalShareFetchRequests === 0) continue;
      yield [topic.labels, countOf(topic.counters, counter)];
    }
  }
}

function countOf(counters: TopicCounters, name: CounterName): number {
  return counters[name] + (name === "totalFetchRequests" ? counters.idleFetchCount() : 0);
}
