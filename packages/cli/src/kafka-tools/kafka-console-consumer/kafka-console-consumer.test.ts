// The expected output was captured from Apache Kafka 4.3.1's kafka-console-consumer.
import assert from "node:assert/strict";
import { test } from "node:test";
import { CommandRig, type CommandResult } from "../../command.fixture.ts";

const AT = "--bootstrap-server localhost:9092";
const FORMATTERS = "org.apache.kafka.tools.consumer";
const TYPES = "org.apache.kafka.common.serialization";
const TIMED_OUT =
  "Error processing message, terminating consumer process: org.apache.kafka.common.errors.TimeoutException\n";

/** Printed for a group that uses the classic protocol. */
const NOTE =
  "The consumer rebalance protocol (KIP-848) is production-ready! Set group.protocol=consumer to try it out. " +
  "See https://kafka.apache.org/documentation/#consumer_rebalance_protocol\n";

async function filled(): Promise<CommandRig> {
  const rig = await CommandRig.start();
  await rig.line("topic create t");
  await rig.line("produce t --null-marker NULL", "a\nb\n");
  await rig.line("produce t --key-separator : --null-marker NULL --header h=1", "k:word\nn:NULL\n");
  return rig;
}

function consumer(rig: CommandRig, flags: string): Promise<CommandResult> {
  return rig.kafkaTool("kafka-console-consumer", `${AT} ${flags}`);
}

/** Schedules a command to run after a delay, while another command advances the clock. */
function later(rig: CommandRig, delayMs: number, line: string, input = ""): void {
  rig.sim.clock.schedule(delayMs, () => void rig.line(line, input));
}

function processed(count: number): string {
  return `Processed a total of ${count} messages`;
}

const readings: readonly (readonly [flags: string, out: string])[] = [
  ["--partition 0 --from-beginning", "a\nb\nword\nnull\n"],
  ["--partition 0 --offset 2", "word\nnull\n"],
  ["--partition 0 --offset LATEST", ""],
  ["--from-beginning", "a\nb\nword\nnull\n"],
  ["--partition 0 --offset 2 --formatter-property print.key=true", "k\tword\nn\tnull\n"],
  [
    "--partition 0 --offset 1 --formatter-property print.headers=true --formatter-property print.offset=TRUE " +
      "--formatter-property key.separator=| --formatter-property null.literal=NO",
    "Offset:1|NO_HEADERS|b\nOffset:2|h:1|word\nOffset:3|h:1|NO\n",
  ],
  [
    "--partition 0 --offset 3 --formatter-property print.value=false --formatter-property print.epoch=true " +
      "--formatter-property print.delivery=true --formatter-property line.separator=#",
    "Delivery:NOT_PRESENT\tEpoch:NOT_PRESENT#",
  ],
  [
    `--partition 0 --offset 2 --value-deserializer ${TYPES}.IntegerDeserializer`,
    "2003792484\n1853189228\n",
  ],
  [`--partition 0 --offset 0 --formatter ${FORMATTERS}.NoOpMessageFormatter`, ""],
  ["--partition 0 --offset 3 --isolation-level read_committed", "null\n"],
];

for (const [flags, out] of readings) {
  test(`kafka-console-consumer --topic t ${flags}`, async () => {
    const result = await consumer(await filled(), `--topic t ${flags} --timeout-ms 4000`);
    assert.deepEqual([result.code, result.out], [0, out]);
    const first = flags.includes("--partition") ? "" : NOTE;
    assert.equal(
      result.err.replace(/\d messages$/, "? messages"),
      `${first}${TIMED_OUT}Processed a total of ? messages`,
    );
  });
}

test("--max-messages exits immediately after that number of records", async () => {
  const result = await consumer(
    await filled(),
    "--topic t --partition 0 --from-beginning --max-messages 2",
  );
  assert.deepEqual(result, { code: 0, out: "a\nb\n", err: processed(2) });
});

test("a group commits only the printed records, and resumes after them", async () => {
  const rig = await filled();
  const read = "--topic t --group g --from-beginning";
  assert.equal((await consumer(rig, `${read} --max-messages 3`)).out, "a\nb\nword\n");
  assert.equal((await consumer(rig, `${read} --timeout-ms 4000`)).out, "null\n");
  const [group] = JSON.parse((await rig.line("group describe g --json")).out);
  assert.deepEqual([group.state, group.partitions[0].offset], ["Empty", 4]);
});

test("group.protocol=consumer joins the group with the consumer protocol", async () => {
  const rig = await filled();
  const read = "--topic t --group g --from-beginning --command-property group.protocol=consumer";
  const first = await consumer(rig, `${read} --max-messages 3`);
  assert.deepEqual(first, { code: 0, out: "a\nb\nword\n", err: processed(3) });
  assert.equal((await consumer(rig, `${read} --timeout-ms 4000`)).out, "null\n");
  const groups = await rig.kafkaTool("kafka-groups", `${AT} --list`);
  assert.match(groups.out, /^g +Consumer +consumer/m);
});

test("a generated group ID commits no offsets", async () => {
  const rig = await filled();
  await consumer(rig, "--topic t --from-beginning --max-messages 1");
  const [group] = JSON.parse((await rig.line("group list --json")).out);
  assert.match(group.name, /^console-consumer-\d+$/);
  const offsets = await consumer(
    rig,
    `--topic __consumer_offsets --from-beginning --timeout-ms 8000 --formatter ${FORMATTERS}.OffsetsMessageFormatter`,
  );
  assert.equal(offsets.out, "");
});

test("the offsets and group metadata formatters print JSON", async () => {
  const rig = await filled();
  await consumer(rig, "--topic t --from-beginning --group g --max-messages 1");
  const read = "--topic __consumer_offsets --from-beginning --timeout-ms 8000 --formatter";
  const { out } = await consumer(rig, `${read} ${FORMATTERS}.OffsetsMessageFormatter`);
  const { key, value } = JSON.parse(out);
  assert.deepEqual(key, { type: 1, data: { group: "g", topic: "t", partition: 0 } });
  assert.deepEqual(
    [value.version, Object.keys(value.data)],
    [4, ["offset", "leaderEpoch", "metadata", "commitTimestamp", "topicId"]],
  );
  const groups = await consumer(rig, `${read} ${FORMATTERS}.GroupMetadataMessageFormatter`);
  assert.match(groups.out, /^{"key":{"type":2,"data":{"group":"g"}},"value":{"version":3,"data":{/);
  assert.match(groups.out, /"protocol":"range",.*"clientId":"console-consumer",/);
});

test("--include matches whole topic names and excludes internal topics", async () => {
  const rig = await filled();
  await rig.line("topic create tt");
  await rig.line("produce tt", "of tt\n");
  const result = await consumer(
    rig,
    "--include t|__.* --from-beginning --group g --timeout-ms 8000",
  );
  assert.equal(result.out, "a\nb\nword\nnull\n");
});

test("a topic created while the consumer waits is read from the beginning", async () => {
  const rig = await filled();
  const flags =
    "--topic late --from-beginning --max-messages 1 --timeout-ms 60000 --command-property allow.auto.create.topics=false";
  later(rig, 10_000, "topic create late");
  later(rig, 12_000, "produce late", "there\n");
  assert.equal((await consumer(rig, flags)).out, "there\n");
});

test("a deserialization error exits with code 1 unless --skip-message-on-error is set", async () => {
  const rig = await filled();
  const flags = `--topic t --partition 0 --from-beginning --value-deserializer ${TYPES}.IntegerDeserializer`;
  const reason = "Size of data received by IntegerDeserializer is not 4";
  assert.deepEqual(await consumer(rig, flags), {
    code: 1,
    out: "",
    err: `${processed(1)}\n${reason}`,
  });
  const passing = await consumer(rig, `${flags} --skip-message-on-error --max-messages 3`);
  assert.deepEqual([passing.code, passing.out], [0, "2003792484\n"]);
});

test("a static member stays in the group after it exits", async () => {
  const rig = await filled();
  const flags = "--topic t --from-beginning --group g --max-messages 1";
  await consumer(rig, `${flags} --command-property group.instance.id=till-a`);
  const [group] = JSON.parse((await rig.line("group describe g --json")).out);
  assert.deepEqual([group.state, group.memberCount], ["Stable", 1]);
  const again = await consumer(rig, `${flags} --command-property group.instance.id=till-a`);
  assert.equal(again.out, "b\n");
});

test("with auto.offset.reset=none, a missing committed offset stops the consumer", async () => {
  const { code, out, err } = await consumer(
    await filled(),
    "--topic t --group g --command-property auto.offset.reset=none",
  );
  assert.deepEqual([code, out], [1, ""]);
  assert.match(err, /t-0: has no committed offset, and autoOffsetReset is none/);
});

test("consumption continues after the topic is deleted and recreated", async () => {
  const rig = await filled();
  later(rig, 20_000, "topic delete t");
  later(rig, 25_000, "topic create t --partitions 2");
  later(rig, 30_000, "produce t --partition 1", "new\n");
  const properties =
    "--command-property metadata.max.age.ms=2000 --command-property allow.auto.create.topics=false";
  const flags = `--topic t --from-beginning --group g --max-messages 5 --timeout-ms 60000 ${properties}`;
  const { out } = await consumer(rig, flags);
  assert.equal(out, "a\nb\nword\nnull\nnew\n");
});

test("--formatter-property overrides the settings in --formatter-config", async () => {
  const rig = await filled();
  rig.files.set("f", "print.key=true\nkey.separator=:\nnull.literal=NO\n");
  const flags = "--topic t --partition 0 --offset 2 --max-messages 2 --formatter-config f";
  const { out } = await consumer(rig, `${flags} --formatter-property null.literal=-`);
  assert.equal(out, "k:word\nn:-\n");
});

test("deprecated flags are accepted, with a warning on standard output", async () => {
  const flags = "--topic t --partition 0 --from-beginning --max-messages 1";
  const { out } = await consumer(
    await filled(),
    `${flags} --property print.key=true --consumer-property client.id=x`,
  );
  const notes = out.split("\n");
  assert.match(
    notes[0] ?? "",
    /^Option --consumer-property is deprecated .* Use --command-property/,
  );
  assert.match(notes[1] ?? "", /^Option --property is deprecated .* Use --formatter-property/);
  assert.equal(notes[2], "null\ta");
});

test("SIGTERM exits with code 143 after printing the consumed records", async () => {
  const rig = await filled();
  rig.sim.clock.schedule(9_000, () => rig.stop.abort("SIGTERM"));
  const result = await consumer(rig, "--topic t --from-beginning --enable-systest-events");
  assert.deepEqual(result, {
    code: 143,
    out: "a\nb\nword\nnull\nshutdown_complete\n",
    err: `${NOTE}${processed(4)}`,
  });
});

test("a closed standard output makes the consumer leave the group and exit with code 0", async () => {
  const rig = await filled();
  rig.sim.clock.schedule(9_000, () => rig.outputEnd.abort());
  const result = await consumer(rig, "--topic t --group g --from-beginning");
  assert.deepEqual(result, {
    code: 0,
    out: "a\nb\nword\nnull\n",
    err: `${NOTE}Unable to write to standard out, closing consumer.\n${processed(4)}`,
  });
  const [group] = JSON.parse((await rig.line("group describe g --json")).out);
  assert.deepEqual([group.state, group.partitions[0].offset], ["Empty", 4]);
});

const mistakes: readonly (readonly [flags: string, err: string])[] = [
  [
    "--topic t --include t",
    "Exactly one of the following arguments is required: [topic], [include]",
  ],
  ["--topic t --offset 3", "The partition is required when offset is specified."],
  ["--include t --partition 0", "The topic is required when partition is specified."],
  [
    "--topic t --partition 0 --offset -3",
    "The provided offset value '-3' is incorrect. Valid values are 'earliest', 'latest', or a non-negative long.",
  ],
  [
    "--topic t --partition 0 --group g",
    "Options group and partition cannot be specified together.",
  ],
  ["--topic t --formatter nope", "nope"],
  ["--topic t --bogus", "bogus is not a recognized option"],
  [
    "--topic t --from-beginning --command-property auto.offset.reset=latest",
    "Can't simultaneously specify --from-beginning and 'auto.offset.reset=latest', please remove one option",
  ],
];

for (const [flags, err] of mistakes) {
  test(`kafka-console-consumer ${flags}: prints an error and exits with code 1`, async () => {
    const result = await consumer(await CommandRig.start(), flags);
    assert.deepEqual([result.code, result.out, result.err.split("\n")[0]], [1, "", err]);
  });
}

test("all unsupported and invalid properties are reported in one error", async () => {
  const rig = await filled();
  rig.files.set("p", "interceptor.classes=a.B\nmax.poll.records=many\n");
  const { code, err } = await consumer(
    rig,
    "--topic t --command-config p --command-property group.protocol=none",
  );
  assert.equal(code, 1);
  for (const key of ["interceptor.classes", "max.poll.records", "group.protocol"])
    assert.match(err, new RegExp(key));
});

test("unknown properties are ignored with a warning", async () => {
  const flags =
    "--topic t --partition 0 --from-beginning --max-messages 1 --command-property no.key=1";
  const { code, out, err } = await consumer(await filled(), flags);
  assert.deepEqual([code, out], [0, "a\n"]);
  assert.match(err, /^consumer properties: no\.key is not known here and is ignored\./);
});
