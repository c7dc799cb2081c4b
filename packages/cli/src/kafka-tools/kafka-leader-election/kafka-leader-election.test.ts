// The expected output was captured from Apache Kafka 4.3.1's kafka-leader-election.
import assert from "node:assert/strict";
import { test } from "node:test";
import { CommandRig } from "../../command.fixture.ts";

const PREFERRED = "--election-type preferred";
const UNKNOWN =
  "Error completing leader election (PREFERRED) for partition: nobody-0: " +
  "org.apache.kafka.common.errors.UnknownTopicOrPartitionException: No such topic as nobody\n";
const ONE_WAY =
  "One and only one of the following options is required: topic, all-topic-partitions, path-to-json-file";

const cases: readonly (readonly [string, number, string, string?])[] = [
  [`${PREFERRED} --all-topic-partitions`, 0, ""],
  [
    `${PREFERRED} --topic orders --partition 1`,
    0,
    "Valid replica already elected for partitions orders-1\n",
  ],
  [
    "--election-type UNCLEAN --topic orders --partition 1",
    0,
    "Valid replica already elected for partitions orders-1\n",
  ],
  [`${PREFERRED} --topic nobody --partition 0`, 1, UNKNOWN, "1 replica(s) could not be elected"],
  [
    `${PREFERRED} --path-to-json-file two.json`,
    1,
    `Valid replica already elected for partitions orders-0\n${UNKNOWN}`,
    "1 replica(s) could not be elected",
  ],
  [
    `${PREFERRED} --path-to-json-file twice.json`,
    1,
    "",
    "Replica election data contains duplicate partitions: [orders-1]",
  ],
  [
    `${PREFERRED} --path-to-json-file other.json`,
    1,
    "",
    'Replica election data is missing "partitions" field',
  ],
  [`${PREFERRED} --path-to-json-file empty.json`, 1, "", "Replica election data is empty"],
  [
    `${PREFERRED} --path-to-json-file broken.json`,
    1,
    "",
    "Replica election data is empty, or is not valid JSON: Unexpected end of JSON input",
  ],
  ["", 1, "", "Missing required option(s): election-type"],
  [PREFERRED, 1, "", ONE_WAY],
  [`${PREFERRED} --partition 0`, 1, "", ONE_WAY],
  [`${PREFERRED} --topic orders`, 1, "", "Missing required option(s): partition"],
  [
    "--election-type bogus --all-topic-partitions",
    1,
    "",
    "Cannot parse argument 'bogus' of option election-type",
  ],
];

for (const [flags, code, out, err = ""] of cases) {
  test(`kafka-leader-election ${flags}`, async () => {
    const rig = await CommandRig.start();
    await rig.line("topic create orders --partitions 2");
    rig.files.set(
      "two.json",
      '{"partitions":[{"topic":"orders","partition":0},{"topic":"nobody","partition":0}]}',
    );
    const one = '{"topic":"orders","partition":1}';
    rig.files.set("twice.json", `{"partitions":[${one},${one}]}`);
    rig.files.set("other.json", "{}");
    rig.files.set("broken.json", "[");
    rig.files.set("empty.json", "");
    const line = `--bootstrap-server localhost:9092 ${flags}`.trim();
    assert.deepEqual(await rig.kafkaTool("kafka-leader-election", line), { code, out, err });
  });
}
