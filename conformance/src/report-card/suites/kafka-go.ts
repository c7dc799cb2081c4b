import { kafkaVersion } from "@naru/harness/apache-kafka/installation";
import type { ThirdPartySuite } from "../third-party-suite.ts";
import { GoTests } from "../go-tests.ts";

const version = "0.4.51";
const tests = new GoTests({
  module: "github.com/segmentio/kafka-go",
  version,
  packages: [".", "compress", "sasl"],
  skip: "TestReaderConsumerGroup/(commits_on_close|verify_offset_committed)",
  brokerUsePattern: /:909[23]"|newLocalClient\w*\(|createTopic\(/,
});

/** kafka-go's tests hard-code their ports, users and passwords. */
export const kafkaGo: ThirdPartySuite = {
  name: "kafka-go",
  title: "kafka-go",
  version,
  source: "its Go module",
  needs: [tests],
  concurrency: 3,
  arrangement: {
    nodeIds: [1],
    listeners: { PLAINTEXT: { port: () => 9092 }, SASL_PLAINTEXT: { port: () => 9093 } },
    users: {
      PLAIN: { adminplain: "admin-secret" },
      "SCRAM-SHA-256": { adminscram256: "admin-secret-256" },
      "SCRAM-SHA-512": { adminscram512: "admin-secret-512" },
    },
    hasAcls: true,
    // Some tests create their topic during the initial rebalance delay.
    settings: { "message.max.bytes": 200_000_000, "group.initial.rebalance.delay.ms": 3_000 },
  },
  leftOut: [
    "Three subtests of `TestReaderConsumerGroup` share a function that panics on both brokers and aborts the other subtests.",
    "Six tests, including four transaction tests, are skipped on all 4.x brokers.",
  ],
  listTests: async () => tests.list(),
  open: () => ({ run: (test) => tests.run(test, { KAFKA_VERSION: kafkaVersion }) }),
};
