// The expected records and output were captured from Apache Kafka 4.3.1's kafka-console-producer.
import assert from "node:assert/strict";
import { test } from "node:test";
import { CommandRig, type CommandResult } from "../../command.fixture.ts";

const AT = "--bootstrap-server localhost:9092";

async function withTopic(): Promise<CommandRig> {
  const rig = await CommandRig.start();
  await rig.line("topic create t");
  return rig;
}

function producer(rig: CommandRig, flags: string, input: string): Promise<CommandResult> {
  return rig.kafkaTool("kafka-console-producer", `${AT} ${flags}`, input);
}

/** Returns the headers, key and value of each record in the topic. */
async function written(rig: CommandRig): Promise<string> {
  const columns = "--formatter-property print.headers=true --formatter-property print.key=true";
  const read = `--topic t --partition 0 --from-beginning --timeout-ms 2000 ${columns}`;
  return (await rig.kafkaTool("kafka-console-consumer", `${AT} ${read}`)).out;
}

const KEYS = "--reader-property parse.key=true";
const HEADERS = "--reader-property parse.headers=true";
const LENIENT = "--reader-property ignore.error=true --reader-property null.marker=NULL";

const inputs: readonly (readonly [flags: string, input: string, written: string])[] = [
  [
    "",
    "one\r\ntwo\rthree\n\nlast",
    ["one", "two", "three", "", "last"].map((value) => `NO_HEADERS\tnull\t${value}\n`).join(""),
  ],
  [KEYS, "k\tv\tw\n\tx\n", "NO_HEADERS\tk\tv\tw\nNO_HEADERS\t\tx\n"],
  [`${KEYS} --reader-property key.separator=:`, "k:v\n", "NO_HEADERS\tk\tv\n"],
  [
    `${KEYS} ${HEADERS} ${LENIENT}`,
    "h1:v1,h2\tk\tv\nh1:v1,,\tk\tv\nNULL\tNULL\tNULL\nh:NULL\tk\tv\n\tk\tv\nzz\tv",
    "h1:v1,h2:null\tk\tv\nh1:v1\tk\tv\nNO_HEADERS\tnull\tnull\n" +
      "h:null\tk\tv\n:null\tk\tv\nzz:null\tnull\tv\n",
  ],
  ["--sync --compression-codec zstd", "a\nb\n", "NO_HEADERS\tnull\ta\nNO_HEADERS\tnull\tb\n"],
  ["--compression-codec --request-required-acks 0", "a\n", "NO_HEADERS\tnull\ta\n"],
  ["--reader-property parse.key=maybe --timeout 5 --batch-size 1", "a\n", "NO_HEADERS\tnull\ta\n"],
];

for (const [flags, input, expected] of inputs) {
  test(`kafka-console-producer ${flags}: ${JSON.stringify(input)}`, async () => {
    const rig = await withTopic();
    const result = await producer(rig, `--topic t ${flags}`.trim(), input);
    assert.deepEqual(result, { code: 0, out: "", err: "" });
    assert.equal(await written(rig), expected);
  });
}

const invalidLines: readonly (readonly [flags: string, input: string, err: string])[] = [
  [KEYS, "k\tv\nh\n", "No key separator found on line number 2: 'h'"],
  [`${KEYS} ${HEADERS}`, "bad\n", "No headers delimiter found on line number 1: 'bad'"],
  [HEADERS, "h\tv\n", "No header key separator found in pair 'h' on line number 1"],
];

for (const [flags, input, err] of invalidLines) {
  test(`an invalid line exits with code 1 after earlier lines are sent: ${err}`, async () => {
    const rig = await withTopic();
    assert.deepEqual(await producer(rig, `--topic t ${flags}`, input), { code: 1, out: "", err });
    assert.equal(await written(rig), input.startsWith("k") ? "NO_HEADERS\tk\tv\n" : "");
  });
}

test("a failed record is reported, and stops the producer only with --sync", async () => {
  const rig = await CommandRig.start();
  await rig.line("topic create t --config cleanup.policy=compact");
  const reported = await producer(rig, "--topic t", "abc\nde\n");
  assert.equal(reported.code, 1);
  assert.match(
    reported.err,
    /^Error when sending message to topic t with key: null, value: 3 bytes with error: .*Compacted/,
  );
  assert.equal(reported.err.split("\n").length, 2);
  const ended = await producer(rig, "--topic t --sync", "abc\nde\n");
  assert.equal(ended.code, 1);
  assert.equal(ended.err.split("\n").length, 1);
});

test("deprecated flags are accepted, with a warning on standard output", async () => {
  const rig = await withTopic();
  const flags =
    "--topic t --property parse.key=true --producer-property linger.ms=3 --max-partition-memory-bytes 9";
  const { code, out } = await producer(rig, flags, "k\tv\n");
  assert.deepEqual(
    [code, out.split("\n")],
    [
      0,
      [
        "Warning: --producer-property is deprecated and will be removed in a future version. Use --command-property instead.",
        "Warning: --property is deprecated and will be removed in a future version. Use --reader-property instead.",
        "Warning: --max-partition-memory-bytes is deprecated and will be removed in Apache Kafka 5.0. Use --batch-size instead.",
        "",
      ],
    ],
  );
  assert.equal(await written(rig), "NO_HEADERS\tk\tv\n");
});

const mistakes: readonly (readonly [flags: string, err: RegExp])[] = [
  ["", /^Missing required argument "\[topic\]"/],
  [
    "--topic t --property a=b --reader-property a=b",
    /^Options --reader-property and --property cannot/,
  ],
  ["--topic t --batch-size x", /^Cannot parse argument 'x' of option batch-size/],
  [
    "--topic t --request-required-acks 5",
    /Invalid value 5 for configuration acks: String must be one of: all, -1, 0, 1/,
  ],
  ["--topic t --compression-codec foo", /Invalid value foo for configuration compression\.type/],
  ["--topic t --line-reader a.B", /^--line-reader: found 'a\.B'/],
  [
    "--topic t --reader-property headers.delimiter=,",
    /^headers\.delimiter and headers\.separator may not/,
  ],
  [
    "--topic t --command-property enable.idempotence=yes",
    /Invalid value yes for configuration enable\.idempotence/,
  ],
  [
    "--topic t --command-property transactional.id=x",
    /^transactional\.id: this tool begins no transaction/,
  ],
];

for (const [flags, err] of mistakes) {
  test(`kafka-console-producer ${flags}: prints an error and exits with code 1`, async () => {
    const rig = await withTopic();
    const result = await producer(rig, flags, "x\n");
    assert.deepEqual([result.code, result.out], [1, ""]);
    assert.match(result.err, err);
    assert.equal(await written(rig), "");
  });
}

test("partitioner.class accepts Java's RoundRobinPartitioner", async () => {
  const rig = await CommandRig.start();
  await rig.line("topic create t --partitions 3");
  const java = "org.apache.kafka.clients.producer.RoundRobinPartitioner";
  const flags = `--topic t --timeout 5 --command-property partitioner.class=${java}`;
  assert.deepEqual(await producer(rig, flags, "a\nb\nc\n"), { code: 0, out: "", err: "" });
  const read = await rig.line("consume t --from-beginning --exit-at-end --format %p;");
  assert.deepEqual(read.out.split(";").toSorted(), ["", "0", "1", "2"]);
});

test("reader and producer properties are read from files, and flags override them", async () => {
  const rig = await withTopic();
  rig.files.set("reader", "parse.key=true\nkey.separator=|\n");
  rig.files.set("producer", "acks=1\nlinger.ms=1\n");
  const flags =
    "--topic t --reader-config reader --command-config producer --reader-property key.separator=:";
  assert.deepEqual(await producer(rig, flags, "a|b:c\n"), { code: 0, out: "", err: "" });
  assert.equal(await written(rig), "NO_HEADERS\ta|b\tc\n");
});
