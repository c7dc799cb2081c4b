import type { ExpectedFailure } from "./check-results.ts";

const HAS_CODE = {
  error: /\[NARU_CONFIGURATION\]/,
  corrected: "A warning had no code. Its code now follows the same text.",
};
const NAMES_LISTENER = {
  error: /recovered\. \(listener g\)/,
  corrected: "A message did not name its listener. The id now follows the same text.",
};

/** Never list a failure that breaks a correct program. Empty the list after each release. */
export const EXPECTED_FAILURES: readonly ExpectedFailure[] = [
  {
    file: "packages/listener/test/state.test.ts",
    name: "state() reflects a start, a rejected record, a resume and a stop",
    error: /isConnected/,
    corrected: "The state showed no outage and no stuck partition. It has two more fields.",
  },
  {
    file: "packages/kafkajs/test/acks-zero.test.ts",
    name: "a size probe neither rejects nor duplicates acks=0 sends",
    error: /deep-equal/,
    corrected:
      "Concurrent acks=0 sends shared an acks=1 request. They now always use acks=0 requests.",
  },
  {
    file: "packages/broker/test/operator-mistakes.test.ts",
    name: "a start reports a static setting that a dynamic value overrides",
    ...HAS_CODE,
  },
  {
    file: "packages/client/src/config/from-spring.test.ts",
    name: "logs a warning for each setting that has no effect",
    ...HAS_CODE,
  },
  {
    file: "packages/kafkajs/test/admin-offsets.test.ts",
    name: "a reset to the latest offset warns that fromBeginning overrides it",
    error: /Offset -1/,
    corrected: "A default resetOffsets logged a warning. It now logs none.",
  },
  {
    file: "packages/listener/src/settings/read-listener.test.ts",
    name: "spring.kafka settings are the defaults for options that a listener does not set",
    ...HAS_CODE,
  },
  {
    file: "packages/listener/test/lasting-failures.test.ts",
    name: '"could not be written" and its recovery are logged once with {"retryableTopic":{"attempts":1}}',
    ...NAMES_LISTENER,
  },
  {
    file: "packages/listener/test/lasting-failures.test.ts",
    name: '"was aborted" and its recovery are logged once with {"transactional":true}',
    ...NAMES_LISTENER,
  },
  {
    file: "packages/listener/test/lasting-failures.test.ts",
    name: '"transaction commit.*\\n.*was aborted" and its recovery are logged once with {"transactional":true}',
    ...NAMES_LISTENER,
  },
  {
    file: "packages/listener/test/lasting-failures.test.ts",
    name: '"until the serde" and its recovery are logged once with {}',
    ...NAMES_LISTENER,
  },
  {
    file: "packages/listener/test/lasting-failures.test.ts",
    name: '"until the serde" and its recovery are logged once with {"batch":true}',
    ...NAMES_LISTENER,
  },
  {
    file: "packages/testing/test/expired-records.test.ts",
    name: "records that are past their retention time emit one warning by default",
    error: /0 !== 1/,
    corrected: "An old timestamp warned on arrival. It now warns when its record is deleted.",
  },
  {
    file: "packages/testing/test/test-broker.cluster.test.ts",
    name: "startBroker warns about unknown options and keys, with or without a logger",
    ...HAS_CODE,
  },
];
