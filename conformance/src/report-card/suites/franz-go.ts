import type { ThirdPartySuite } from "../third-party-suite.ts";
import { GoTests } from "../go-tests.ts";

const version = "1.22.4";
const tests = new GoTests({
  module: "github.com/twmb/franz-go",
  version,
  packages: ["pkg/kgo"],
  brokerUsePattern: /newTestClient\(|tmpTopic\w*\(/,
});
const [user, password] = ["tester", "of-franz-go"];

const common = {
  title: "franz-go",
  version,
  source: "its Go module",
  needs: [tests],
  concurrency: 3,
  leftOut: [
    "`TestOAuthAuth` is skipped because it uses unsigned tokens, which Naru rejects.",
    "The `kadm` module has no tests that use a broker.",
    "The tests that copy records between topics use 50,000 records instead of 500,000.",
  ],
  listTests: async () => tests.list(),
} satisfies Partial<ThirdPartySuite>;

/** franz-go's tests use unique topics and groups, so they can run concurrently. */
export const franzGo: ThirdPartySuite = {
  ...common,
  name: "franz-go",
  // The regex test has a race: it stops after any two topics, and one can be __consumer_offsets.
  // The other excluded tests are too slow for CI.
  inCi: /^(?!Test(GroupETL|ShareGroupETL|TxnEtl|Client_Produce|848RegexBrokerResolves)$)/,
  arrangement: {
    nodeIds: [1],
    listeners: { PLAINTEXT: {}, SASL_PLAINTEXT: {} },
    users: { "SCRAM-SHA-256": { [user]: password } },
  },
  open: (brokers) => ({
    run: (test) =>
      tests.run(test, {
        KGO_SEEDS: brokers.bootstrap(),
        KGO_TEST_SCRAM_SEEDS: brokers.bootstrap("SASL_PLAINTEXT"),
        KGO_TEST_SCRAM: `${user}:${password}`,
        KGO_TEST_RF: "1",
        KGO_TEST_RECORDS: "50000",
      }),
  }),
};

/** Runs on three brokers, with TLS on all connections except those of the SCRAM tests. */
export const franzGoOnThree: ThirdPartySuite = {
  ...common,
  name: "franz-go-on-three",
  arrangement: {
    nodeIds: [1, 2, 3],
    listeners: { SSL: {}, SASL_PLAINTEXT: {} },
    users: { "SCRAM-SHA-512": { [user]: password } },
    hasAcls: true,
    settings: { "min.insync.replicas": 2 },
  },
  open: (brokers) => ({
    run: (test) =>
      tests.run(test, {
        KGO_SEEDS: brokers.bootstrap("SSL"),
        KGO_TEST_SCRAM_SEEDS: brokers.bootstrap("SASL_PLAINTEXT"),
        KGO_TEST_TLS: `ca:${brokers.keys.fileOf("ca.crt")}`,
        KGO_TEST_SCRAM: `${user}:${password}:512`,
        KGO_TEST_RECORDS: "50000",
      }),
  }),
};
