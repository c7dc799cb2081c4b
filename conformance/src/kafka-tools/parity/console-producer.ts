import assert from "node:assert/strict";
import { until } from "@naru/harness/waiting";
import { WireConnection } from "@naru/harness/wire/connection";
import { createTopic, readAll } from "@naru/harness/wire/topic";
import type { Check } from "../../runner/suite.ts";
import { lineOf } from "../../storage/sample-batches.ts";
import type { BothTools } from "./both-tools.ts";

const TOOL = "kafka-console-producer";
const APPEND_WAIT_MS = 3_000;
const KEY = "--reader-property parse.key=true";
const HEADERS = "--reader-property parse.headers=true";
const LENIENT = "--reader-property ignore.error=true --reader-property null.marker=NULL";

/** Pairs of producer arguments and standard input. */
const produceCases: readonly (readonly [argLine: string, input: string])[] = [
  ["", "one\r\ntwo\rthree\n\nlast"],
  ["", ""],
  ["", "나루 \u{1f6f6}\n"],
  ["--sync", "a\nb\n"],
  ["--compression-codec", "a\n"],
  ["--compression-codec zstd --batch-size 1 --timeout 1", "a\nb\nc\n"],
  ["--compression-codec lz4 --request-required-acks 1", "a\n"],
  ["--compression-codec snappy --request-required-acks 0", "a\n"],
  [KEY, "k\tv\tw\n\tx\n"],
  [`${KEY} --reader-property key.separator=::`, "k::v:w\n"],
  [KEY, "k\tv\nwrong\nk2\tv2\n"],
  [`${KEY} ${LENIENT}`, "k\tv\nonly\nNULL\tNULL\n"],
  [HEADERS, "h:v\tx\nh:v,wrong\tx\n"],
  [HEADERS, "wrong\n"],
  [
    `${KEY} ${HEADERS} ${LENIENT}`,
    "h1:v1,h2\tk\tv\nh1:v1,,\tk\tv\nNULL\tk\tv\nh:NULL\tk\tv\n\tk\tv\nh1:,h2:x:y\tk\tv\nzz\tv",
  ],
  [`${HEADERS} --reader-property null.marker=NULL`, "NULL:v\tx\n"],
  [
    `${HEADERS} --reader-property headers.separator=[,+] --reader-property headers.key.separator==`,
    "a=b+c=d\tx\n",
  ],
  ["--property parse.key=true --producer-property linger.ms=3", "k\tv\n"],
  ["--max-partition-memory-bytes 100 --batch-size 200 --max-memory-bytes 1000000", "a\n"],
  ["--message-send-max-retries 1 --retry-backoff-ms 10 --request-timeout-ms 5000", "a\n"],
  ["--metadata-expiry-ms 1000 --max-block-ms 5000 --socket-buffer-size 1000", "a\n"],
];

const invalidArgs: readonly string[] = [
  "",
  "--topic t --request-required-acks 5",
  "--topic t --compression-codec foo",
  "--topic t --line-reader foo.Bar",
  "--topic t --batch-size x",
  "--topic t --reader-property headers.delimiter=,",
  "--topic t --reader-property null.marker=:",
  "--topic t --property a=b --reader-property a=b",
  "--topic t --producer-property a=b --command-property a=b",
  "--topic t --producer.config a --command-config a",
  "--topic t --producer.config /nowhere/at/all",
  "--topic t --bogus",
  "--version",
];

/** Compares bin/kafka-console-producer.sh with Kafka's tool. Each writes to a separate topic. */
export async function compareConsoleProducers(both: BothTools, check: Check): Promise<void> {
  using connection = await WireConnection.open(both.broker);
  for (const [index, [argLine, input]] of produceCases.entries()) {
    await check(`${TOOL} ${argLine}: ${JSON.stringify(input)}`, async () => {
      const argsFor = (topic: string): string[] => `--topic ${topic} ${argLine}`.trim().split(" ");
      const topics = { kafka: `theirs-${index}`, naru: `ours-${index}` };
      for (const topic of Object.values(topics)) await createTopic(connection, topic);
      const [expected, actual] = await Promise.all([
        both.runKafka(TOOL, argsFor(topics.kafka), input),
        both.runNaru(TOOL, argsFor(topics.naru), input),
      ]);
      assert.deepEqual(
        [actual.code, actual.stdout],
        [expected.code, expected.stdout],
        actual.stderr,
      );
      // With acks=0, a tool may exit before its records are appended.
      await until("the same records", APPEND_WAIT_MS, async () => {
        const written = await dumpTopic(connection, topics.naru);
        assert.deepEqual(written, await dumpTopic(connection, topics.kafka));
        return true;
      });
    });
  }
  for (const argLine of invalidArgs) {
    await check(`${TOOL} ${argLine}: rejected`, () =>
      both.assertSameOutput(TOOL, argLine === "" ? [] : argLine.split(" "), { input: "x\n" }),
    );
  }
  await check(`${TOOL} reports keyless records on a compacted topic as Kafka does`, async () => {
    const create = "--create --topic compacted --config cleanup.policy=compact".split(" ");
    assert.equal((await both.runNaru("kafka-topics", create)).code, 0);
    await both.assertSameOutput(TOOL, ["--topic", "compacted"], {
      input: "a\nb\n",
      logsFailure: true,
    });
    await both.assertSameOutput(TOOL, ["--topic", "compacted", "--sync"], { input: "a\nb\n" });
  });
}

/** Returns the records of a topic as text, with their timestamps zeroed. */
async function dumpTopic(connection: WireConnection, topic: string): Promise<string[]> {
  const records = await readAll(connection, { topic, partition: 0 });
  return records.map((record) => lineOf({ ...record, timestamp: 0 }));
}
