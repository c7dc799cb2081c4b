import assert from "node:assert/strict";
import type { Check } from "../../runner/suite.ts";
import type { BothTools } from "./both-tools.ts";

const TOOL = "kafka-console-consumer";
const SERDE_PACKAGE = "org.apache.kafka.common.serialization";
const FORMATTERS = "org.apache.kafka.tools.consumer";

/** Producer input for the topic `readArgs`: six records with headers, keys and nulls. */
const INPUT =
  "h1:v1,h2:NUL|k1;one\nNUL|NUL;two\nh:|k;\nNUL|1234;5678\nNUL|k2;NUL\nNUL|k3;last word\n";
const INPUT_ARGS =
  "--reader-property parse.key=true --reader-property key.separator=; --reader-property parse.headers=true " +
  "--reader-property headers.delimiter=| --reader-property null.marker=NUL";

/** Arguments that consume one partition without a group, until a message count or a timeout. */
const consumeArgLines: readonly string[] = [
  "--from-beginning --max-messages 6",
  "--offset 2 --max-messages 2",
  "--offset EARLIEST --max-messages 0",
  "--offset latest --timeout-ms 700",
  "--timeout-ms 700",
  "--offset 99 --timeout-ms 700",
  "--from-beginning --max-messages 3 --enable-systest-events",
  "--from-beginning --timeout-ms 3000 --isolation-level read_committed",
  "--from-beginning --max-messages 6 --formatter-property print.key=true",
  "--from-beginning --max-messages 6 --property print.key=true --consumer-property client.id=x",
  "--from-beginning --max-messages 6 --formatter-property print.timestamp=true --formatter-property print.partition=true",
  "--from-beginning --max-messages 6 --formatter-property print.offset=true --formatter-property print.headers=true",
  "--from-beginning --max-messages 6 --formatter-property print.delivery=true --formatter-property print.epoch=TRUE",
  "--from-beginning --max-messages 6 --formatter-property print.value=false --formatter-property print.key=true",
  "--from-beginning --max-messages 6 --formatter-property print.value=false",
  "--from-beginning --max-messages 6 --formatter-property print.headers=true --formatter-property key.separator=~ " +
    "--formatter-property line.separator=# --formatter-property headers.separator=+ --formatter-property null.literal=NO",
  `--from-beginning --max-messages 6 --formatter ${FORMATTERS}.NoOpMessageFormatter`,
  `--from-beginning --max-messages 6 --formatter ${FORMATTERS}.LoggingMessageFormatter --formatter-property print.key=true`,
  `--from-beginning --max-messages 6 --key-deserializer ${SERDE_PACKAGE}.StringDeserializer --formatter-property print.key=true`,
  `--from-beginning --max-messages 6 --value-deserializer ${SERDE_PACKAGE}.BytesDeserializer`,
  `--from-beginning --max-messages 6 --value-deserializer ${SERDE_PACKAGE}.ByteBufferDeserializer`,
  `--offset 3 --max-messages 1 --value-deserializer ${SERDE_PACKAGE}.IntegerDeserializer`,
  `--offset 3 --max-messages 1 --value-deserializer ${SERDE_PACKAGE}.FloatDeserializer`,
  `--offset 4 --max-messages 1 --value-deserializer ${SERDE_PACKAGE}.IntegerDeserializer`,
  `--from-beginning --max-messages 6 --value-deserializer ${SERDE_PACKAGE}.LongDeserializer`,
  `--from-beginning --timeout-ms 3000 --skip-message-on-error --value-deserializer ${SERDE_PACKAGE}.IntegerDeserializer`,
  `--from-beginning --timeout-ms 3000 --skip-message-on-error --value-deserializer ${SERDE_PACKAGE}.ShortDeserializer`,
  `--from-beginning --max-messages 1 --value-deserializer ${SERDE_PACKAGE}.UUIDDeserializer`,
  `--from-beginning --max-messages 1 --value-deserializer ${SERDE_PACKAGE}.VoidDeserializer`,
];

const invalidArgs: readonly string[] = [
  "",
  "--topic read --include read",
  "--topic read --offset 3",
  "--include read --partition 0",
  "--topic read --partition 0 --offset 3 --from-beginning",
  "--topic read --partition 0 --offset -3",
  "--topic read --partition 0 --offset soon",
  "--topic read --partition 0 --group g",
  "--topic read --partition x",
  "--topic read --group g --command-property group.id=h",
  "--topic read --consumer-property a=b --command-property a=b",
  "--topic read --consumer.config a --command-config a",
  "--topic read --property a=b --formatter-property a=b",
  "--topic read --command-property auto.offset.reset=latest --from-beginning",
  "--topic read --formatter nope",
  "--topic read --command-config /nowhere/at/all",
  "--topic read --isolation-level none",
  "--topic read --bogus",
  "--topic read --command-property max.poll.records=many",
  "--version",
];

/** Compares bin/kafka-console-consumer.sh with Kafka's tool. */
export async function compareConsoleConsumers(both: BothTools, check: Check): Promise<void> {
  await check("six records are written for the following checks", async () => {
    const topic = "--create --topic read --partitions 1".split(" ");
    assert.equal((await both.runKafka("kafka-topics", topic)).code, 0);
    const args = `--topic read ${INPUT_ARGS}`.split(" ");
    const { code, stderr } = await both.runKafka("kafka-console-producer", args, INPUT);
    assert.equal(code, 0, stderr);
  });
  for (const argLine of consumeArgLines) {
    await check(`${TOOL} ${argLine}`, () =>
      both.assertSameOutput(TOOL, `--topic read --partition 0 ${argLine}`.split(" ")),
    );
  }
  for (const argLine of invalidArgs) {
    await check(`${TOOL} ${argLine}: rejected`, () =>
      both.assertSameOutput(TOOL, argLine === "" ? [] : argLine.split(" ")),
    );
  }
  await compareGroups(both, check);
}

/** Consumes with each tool in its own group, then compares the offsets and coordinator records. */
async function compareGroups(both: BothTools, check: Check): Promise<void> {
  const groupArgs = (group: string, argLine: string): string[] =>
    `--topic read --group ${group} ${argLine}`.split(" ");
  for (const argLine of [
    "--from-beginning --max-messages 4",
    "--from-beginning --max-messages 2 --timeout-ms 30000",
    "--timeout-ms 3000",
  ]) {
    await check(`${TOOL} --group ${argLine}`, async () => {
      const [expected, actual] = await Promise.all([
        both.runKafka(TOOL, groupArgs("theirs", argLine)),
        both.runNaru(TOOL, groupArgs("ours", argLine)),
      ]);
      assert.deepEqual(
        [actual.code, actual.stdout],
        [expected.code, expected.stdout],
        actual.stderr,
      );
    });
  }
  await check("both groups are at the same offset, and empty", async () => {
    const offsets = async (group: string): Promise<string> => {
      const args = `--describe --group ${group} --offsets`.split(" ");
      const { stdout } = await both.runKafka("kafka-consumer-groups", args);
      return stdout.replaceAll(/^(GROUP|ours|theirs) */gm, "");
    };
    assert.equal(await offsets("ours"), await offsets("theirs"));
  });
  const readArgs =
    "--topic __consumer_offsets --partition 0 --from-beginning --timeout-ms 3000 --formatter";
  for (const name of ["OffsetsMessageFormatter", "GroupMetadataMessageFormatter"]) {
    await check(`${TOOL} with ${name}`, () =>
      both.assertSameOutput(TOOL, `${readArgs} ${FORMATTERS}.${name}`.split(" "), { code: 0 }),
    );
  }
  for (const args of [
    "--include rea.|nothing --from-beginning --max-messages 6 --timeout-ms 30000",
    "--topic read --from-beginning --max-messages 6 --timeout-ms 30000",
  ]) {
    await check(`${TOOL} ${args}, with a generated group id`, () =>
      both.assertSameOutput(TOOL, args.split(" ")),
    );
  }
}
