import { apacheKafka } from "@naru/harness/prerequisites";
import { bothTargets, type Suite } from "../runner/suite.ts";
import { BothTools } from "./parity/both-tools.ts";
import { compareConsoleConsumers } from "./parity/console-consumer.ts";
import { compareConsoleProducers } from "./parity/console-producer.ts";

/** No initial rebalance delay, and one offsets partition for all groups. */
const settings = { "group.initial.rebalance.delay.ms": "0", "offsets.topic.num.partitions": "1" };

/** Checks that the console scripts in `bin` are drop-in replacements for Kafka's. */
export const consoleToolParity: Suite = {
  name: "console-tool-parity",
  about: "kafka-console-consumer.sh and kafka-console-producer.sh behave like Kafka's tools",
  targets: bothTargets,
  needs: [apacheKafka],
  limitMs: 400_000,
  checkLimitMs: 60_000,
  async run({ target, check }) {
    await using broker = await target.start({ settings });
    using both = new BothTools(broker);
    await compareConsoleConsumers(both, check);
    await compareConsoleProducers(both, check);
  },
};
