import type { SeededRandom } from "@naru/harness/seeded-random";
import type { BrokerPair } from "./broker-pair.ts";

/** A generator of request sequences. Each seed yields one sequence. */
export interface Scenario {
  readonly name: string;
  /** Generates one sequence from the random source, and sends it to both brokers. */
  run(pair: BrokerPair, random: SeededRandom, scope: TopicScope): Promise<void>;
}

/** The topic name prefix of a sequence, which isolates it from other seeds. */
export interface TopicScope {
  readonly topic: string;
}
