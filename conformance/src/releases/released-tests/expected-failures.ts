import type { ExpectedFailure } from "./check-results.ts";

const LOOKUP_OUTAGE = "an outage outlasts the transaction timeout and the poll interval";

/**
 * The failures by the release's commit. Only those of the last release apply. Never list a failure
 * that breaks a correct program.
 */
export const EXPECTED_FAILURES: Readonly<Record<string, readonly ExpectedFailure[]>> = {
  "18a574df": [
    {
      file: "packages/listener/test/transactional-copiers.test.ts",
      name: "listeners copy a topic exactly once under faults, with transaction.version 1, one by one",
      error: /No seed had both a power loss and a killed process/,
      corrected:
        "A lease could outlast the session after a long join. The heartbeat that prevents this " +
        "changes which faults the seeds meet. Every copy is still exact.",
    },
    ...[
      [
        "listener/test/failure-logs",
        "an outage logs 20 failures a minute and a summary, and emits every event",
      ],
      [
        "streams/test/listeners",
        "the state listener receives a failure, and its own errors are only logged",
      ],
      ["streams/test/lookup-outages", `stateless: ${LOOKUP_OUTAGE}`],
      ["streams/test/lookup-outages", `counted: ${LOOKUP_OUTAGE}`],
    ].map(([file, name]) => ({
      file: `packages/${file}.test.ts`,
      name: name!,
      error: /Stack trace \(logged once\)/,
      corrected: "The log had no stack trace. The first message about an error now ends with it.",
    })),
    ...[64, 0].map((limit) => ({
      file: "packages/listener/test/small-metadata-limit.test.ts",
      name: `a broker with offset.metadata.max.bytes=${limit} gets the ranges that fit, with one warning`,
      error: /2 !== 1/,
      corrected:
        "The log had no stack trace. The test counts the messages that contain 'metadata', " +
        "which now include a trace with the name of its own file.",
    })),
    {
      file: "packages/listener/test/telemetry.slow.cluster.test.ts",
      name: "gauges report a listener's load without keys, and zero after it has stopped",
      error: /\+ +'naru\.listener\.lag /,
      corrected: "The test lists every gauge, and naru.listener.lag is new.",
    },
    {
      file: "packages/listener/test/telemetry.slow.cluster.test.ts",
      name: "metrics report the isolated keys and the bytes that were read again, without keys",
      error: /'isolating',\n\+ +\d{3,}\n- +\d{3,}\n/,
      corrected:
        "The test compares a counter with a state that it reads later. Virtual time advances " +
        "during the flush, and a fetch can now complete in between.",
      isIntermittent: true,
    },
    {
      file: "packages/runtime/src/is-error.test.ts",
      name: "the description of a huge error is bounded",
      error: /- +16384/,
      corrected: "A long message displaced every frame of its stack trace, and is now shortened.",
    },
  ],
};
